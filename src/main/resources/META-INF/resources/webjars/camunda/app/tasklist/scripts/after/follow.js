// Keeps a person in Tasklist after a start or an answer. A strip says how the run goes on, and its next question opens.

import { element, setText } from '../../../../../assets/runs/elements.js';
import { fetchJson, RunSource } from '../../../../../assets/runs/source.js';

const POLL_MILLIS = 1500;

let followed = null;

const parameters = () => new URLSearchParams(location.hash.split('?')[1]);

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
}

// What a person must know after a run stays on the screen until they close it, even if they go on to another run.
function showWarnings(cautions) {
  const texts = cautions.filter(({ kind, clearedAt }) => kind === 'WARNING' && !clearedAt).map(({ text }) => text);
  if (texts.length > 0) {
    const box = element('div', { class: 'run-warning', role: 'alert' }, ...texts.map(text => element('p', { text })),
      element('button', { type: 'button', class: 'btn btn-default', text: 'Close', onclick: () => box.remove() }));
    document.body.append(box);
  }
}

class FollowedRun {

  constructor(run) {
    this.source = new RunSource(run);
    this.opened = new Set();
    this.shownTask = parameters().get('task');
    this.text = element('span');
    this.strip = element('p', { id: 'followed-run', role: 'status' }, this.text, ' ',
      element('a', { href: this.source.address(), target: '_blank', rel: 'noopener', text: 'Open its page' }));
    document.body.append(this.strip);
  }

  async poll() {
    try {
      const { run, answer, cluster } = await this.source.live({ commands: 0 });
      setText(this.text, answer.sentence);
      this.showNext(run.ended ? [] : await fetchJson(this.source.address('questions')));
      if (run.ended) {
        showWarnings(cluster.cautions);
        return;
      }
    } catch (error) {
      setText(this.text, `The run cannot be shown just now: ${error.message}.`);
    }
    if (followed === this) {
      setTimeout(() => this.poll(), POLL_MILLIS);
    }
  }

  // A task that the person has opened meanwhile stays. One that is over closes a poll before the next one opens, so that
  // no click answers the wrong question.
  showNext(questions) {
    const selected = parameters().get('task');
    if (followed !== this || document.querySelector('.modal') || questions.some(({ task }) => task === selected)) {
      return;
    }
    const next = questions.find(({ task, mayAnswer }) => mayAnswer && !this.opened.has(task));
    if (selected !== null && selected === this.shownTask) {
      selectTask(null);
    } else if (selected === null && next) {
      this.opened.add(next.task);
      this.shownTask = next.task;
      selectTask(next.task);
    }
  }
}

export function followRun(run) {
  followed?.strip.remove();
  followed = new FollowedRun(run);
  if (!document.querySelector('.modal')) {
    selectTask(null);
  }
  followed.poll();
}
