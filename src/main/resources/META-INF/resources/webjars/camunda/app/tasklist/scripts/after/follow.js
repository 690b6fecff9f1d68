// Keeps a person in Tasklist after a start or an answer. The run's next question opens by itself. While no task is open,
// the pane shows the top of the run's page, and the changes that are running.

import { showAnswer } from '../../../../../assets/runs/answer.js';
import { fetchBar, showOpenQuestions } from '../../../../../assets/runs/bar.js';
import { CommandList, tickCommands } from '../../../../../assets/runs/commands.js';
import { element, show, showText } from '../../../../../assets/runs/elements.js';
import { runningChanges } from '../../../../../assets/runs/series.js';
import { fetchJson, RunSource } from '../../../../../assets/runs/source.js';
import { Steps } from '../../../../../assets/runs/steps.js';
import { loadStyle } from '../../../../../assets/runs/vendored.js';
import { showAges } from '../../../../../assets/runs/words.js';

const POLL_MILLIS = 1000;
// As often as Tasklist reloads its list.
const SLOW_POLL_MILLIS = 10000;
const MAX_CHANGES = 3;

let followed = null;

const parameters = () => new URLSearchParams(location.hash.split('?')[1]);

export const selectedTask = () => parameters().get('task');

const countQuestions = () => fetchBar().then(showOpenQuestions, error => console.error(error));

setInterval(countQuestions, SLOW_POLL_MILLIS);

function selectTask(task) {
  const query = parameters();
  query.delete('processStart');
  query.delete('detailsTab');
  if (task) {
    query.set('task', task);
  } else {
    query.delete('task');
  }
  location.hash = `#/?${query}`;
  // Tasklist would reload its list only after ten seconds.
  window.angular?.element(document.body).injector()?.get('$rootScope').$broadcast('refresh');
  countQuestions();
}

// The dialog that confirms an abort stays on the run's page, and so does its button.
function topOf(page) {
  page.getElementById('abort')?.remove();
  const { mayStart, mayCheck } = page.getElementById('run').dataset;
  return element('div', { id: 'run', 'data-may-start': mayStart, 'data-may-check': mayCheck },
    ...page.querySelectorAll('#answer, #nodes-section'));
}

class FollowedRun {

  constructor(run, leftTask) {
    this.source = new RunSource(run);
    this.opened = new Set();
    this.leftTask = leftTask;
    this.trouble = element('p', { class: 'q-warn', role: 'alert', hidden: true });
    this.link = element('p', {}, element('a', { href: this.source.address(), target: '_blank', rel: 'noopener',
      text: 'Open the run' }));
    this.host = element('div', { id: 'followed-run', class: 'q-run q-light' }, this.trouble, this.link);
    this.steps = new Steps(element('div'), this.source);
    this.position = element('p', { id: 'position' });
    this.running = element('section', { hidden: true });
    this.changes = new CommandList(this.running, this.source, { unfoldsRunning: true });
  }

  // Goes on after the end of the run, because the state of its cluster and its cautions still change.
  async poll() {
    if (followed !== this) {
      return;
    }
    if (!this.host.isConnected) {
      document.querySelector('.task-details .no-task')?.before(this.host);
    }
    try {
      const live = await this.source.live({ commands: MAX_CHANGES });
      this.isSettled = live.run.ended && live.kept !== 'cleaning' && !live.cluster.checking;
      this.showNext(live.run.ended ? [] : await fetchJson(this.source.address('questions')));
      await this.showBanner(live);
      showText(this.trouble, null);
    } catch (error) {
      showText(this.trouble, `This view may be out of date: ${error.message}. Trying again.`);
    }
    clearTimeout(this.timer);
    this.timer = setTimeout(() => this.poll(), this.isSettled ? SLOW_POLL_MILLIS : POLL_MILLIS);
  }

  async showBanner(live) {
    if (!this.banner) {
      this.banner = topOf(await this.source.page());
      this.banner.firstChild.after(this.position, this.running, this.link);
      this.host.replaceChildren(this.trouble, this.banner);
    }
    if (this.host.isConnected) {
      showAnswer(live, {});
      showAges(this.host);
      const running = runningChanges(live);
      show(this.running, running.length > 0);
      this.changes.replace(running);
      tickCommands(this.running);
      showText(this.position, live.run.ended ? null : await this.positionOf(live));
    }
  }

  async positionOf(live) {
    if (live.series?.begun) {
      return live.series.running.filter(({ step }) => step).map(({ turn, step }) => `Current step on ${turn}: ${step}.`).join(' ');
    }
    const steps = await this.steps.find(live);
    const index = steps.findIndex(step => step.started && !step.ended);
    return index < 0 ? null : `Step ${index + 1} of ${steps.length}: ${steps[index].name}.`;
  }

  // A task that the person has opened stays. One that is over closes a poll before the next one opens, so that no click
  // answers the wrong question.
  showNext(questions) {
    if (followed !== this || document.querySelector('.modal')) {
      return;
    }
    const selected = selectedTask();
    const isOver = selected === this.leftTask || this.opened.has(selected);
    this.leftTask = null;
    const next = questions.find(({ task, mayAnswer }) => mayAnswer && !this.opened.has(task));
    if (selected === null && next) {
      this.opened.add(next.task);
      selectTask(next.task);
    } else if (selected !== null && isOver && !questions.some(({ task }) => task === selected)) {
      selectTask(null);
    }
  }
}

// leftTask: the task that was open when the person sent the start or the answer. It closes once, as soon as no dialog is open.
export function followRun(run, leftTask = null) {
  ['run', 'answer', 'signs'].forEach(name => loadStyle(`runs/${name}.css`));
  const hasDialog = document.querySelector('.modal') !== null;
  followed?.host.remove();
  followed = new FollowedRun(run, hasDialog ? leftTask : null);
  if (!hasDialog && [null, leftTask].includes(selectedTask())) {
    selectTask(null);
  }
  followed.poll();
}
