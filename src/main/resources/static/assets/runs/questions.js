// Shows the open questions of a run in <section id="questions" data-run="…"> and sends the answers. Nobody has to claim
// a task first.

import { Approval, approvalHeadline } from './approval.js';
import { fetchBar, showOpenQuestions } from './bar.js';
import { element, syncChildren, setHeadline, setText, show, showText } from './elements.js';
import { isBlocked, planFingerprint, planLists, planNodes } from './plan.js';
import { fetchJson, RunSource, urlOf } from './source.js';
import { startAfterEnd } from './starting.js';
import { bundleLink } from './support.js';
import { loadStyle } from './vendored.js';
import { clock, minute, showAges, zoneName } from './words.js';

const POLL_MILLIS = 5000;
const INITIAL_ROWS = 10;
const MESSAGE_MILLIS = 10000;
const MINUTE = 60000;
// No other answer stands out: a retry, or an answer to an editor's question, may repeat a disruption.
const SAFE_ANSWERS = ['approve', 'wait', 'resume', 'put-back', 'refuse'];
const GRAVE_SEVERITIES = ['blocks', 'needs consent'];

export class Questions {

  // only: the id of the one task to show
  // onAnswered: called with the server's message once it has accepted an answer
  constructor(section, { only = null, onAnswered = () => {} } = {}) {
    loadStyle('runs/questions.css');
    Object.assign(this, { section, only, onAnswered });
    this.source = new RunSource(section.dataset.run);
    this.views = new Map();
    this.message = element('p', { class: 'ask-said', role: 'status', hidden: true });
    this.list = element('div');
    section.classList.add('ask-all');
    section.replaceChildren(this.message, this.list);
    this.poll = () => {
      clearTimeout(this.timer);
      if (!this.stopped && !document.hidden) {
        this.refresh().finally(() => { this.timer = setTimeout(this.poll, POLL_MILLIS); });
      }
    };
    document.addEventListener('visibilitychange', this.poll);
    this.poll();
  }

  async refresh() {
    try {
      const open = await fetchJson(this.source.address('questions'));
      // On the page of a series, the plan may be that of a node's run.
      const withPlan = open.find(question => question.plan);
      this.live = withPlan ? await new RunSource(withPlan.run).live({ commands: 0 }) : null;
      this.update(open.filter(question => this.only === null || question.task === this.only));
      await this.updateBar(open);
      this.showTrouble(null);
    } catch (error) {
      this.showTrouble(error);
    }
  }

  // The bar counts the questions of all runs, so only the server knows its number.
  async updateBar(open) {
    const tasks = open.map(question => question.task).join();
    if (tasks !== this.tasksInBar) {
      showOpenQuestions(await fetchBar());
      this.tasksInBar = tasks;
    }
  }

  stop() {
    this.stopped = true;
    clearTimeout(this.timer);
    document.removeEventListener('visibilitychange', this.poll);
  }

  update(open) {
    syncChildren(this.list, open, question => question.task, question => {
      const view = new Question(this, question);
      this.views.set(question.task, view);
      return view.host;
    }, (host, question) => this.views.get(question.task).update(question));
    showAges(this.list);
    show(this.section, open.length > 0 || !this.message.hidden);
    // A link in a mail points to one question. The browser could not scroll to it before it was loaded.
    if (!this.scrolledToLink && open.length > 0) {
      this.scrolledToLink = true;
      document.getElementById(decodeURIComponent(location.hash.slice(1)))?.scrollIntoView();
    }
  }

  async answer(question, values) {
    const text = await this.post(question, values);
    this.showMessage(text);
    this.onAnswered(text);
    await this.refresh();
  }

  post(question, values) {
    return this.source.post(['questions', question.task], values, question.plan ? { plan: question.plan.view.hash } : {});
  }

  // A plan holds the cluster lock, so it is rejected before another runbook starts.
  async rejectAndStart(question, button) {
    await this.post(question, { decision: 'reject', comment: `Rejected in favour of "${button.label}".` });
    this.showMessage(`The plan is rejected. "${button.label}" follows as soon as the cluster is free.`);
    await startAfterEnd(this.source, button);
  }

  showMessage(text) {
    this.message.classList.remove('ask-refused');
    showText(this.message, text);
    show(this.section, true);
    clearTimeout(this.messageTimer);
    this.messageTimer = setTimeout(() => {
      show(this.message, false);
      show(this.section, this.list.childElementCount > 0);
    }, MESSAGE_MILLIS);
  }

  showTrouble(error) {
    if (error || this.showsTrouble) {
      showText(this.message, error && troubleSentence(error));
      this.message.classList.toggle('ask-refused', error !== null);
      this.showsTrouble = error !== null;
    }
  }
}

// Repeats the findings of a form, except notes, above the buttons.
function risks(parts) {
  const grave = parts.flatMap(({ rows, severities }) =>
    rows.filter((_, index) => GRAVE_SEVERITIES.includes(severities[index])));
  return grave.length === 0 ? [] : [element('ul', { class: 'ask-risks' },
    ...grave.map(([importance, ...what]) =>
      element('li', {}, element('strong', { text: `${importance}: ` }), what.join(': '))))];
}

// A person may want help before deciding, at any question but a plan that can be approved.
export function supportOffer({ run, plan }) {
  return plan && !isBlocked(plan.view) ? [] : [element('p', { class: 'ask-hint' }, bundleLink(run))];
}

class Question {

  constructor(questions, question) {
    this.questions = questions;
    this.states = {};
    this.id = `question-${question.task}`;
    this.title = element('h2', { id: this.id });
    this.intro = element('div', { class: 'ask-why' });
    this.advice = element('div', { class: 'ask-now' });
    this.choices = element('div', { class: 'ask-choices', role: 'group', 'aria-label': 'Your answer' });
    this.formHost = element('div', { class: 'ask-asked', hidden: true });
    this.parts = element('div', { class: 'ask-parts' });
    this.word = element('span', { text: 'Waits for a person' });
    this.approval = question.plan && new Approval(button => this.rejectAndStart(button));
    this.host = element('article', { class: 'ask-one', 'aria-labelledby': this.id },
      element('div', { class: 'ask-top-line' },
        element('p', { class: 'ask-sign' },
          element('span', { class: 'ask-bubble', 'aria-hidden': 'true' }), this.word),
        element('div', { class: 'ask-what' }, this.title, this.intro),
        this.advice),
      // A plan is read before it is answered.
      ...(question.plan
        ? [this.parts, element('div', { class: 'ask-approval' }, this.approval.ticks, this.choices, this.formHost),
          planFingerprint(question.plan.view)]
        : [this.choices, this.formHost, this.parts]));
  }

  // Rebuilds only what differs: somebody may be reading, or typing.
  update(question) {
    this.question = question;
    const { person, who, mayAnswer, choices, fields, plan } = question;
    const { live } = this.questions;
    this.approval?.update(question, live);
    setHeadline(this.title, plan ? approvalHeadline(plan, live) : question.title);
    this.rebuildIfChanged('now', [person, who, mayAnswer, choices.length, linesOf(question, 'advice'), minutesWaited(question), plan && live.plan],
      () => this.showAdvice());
    this.rebuildIfChanged('parts', [question.parts, plan, plan && live.plan],
      () => (plan ? this.showPlan() : this.showParts()));
    this.rebuildIfChanged('choices', [choices, fields, mayAnswer], () => this.showChoices());
    if (plan) {
      this.rebuildIfChanged('nodes', [live.nodes.map(node => node.presence), live.cluster, live.plan],
        () => this.showCluster());
    }
  }

  rebuildIfChanged(name, value, rebuild) {
    const state = JSON.stringify(value);
    if (this.states[name] !== state) {
      this.states[name] = state;
      rebuild();
    }
  }

  showAdvice() {
    const { question } = this;
    const ofChild = question.node && element('p', {}, 'The series waits for ',
      element('a', { href: new RunSource(question.run).address(), text: `the run of ${question.node}` }), '.');
    const remarks = [question.whyNot, ageSentence(question), question.person && `${question.person} has it open.`];
    this.advice.replaceChildren(
      element('h3', { text: 'What to do now' }),
      ...(this.approval?.advice() ?? [element('p', {}, element('strong', { text: instruction(question) }))]),
      ...(ofChild ? [ofChild] : []),
      element('p', { class: 'ask-hint', text: [question.who, ...remarks].filter(Boolean).join(' ') }),
      ...supportOffer(question));
  }

  // A leading text and the situation of the cluster go above the buttons; all other parts go below them.
  showParts() {
    const parts = this.question.parts.filter(part => part.kind !== 'advice' && part.kind !== 'situation');
    const [first, ...others] = parts;
    const startsWithText = first?.kind === 'text';
    this.intro.replaceChildren(...paragraphs(startsWithText ? first.lines : []), ...risks(parts),
      ...paragraphs(linesOf(this.question, 'situation')));
    this.parts.replaceChildren(...(startsWithText ? others : parts).map(renderPart));
    show(this.parts, this.parts.childElementCount > 0);
  }

  // The plan comes from the database. What an editor's form shows is set apart, because it may contradict the plan.
  showPlan() {
    const { plan: { view, whole, repeatedByForm }, parts } = this.question;
    const formPart = part => (part.kind === 'table'
      ? element('details', {}, element('summary', { text: part.label || 'Table' }), ...expandableTable(part))
      : renderPart(part));
    const ofForm = repeatedByForm || parts.length === 0 ? [] : [element('div', { class: 'ask-of-form' },
      element('h3', { text: 'From the runbook\u2019s form. You approve the plan above, not this.' }),
      ...parts.map(formPart))];
    const lists = planLists(view, this.questions.live,
      { wholeUrl: urlOf(whole.slice(1)), again: this.approval.checkAgain() });
    this.parts.replaceChildren(lists, ...ofForm);
    this.host.classList.add('ask-plan');
    this.host.classList.toggle('ask-blocked', this.approval.blocked);
    setText(this.word, this.approval.blocked ? 'Blocked' : 'Waits for a person');
  }

  // Leaves the lists alone, in which the reader may have unfolded something.
  showCluster() {
    this.intro.replaceChildren(...this.approval.facts());
    this.parts.querySelector('.plan-nodes')?.replaceWith(planNodes(this.question.plan.view, this.questions.live));
  }

  async rejectAndStart(button) {
    this.host.inert = true;
    try {
      await this.questions.rejectAndStart(this.question, button);
    } catch (error) {
      this.host.inert = false;
      this.questions.showMessage(error.message);
    }
  }

  showChoices() {
    this.closeForm();
    this.choices.replaceChildren(...this.question.choices.map((choice, index) =>
      (this.approval?.blocked && choice.value === 'approve'
        ? this.approval.refusal()
        : this.renderChoice(choice, index))));
  }

  renderChoice(choice, index) {
    const cost = element('p', { id: `${this.id}-${index}`,
      text: choice.whyNot || (this.approval?.cost(choice) ?? choice.cost) });
    const refusal = element('p', { class: 'ask-refused', role: 'alert', hidden: true });
    const newButton = () => element('button', {
      type: 'button', class: choiceClass(choice, this.question.choices), 'aria-describedby': cost.id,
      text: choice.label + (this.needsForm(choice) ? '\u2026' : ''),
      onclick: event => this.choose(choice, event.currentTarget, refusal),
    });
    const control = this.question.mayAnswer && !choice.whyNot ? newButton() : element('strong', { text: choice.label });
    const hint = choice.value === 'approve' ? this.approval?.guard(control) : null;
    return element('div', { class: 'ask-choice', 'data-choice': choice.value }, control, hint, refusal, cost);
  }

  needsForm(choice) {
    return choice.force || choice.needsComment || this.question.fields.length > 0;
  }

  choose(choice, button, refusal) {
    if (this.needsForm(choice)) {
      this.openForm(choice, button);
    } else {
      this.closeForm();
      this.send({ decision: choice.value }, button, refusal);
    }
  }

  // Asks for the fields and the comment that go with a choice.
  openForm(choice, choiceButton) {
    const fields = this.question.fields.map((field, index) => new Field(field, `${this.id}-field-${index}`));
    const refusal = element('p', { class: 'ask-refused', id: `${this.id}-refused`, role: 'alert', hidden: true });
    const [commentLabel, comment] = this.commentElements(choice, refusal);
    const submitButton = element('button', {
      type: 'submit', class: choice.force ? 'ask-force' : 'ask-first', text: choice.label,
    });
    const backButton = element('button', { type: 'button', text: 'Back', onclick: () => this.closeForm(choiceButton) });
    const form = element('form', { novalidate: true, 'aria-label': choice.label },
      ...fields.map(field => field.host), commentLabel, comment, refusal,
      element('div', { class: 'ask-buttons' }, submitButton, backButton));
    form.addEventListener('submit', event => {
      event.preventDefault();
      this.submit(choice, { fields, comment, submitButton, refusal });
    });
    form.addEventListener('keydown', event => event.key === 'Escape' && this.closeForm(choiceButton));
    this.formHost.replaceChildren(form);
    show(this.formHost, true);
    (form.querySelector('input, select, textarea') ?? submitButton).focus();
    this.formHost.scrollIntoView({ block: 'nearest' });
  }

  // The label and the text area, or nothing if the choice takes no comment.
  commentElements({ needsComment, force }, refusal) {
    if (!needsComment && !force) {
      return [];
    }
    const id = `${this.id}-comment`;
    const text = needsComment ? 'Why? It is kept with your decision.' : 'Comment, if you like';
    return [
      element('label', { for: id, text }),
      element('textarea', { id, rows: 3, maxlength: 2000, required: needsComment, 'aria-describedby': refusal.id }),
    ];
  }

  submit(choice, { fields, comment, submitButton, refusal }) {
    if (choice.needsComment && comment.value.trim() === '') {
      showText(refusal, 'Say why in a few words.');
      comment.focus();
      return;
    }
    const commentValue = comment?.value ? { comment: comment.value } : {};
    const entries = fields.map(field => [field.key, field.value()]).filter(([, value]) => value !== null);
    this.send({ decision: choice.value, ...commentValue, ...Object.fromEntries(entries) }, submitButton, refusal);
  }

  closeForm(button) {
    this.formHost.replaceChildren();
    show(this.formHost, false);
    button?.focus();
  }

  async send(values, button, refusal) {
    show(refusal, false);
    button.disabled = true;
    try {
      await this.questions.answer(this.question, values);
    } catch (error) {
      showText(refusal, error.message);
      if (error.status === 409) {
        this.questions.showMessage(error.message);
        await this.questions.refresh();
      }
    } finally {
      button.disabled = false;
    }
  }
}

// One value that a form asks for beside the decision.
class Field {

  constructor(field, id) {
    this.key = field.key;
    this.type = field.type;
    this.input = field.options.length > 0 ? selectFor(field, id) : inputFor(field, id);
    if (field.type === 'checkbox') {
      this.input.checked = field.initial === true;
    } else if (field.options.length === 0 && field.initial !== null) {
      this.input.value = field.initial;
    }
    this.host = element('div', { class: 'ask-field' },
      element('label', { for: id, text: field.label || field.key }), this.input,
      field.description ? element('p', { class: 'ask-hint', text: field.description }) : null);
  }

  value() {
    if (this.type === 'checkbox') {
      return this.input.checked;
    }
    if (this.input.multiple) {
      return [...this.input.selectedOptions].map(option => option.value);
    }
    if (this.input.value === '') {
      return null;
    }
    return this.type === 'number' ? Number(this.input.value) : this.input.value;
  }
}

function selectFor({ type, required, options, initial }, id) {
  const multiple = type === 'checklist' || type === 'taglist';
  const entries = required || multiple ? options : [{ value: '', label: '' }, ...options];
  return element('select', { id, required, multiple }, ...entries.map(({ value, label }) =>
    element('option', { value, text: label, selected: String(initial ?? '') === value })));
}

function inputFor({ type, required }, id) {
  if (type === 'textarea') {
    return element('textarea', { id, rows: 3, required });
  }
  const inputType = type === 'number' || type === 'checkbox' ? type : 'text';
  return element('input', { id, required, type: inputType, step: type === 'number' ? 'any' : null });
}

function choiceClass(choice, choices) {
  if (choice.force) {
    return 'ask-force';
  }
  const isFirst = choice === choices.find(each => !each.force);
  return isFirst && choices.length > 1 && SAFE_ANSWERS.includes(choice.value) ? 'ask-first' : 'ask-other';
}

function paragraphs(lines) {
  return lines.map(text => element('p', { text }));
}

function renderPart(part) {
  if (part.kind === 'text' || part.kind === 'advice') {
    return element('div', { class: 'ask-text' }, ...paragraphs(part.lines));
  }
  const content = part.kind === 'output' ? [element('pre', { text: part.lines.join('\n') })] : expandableTable(part);
  return element('div', {}, element('h3', { text: part.label }), ...content);
}

function expandableTable({ columns, rows }) {
  if (rows.length === 0) {
    return paragraphs(['Nothing.']);
  }
  const filled = [...columns.keys()].filter(index => rows.some(row => row[index]));
  const tableRow = row => element('tr', {},
    ...filled.map(index => element('td', { 'data-label': columns[index], text: row[index] })));
  const head = element('thead', {},
    element('tr', {}, ...filled.map(index => element('th', { scope: 'col', text: columns[index] }))));
  const body = element('tbody', {}, ...rows.slice(0, INITIAL_ROWS).map(tableRow));
  const hiddenRows = rows.slice(INITIAL_ROWS);
  const moreButton = element('button', {
    type: 'button', class: 'ask-more-rows', text: `Show ${hiddenRows.length} more`,
    onclick: () => { body.append(...hiddenRows.map(tableRow)); moreButton.remove(); },
  });
  return [element('table', {}, head, body), hiddenRows.length > 0 ? moreButton : null];
}

function troubleSentence(error) {
  return error.status === 401
    ? 'Your session has ended. Load this page again to log in.'
    : `The questions may be out of date: ${error.message}. Trying again.`;
}

function linesOf({ parts }, kind) {
  return parts.filter(part => part.kind === kind).flatMap(part => part.lines);
}

function instruction(asked) {
  const { question, mayAnswer, choices } = asked;
  if (!mayAnswer) {
    return 'Somebody else has to answer.';
  }
  const isOwnRequest = question === 'Task_ConfirmForce' && choices.every(choice => choice.value === 'refuse');
  return isOwnRequest ? 'Call a second person.' : linesOf(asked, 'advice').join(' ') || 'Answer below.';
}

function ageSentence(question) {
  const minutes = minutesWaited(question);
  if (minutes < 1) {
    return 'Asked just now.';
  }
  const hours = Math.floor(minutes / 60);
  const age = hours < 2 ? `${minutes} min` : `${hours} h ${minutes % 60} min`;
  return hours < 12
    ? `Asked ${age} ago, at ${clock(question.since).slice(0, 5)} ${zoneName(question.since)}.`
    : `Asked ${minute(question.since)} ${zoneName(question.since)}.`;
}

function minutesWaited(question) {
  return Math.floor(Math.max(0, Date.now() - new Date(question.since)) / MINUTE);
}

document.querySelectorAll('section#questions[data-run]').forEach(section => new Questions(section, {
  // The top of the page shows the new state of the run.
  onAnswered: () => scrollTo({ top: 0 }),
}));
