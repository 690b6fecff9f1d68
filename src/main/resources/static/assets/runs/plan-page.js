// The page with the whole plan of a run.

import { byId, element } from './elements.js';
import { planWithHeading } from './plan.js';
import { fetchJson, RunSource } from './source.js';
import { showTimes } from './words.js';

const host = byId('whole-plan');
showTimes();
fetchJson(new RunSource(host.dataset.run).address('plan.json'))
  .then(view => planWithHeading(view, null, 'h1'))
  .catch(error => element('p', { class: 'q-warn', role: 'alert', text: `The plan cannot be shown: ${error.message}` }))
  .then(content => host.replaceChildren(content));
