// Shows the stored plan above the form of an approval, in the tab "Form". An editor supplies that form, so it may show
// another plan or none; the shipped form shows the stored plan itself. Tasklist has no plugin point there, so this watches
// the page.

import { element } from '../../../../../assets/runs/elements.js';
import { planWithHeading } from '../../../../../assets/runs/plan.js';
import { fetchJson, RETRY_MILLIS, RunSource, urlOf } from '../../../../../assets/runs/source.js';

const selectedTask = () => new URLSearchParams(location.hash.split('?')[1]).get('task');

async function planOf(task) {
  const { run } = await fetchJson(urlOf(`runs/of-task/${encodeURIComponent(task)}`));
  const source = new RunSource(run);
  const plan = (await fetchJson(source.address('questions'))).find(question => question.task === task)?.plan;
  return plan && { ...plan, live: await source.live({ commands: 0 }) };
}

async function fill(panel, task) {
  try {
    const plan = await planOf(task);
    const caution = 'The form below comes from the runbook. You approve the plan above, whatever the form says.';
    panel.replaceChildren(...(plan && !plan.repeatedByForm
      ? [planWithHeading(plan.view, plan.live, urlOf(plan.whole.slice(1)), 'h2'), element('p', {}, element('strong', { text: caution }))]
      : []));
  } catch (error) {
    // 404: the task belongs to no run.
    if (error.status !== 404) {
      panel.replaceChildren(element('p', {
        class: 'alert alert-warning', role: 'alert', text: `If this task approves a plan, it is not shown: ${error.message}`,
      }));
      setTimeout(() => panel.isConnected && fill(panel, task), RETRY_MILLIS);
    }
  }
}

function addPanel() {
  const pane = document.querySelector('.task-details .form-pane');
  const task = selectedTask();
  const present = pane?.querySelector(':scope > [data-plan-of]');
  if (pane && task && present?.dataset.planOf !== task) {
    present?.remove();
    const panel = element('div', { 'data-plan-of': task });
    pane.prepend(panel);
    fill(panel, task);
  }
}

new MutationObserver(addPanel).observe(document.body, { childList: true, subtree: true });
