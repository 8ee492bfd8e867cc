"use strict";
const box = document.getElementById("filter"), error = document.getElementById("error");

function filter() {
  for (const row of document.querySelectorAll("tr[data-key]")) row.hidden = !row.dataset.key.includes(box.value.trim());
}

// Takes over what has changed, and leaves alone what is typed or unfolded.
async function refresh() {
  try {
    const answer = await fetch(location, {headers: {Accept: "text/html"}});
    if (!answer.ok) throw new Error(await answer.text());
    const next = new DOMParser().parseFromString(await answer.text(), "text/html");
    for (const place of document.querySelectorAll("section[id], details[id]")) {
      const fresh = next.getElementById(place.id);
      if (fresh && fresh.innerHTML !== place.innerHTML) place.replaceChildren(...fresh.childNodes);
    }
    error.hidden = true;
  } catch (problem) {
    error.textContent = "Failed to refresh: " + problem.message;
    error.hidden = false;
  }
  if (box) filter();
}

if (box) box.addEventListener("input", filter);
setInterval(refresh, 5000);
