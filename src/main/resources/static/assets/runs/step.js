// Shows one step of a run: its result, its waits, the decisions and notes of its time, and its commands.

import { DrainView } from './drain.js';
import { element, fillIfChanged } from './elements.js';
import { ResultTable } from './results.js';
import { StepCommands } from './stepcommands.js';
import { hashOf } from './views.js';
import { clock } from './words.js';

/** @typedef {import('./steps.js').Step} Step */

const MAX_NOTES = 8;

export class StepView {
  heading = element('h2');
  facts = element('div');
  results = element('div');
  waits = element('section', { id: 'drain-section', hidden: true }, element('h3'));
  tables = new Map();

  /** @param {HTMLElement} host @param {string} id */
  constructor(host, id, source, onError) {
    Object.assign(this, { id, source });
    host.replaceChildren(this.heading, this.facts, this.results, this.waits);
    this.drains = new DrainView(this.waits, source, onError);
    this.commands = new StepCommands(host, source);
  }

  /** @param {Step} step */
  async update(step, live) {
    const time = step.started ? `${clock(step.started)} to ${step.ended ? clock(step.ended) : 'now'}` : 'not started';
    fillIfChanged(this.heading, [step.name, time], () => [element('span', { text: step.name }), element('span', { class: 'q-count', text: ` ${time}` })]);
    const facts = factsOf(step, live);
    fillIfChanged(this.facts, facts.map(fact => fact.textContent), () => facts);
    // A result says more than the wait that led to it. Older runs have only their waits.
    const drains = step.results.length > 0 && step.ended ? [] : live.drains.filter(name => isDuring(step, live.drainTimes[name]));
    await Promise.all([
      ...step.results.map(summary => this.showResult(summary)),
      this.drains.update({ ...live, drains }),
      this.commands.update(step, live),
    ]);
  }

  async showResult({ no, at, closed }) {
    if (!this.tables.has(no)) {
      this.tables.set(no, new ResultTable());
      this.results.append(this.tables.get(no).element);
    }
    const table = this.tables.get(no);
    if (table.result?.at !== at || table.result.closed !== closed) {
      table.update(await this.source.result(no));
    }
  }

  destroy() {
    this.drains.destroy();
  }
}

/** @param {Step} step @param {string} time */
function isDuring({ spans }, time) {
  return spans.some(({ started, ended }) => Date.parse(started) <= Date.parse(time) && (!ended || Date.parse(time) <= Date.parse(ended)));
}

/** @param {Step} step */
function factsOf(step, { run, notes, finalCheck, hasPlan }) {
  const link = (view, text) => element('a', { href: hashOf({ view }), text });
  const line = (at, text) => element('p', {}, element('span', { class: 'q-at', text: `${clock(at)} ` }), text);
  const own = notes.filter(note => isDuring(step, note.at)).reverse();
  return [
    ...step.incidents.map(({ text }) => element('p', { class: 'q-warn', text: text || 'The step is stuck for an unknown reason.' })),
    step.isAboutPlan && hasPlan && element('p', {}, link('plan', 'Show the checks and the plan')),
    step.id === run.outcome && finalCheck && element('p', {}, `${finalCheck.sentence} `, link('comparison', 'Before and after')),
    ...step.decisions.map(({ at, person, label, comment }) => line(at, `${person} chose ${label}${comment ? `: \u201c${comment}\u201d` : '.'}`)),
    own.length > MAX_NOTES && element('p', {}, link('timeline', 'Earlier notes')),
    ...own.slice(-MAX_NOTES).map(({ at, text }) => line(at, text)),
  ].filter(Boolean);
}
