// Replaces Tasklist's settings to set our name and add our scripts. The default shortcuts are repeated here, because
// Tasklist would otherwise have none.

import '../../../../assets/runs/camunda.js';

// On a laptop the task needs the width, so the column of filters starts folded.
document.body.classList.toggle('filters-column-close', innerWidth < 1600);

export default {
  app: {
    name: 'Quiesce',
    vendor: ' '
  },
  // Tasklist's own dates are in the browser's zone, so they name it.
  dateFormat: { normal: 'LLL [UTC]Z', long: 'LLLL [UTC]Z' },
  customScripts: [
    'scripts/after/after.js',
    'scripts/answer/answer.js',
    'scripts/live-run/live-run.js',
    'scripts/plan/plan.js',
    'scripts/start/start.js'
  ],
  shortcuts: {
    claimTask: { key: 'ctrl+alt+c', description: 'claims the currently selected task' },
    focusFilter: { key: 'ctrl+shift+f', description: 'set the focus to the first filter in the list' },
    focusList: { key: 'ctrl+alt+l', description: 'sets the focus to the first task in the list' },
    focusForm: { key: 'ctrl+alt+f', description: 'sets the focus to the first input field in a task form' },
    startProcess: { key: 'ctrl+alt+p', description: 'opens the start process modal dialog' }
  }
};
