// Adds the link "Runs" to Tasklist's navigation bar.

import { element } from '../../../../../assets/runs/elements.js';

const rootUrl = new URL('../../../../../', import.meta.url);

export default {
  id: 'quiesce-runs',
  pluginPoint: 'tasklist.navbar.action',
  priority: 400,
  render(node) {
    node.replaceChildren(element('a', { href: new URL('runs', rootUrl).href, text: 'Runs' }));
  },
  unmount() {},
};
