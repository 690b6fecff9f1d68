// Replaces Welcome's empty default settings to set our name and add the bar.

import '../../../../assets/runs/camunda.js';

export default {
  app: {
    name: 'Quiesce',
    vendor: ' '
  }
};
