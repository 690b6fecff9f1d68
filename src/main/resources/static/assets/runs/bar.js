// Puts the bar on a page that is not one of our templates: Camunda's applications and the lab.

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

export async function showBar(bar) {
  loadStyle('runs/bar.css');
  document.body.prepend(bar);
  // words.js reads the zone once, when it is loaded.
  document.documentElement.dataset.zone = bar.dataset.zone;
  (await import('./words.js')).showClock();
}
