"use strict";
const box = document.getElementById("filter"), error = document.getElementById("error");

// A row stays if it has each of the words.
function filter() {
  const words = box.value.toLowerCase().split(/\s+/), rows = [...document.querySelectorAll("tr[data-key]")];
  for (const row of rows) row.hidden = !words.every((word) => row.dataset.key.toLowerCase().includes(word));
  document.getElementById("unmatched").hidden = !rows.length || rows.some((row) => !row.hidden);
}

// Without a problem, it hides the message.
function report(problem) {
  error.textContent = problem ? "Failed to refresh: " + problem.message : "";
  error.hidden = !problem;
}

// Takes over what has changed, and leaves alone what is typed or unfolded.
async function refresh() {
  try {
    const answer = await fetch(location, {headers: {Accept: "text/html"}});
    const next = new DOMParser().parseFromString(await answer.text(), "text/html");
    if (!answer.ok) throw new Error((next.getElementById("cause") || next.body).textContent);
    for (const place of document.querySelectorAll("section[id], details[id]")) {
      const fresh = next.getElementById(place.id);
      if (fresh && fresh.innerHTML !== place.innerHTML) place.replaceChildren(...fresh.childNodes);
    }
    report();
  } catch (problem) {
    report(problem);
  }
  if (box) filter();
}

if (box) box.addEventListener("input", filter);
if (document.querySelector("section[id]")) setInterval(refresh, 5000);
