// The tab "Answer" of a task: the question, and a button for each answer. Unlike the tab "Form", it needs no claim.

import { element } from '../../../../../assets/runs/elements.js';
import { Questions } from '../../../../../assets/runs/questions.js';
import { runTab } from '../../../../../assets/runs/tab.js';
import { followRun } from '../after/follow.js';

export default runTab({
  id: 'quiesce-answer',
  pluginPoint: 'tasklist.task.detail',
  label: 'Answer',
  // Comes before Camunda's tab "Form", whose priority is 1000.
  priority: 1050,
  lookupPath: ({ taskId }) => `runs/of-task/${encodeURIComponent(taskId)}`,

  fill(host, source, instance, showError, { taskId }) {
    const section = element('section', { class: 'ask-compact', 'data-run': source.run });
    host.append(section, element('button', { type: 'button', class: 'open-form', text: 'Open as a Camunda form',
      onclick: () => document.querySelector('.task-card .nav-tabs > li:nth-child(2) a').click() }));
    const questions = new Questions(section, { only: taskId, onAnswered: () => followRun(source.run, taskId) });
    return () => questions.stop();
  },
});
