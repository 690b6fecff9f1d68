// Says above the form of a task, in the tab "Form", who may answer: Tasklist also lists tasks that the approval rules keep
// for others. Shows the stored plan of an approval too. An editor supplies that form, so it may show another plan or none;
// the shipped form shows the stored plan itself. Tasklist has no plugin point there, so this watches the page.

import { approvalHeadline } from '../../../../../assets/runs/approval.js';
import { element } from '../../../../../assets/runs/elements.js';
import { planNotChecked, planWithHeading } from '../../../../../assets/runs/plan.js';
import { supportOffer } from '../../../../../assets/runs/questions.js';
import { fetchJson, RETRY_MILLIS, RunSource, urlOf } from '../../../../../assets/runs/source.js';

const selectedTask = () => new URLSearchParams(location.hash.split('?')[1]).get('task');

async function questionOf(task) {
  const { run } = await fetchJson(urlOf(`runs/of-task/${encodeURIComponent(task)}`));
  const source = new RunSource(run);
  const question = (await fetchJson(source.address('questions'))).find(each => each.task === task);
  return { question, live: question?.plan && await source.live({ commands: 0 }) };
}

function whoMayAnswer({ who, whyNot, mayAnswer }) {
  const text = [who, whyNot].filter(Boolean).join(' ');
  return text ? [element('p', { class: mayAnswer ? 'text-muted' : 'alert alert-warning', text })] : [];
}

function storedPlan({ plan }, live) {
  const caution = 'The form below comes from the runbook. You approve the plan above, whatever the form says.';
  if (!plan) {
    return [];
  }
  return [element('h2', { class: 'plan-headline', text: approvalHeadline(plan, live) }), ...(plan.repeatedByForm
    ? [planNotChecked(plan.view, live)]
    : [planWithHeading(plan.view, live, urlOf(plan.whole.slice(1)), 'h2'), element('p', {}, element('strong', { text: caution }))])];
}

async function fill(panel, task) {
  try {
    const { question, live } = await questionOf(task);
    panel.replaceChildren(...(question ? [...whoMayAnswer(question), ...supportOffer(question), ...storedPlan(question, live)] : []));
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
