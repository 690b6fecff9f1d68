// Controls that start a runbook. A button has a `label`, and an `action` to which it leads.

import { urlOf } from './source.js';

const POLL_MILLIS = 500;
const MAX_WAIT_MILLIS = 120000;

// The page asks for a reason, and then leads to the new run.
export function start({ action }) {
  location.assign(urlOf(action.slice(1)));
}

// A run keeps the cluster lock until its clean-up is done, and the next start would be refused until then.
export async function startAfterEnd(source, button) {
  const deadline = Date.now() + MAX_WAIT_MILLIS;
  while (Date.now() < deadline) {
    const { run, kept } = await source.live({ commands: 0 });
    if (run.ended && kept !== 'cleaning') {
      start(button);
      return;
    }
    await new Promise(resolve => { setTimeout(resolve, POLL_MILLIS); });
  }
  throw new Error(`The plan is rejected, but its run still holds the cluster lock. "${button.label}" was not started.`);
}
