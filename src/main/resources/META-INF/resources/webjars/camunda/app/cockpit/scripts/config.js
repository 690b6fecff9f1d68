// Replaces Cockpit's empty default settings to set our name and add the bar and our plugins.

import '../../../../assets/runs/camunda.js';

export default {
  app: {
    name: 'Quiesce',
    vendor: ' '
  },
  customScripts: ['scripts/commands/commands.js', 'scripts/finished/finished.js']
};
