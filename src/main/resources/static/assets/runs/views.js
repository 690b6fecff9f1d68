// Switches between the tabs of a run's page. The address says what is shown, so it can be shared: #view=diagram, or
// #step=Call_FlushVolumes.

import { byId, show } from './elements.js';

const parse = hash => Object.fromEntries(new URLSearchParams(hash.slice(1)));

/** @returns {Object<string, string>} the parameters of the address; `#changes` is a short form */
export function addressed() {
  return location.hash === '#changes' ? { view: 'commands', changed: 'yes' } : parse(location.hash);
}

/** @param {Object<string, string>} parameters */
export const hashOf = parameters => `#${new URLSearchParams(parameters)}`;

/**
 * Offers the tabs that have content, and opens the addressed one.
 * @returns {string} the name of the open tab
 */
export function showView({ run, series, hasPlan, finalCheck, reports }) {
  const offered = {
    progress: series?.begun, steps: true, diagram: true, plan: hasPlan, comparison: finalCheck, decisions: true,
    commands: true, timeline: true, reports: reports.length > 0,
  };
  const { view, step } = addressed();
  const current = [view, step && 'steps', run.state === 'planned' && 'plan', 'progress', 'steps']
    .find(name => Object.hasOwn(offered, name) && offered[name]);
  for (const link of byId('views').children) {
    const name = parse(link.hash).view;
    const panel = document.querySelector(`[data-view=${name}]`);
    [link, panel].forEach(part => show(part, Boolean(offered[name])));
    link.setAttribute('aria-current', String(name === current));
    panel.classList.toggle('q-current', name === current);
  }
  return current;
}
