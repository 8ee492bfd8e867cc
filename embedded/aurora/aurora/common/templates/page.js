"use strict";
const box = document.getElementById("filter"), error = document.getElementById("error");

// A row stays if it has each of the words. The name of a state means only that state, so `down` finds no job `download`.
function filter() {
  const words = box.value.toLowerCase().split(/\s+/), rows = [...document.querySelectorAll("tr[data-key]")];
  const statesOf = (row) => row.dataset.states?.split(" ") ?? [], states = new Set(rows.flatMap(statesOf));
  const has = (row, word) => states.has(word) ? statesOf(row).includes(word) : row.dataset.key.toLowerCase().includes(word);
  for (const row of rows) row.hidden = !words.every((word) => has(row, word));
  document.getElementById("unmatched").hidden = !rows.length || rows.some((row) => !row.hidden);
}

// Without a problem, it hides the message.
function report(problem) {
  error.textContent = problem ? "Failed to refresh: " + problem.message : "";
  error.hidden = !problem;
}

// The focus goes to the same link in the new content, even if its row has moved.
function replaceContent(place, fresh) {
  const focused = document.activeElement;
  const listAlike = () => [...place.querySelectorAll(focused.tagName)].filter((one) => one.href === focused.href);
  const number = listAlike().indexOf(focused);
  place.replaceChildren(...fresh.childNodes);
  listAlike()[number]?.focus({preventScroll: true});
}

// Takes over what has changed, and leaves alone what is typed or unfolded.
const received = new Map([...document.querySelectorAll("section[id], details[id]")].map((place) => [place, place.innerHTML]));
async function refresh() {
  try {
    const answer = await fetch(location, {headers: {Accept: "text/html"}});
    const next = new DOMParser().parseFromString(await answer.text(), "text/html");
    if (!answer.ok) throw new Error((next.getElementById("cause") || next.body).textContent);
    for (const [place, content] of received) {
      const fresh = next.getElementById(place.id);
      if (!fresh || fresh.innerHTML === content) continue;
      received.set(place, fresh.innerHTML);
      replaceContent(place, fresh);
    }
    report();
  } catch (problem) {
    report(problem);
  }
  if (box) filter();
}

// The address keeps the filter, for Back and for bookmarks.
function restoreFilter() {
  box.value = new URLSearchParams(location.hash.slice(1)).get("filter") ?? "";
  filter();
}

if (box) {
  restoreFilter();
  addEventListener("hashchange", restoreFilter);
  box.addEventListener("input", () => {
    filter();
    history.replaceState(null, "", box.value ? "#" + new URLSearchParams({filter: box.value}) : location.pathname);
  });
}
addEventListener("pointerover", ({target}) => {
  if (target.tagName === "TIME") target.title = new Date(target.textContent.replace(" ", "T") + "Z").toLocaleString() + " in your time zone";
});
if (received.size) setInterval(refresh, 5000);
