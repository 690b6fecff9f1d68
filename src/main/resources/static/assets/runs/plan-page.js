// The page with the whole plan of a run.

import { byId, element } from './elements.js';
import { planWithHeading } from './plan.js';
import { RunSource } from './source.js';
import { showTimes } from './words.js';

const host = byId('whole-plan');
const source = new RunSource(host.dataset.run);
showTimes();
Promise.all([source.plan(), source.live({ commands: 0 })])
  .then(([view, live]) => planWithHeading(view, live, null, 'h1'))
  .catch(error => element('p', { class: 'q-warn', role: 'alert', text: `The plan cannot be shown: ${error.message}` }))
  .then(content => host.replaceChildren(content));
