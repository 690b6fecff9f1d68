// Cockpit shows only active process instances. This says so, and leads from the address of a finished one to its run.

import { element } from '../../../../../assets/runs/elements.js';
import { fetchJson, RunSource, urlOf } from '../../../../../assets/runs/source.js';

async function leaveIfFinished(address) {
  const [, id] = address.match(/#\/process-instance\/([\w-]+)/) ?? [];
  if (!id) {
    return;
  }
  try {
    const source = new RunSource((await fetchJson(urlOf(`runs/of-instance/${id}`))).run);
    const { run, instances } = await source.live({ commands: 0 });
    if (run.ended || instances.some(instance => instance.id === id && instance.ended)) {
      location.replace(source.address());
    }
  } catch (error) {
    // Cockpit itself reports an instance that is unknown or forbidden.
    if (error.status !== 403 && error.status !== 404) {
      console.error(error);
    }
  }
}

leaveIfFinished(location.href);
addEventListener('hashchange', ({ newURL }) => leaveIfFinished(newURL));

export default {
  id: 'quiesce-finished-runs',
  pluginPoint: 'cockpit.navigation',
  priority: 1,
  render(node) {
    node.replaceChildren(element('a', { href: urlOf('runs'), target: '_self',
      text: 'Finished runs (Cockpit shows only active ones)' }));
  },
};
