// The bar at the top of every page. Camunda's applications and the lab are not our templates, so they fetch it.

import { urlOf } from './source.js';
import { loadStyle } from './vendored.js';

const TIMEOUT_MILLIS = 10000;

export async function fetchBar() {
  const page = location.pathname.slice(new URL(urlOf('')).pathname.length - 1);
  const response = await fetch(urlOf(`bar?${new URLSearchParams({ page })}`), { signal: AbortSignal.timeout(TIMEOUT_MILLIS) });
  if (!response.ok) {
    throw new Error(`The bar could not be loaded: HTTP ${response.status}`);
  }
  return new DOMParser().parseFromString(await response.text(), 'text/html').querySelector('.q-top');
}

// Takes the number of open questions from a newer bar, or from a page that has one.
export function showOpenQuestions(newer) {
  const link = '.q-top nav a[href$="/questions"]';
  document.querySelector(link)?.replaceChildren(...newer.querySelector(link)?.childNodes ?? []);
}

export async function showBar(bar) {
  loadStyle('runs/bar.css');
  document.body.prepend(bar);
  // words.js reads the zone once, when it is loaded.
  document.documentElement.dataset.zone = bar.dataset.zone;
  (await import('./words.js')).showClock();
}
