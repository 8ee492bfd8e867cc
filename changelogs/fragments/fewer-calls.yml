---
minor_changes:
  - The first deployment of six machines with ``tls`` makes 77 module calls instead of 84.
  - The sample inventories of local machines turn off ssh's compression. Other inventories keep it.
  - devtools - ``--check`` now reports the links of a former archive that a run would remove.
