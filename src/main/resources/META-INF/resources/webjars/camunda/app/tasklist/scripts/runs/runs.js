// Adds the link "Runs" to Tasklist's navigation bar.

import { element } from '../../../../../assets/runs/elements.js';
import { urlOf } from '../../../../../assets/runs/source.js';

export default {
  id: 'quiesce-runs',
  pluginPoint: 'tasklist.navbar.action',
  priority: 400,
  render(node) {
    node.replaceChildren(element('a', { href: urlOf('runs'), text: 'Runs' }));
  },
  unmount() {},
};
