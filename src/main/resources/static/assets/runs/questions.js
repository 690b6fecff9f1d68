// Shows the open questions of a run in <section id="questions" data-run="…"> and sends the answers. Nobody has to claim
// a task first.

import { Approval, approvalHeadline } from './approval.js';
import { fetchBar, showOpenQuestions } from './bar.js';
import { element, syncChildren, setHeadline, show, showText } from './elements.js';
import { Field } from './field.js';
import { paragraphs, renderPart, replaceParts, risks, table } from './parts.js';
import { isBlocked, planLists, planNodes } from './plan.js';
import { fetchJson, RunSource, urlOf } from './source.js';
import { startAfterEnd } from './starting.js';
import { bundleLink } from './support.js';
import { loadStyle } from './vendored.js';
import { age, capitalized, showAges } from './words.js';

const POLL_MILLIS = 5000;
const MESSAGE_MILLIS = 10000;
// No other answer stands out: a retry, or an answer to an editor's question, may repeat a disruption.
const SAFE_ANSWERS = ['approve', 'wait', 'resume', 'put-back', 'refuse'];

export class Questions {

  // only: the id of the one task to show
  // onAnswered: called with the server's message once it has accepted an answer
  constructor(section, { only = null, onAnswered = () => {} } = {}) {
    loadStyle('runs/questions.css');
    Object.assign(this, { section, only, onAnswered });
    this.source = new RunSource(section.dataset.run);
    this.views = new Map();
    this.runs = new Map();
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
      await this.loadRuns(open);
      this.update(open.filter(question => this.only === null || question.task === this.only));
      await this.updateBar(open);
      this.showTrouble(null);
    } catch (error) {
      this.showTrouble(error);
    }
  }

  // A question needs only the names of its run, so these are loaded once.
  async loadRuns(open) {
    for (const { run } of open) {
      if (!this.runs.has(run)) {
        this.runs.set(run, this.live?.run.id === run ? this.live : await new RunSource(run).live({ commands: 0 }));
      }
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

// The section of the manual; and the support bundle, except at a plan that can be approved.
// hasExport: whether the page offers the bundle already
export function supportOffer({ run, plan, help }, hasExport = false) {
  return [element('p', { class: 'ask-hint ask-help' },
    element('a', { href: urlOf(help.slice(1)), target: '_blank', rel: 'noopener', text: 'Help with this question' }),
    ...(hasExport || (plan && !isBlocked(plan.view)) ? [] : [' \u00b7 ', bundleLink(run)]))];
}

// Tasklist's router would swallow a link without a target.
const link = (href, text) => element('a', { href, text, target: '_self' });

class Question {

  constructor(questions, question) {
    this.questions = questions;
    this.states = {};
    this.id = `question-${question.task}`;
    this.title = element('h2', { id: this.id });
    this.intro = element('div', { class: 'ask-why', tabindex: '0', role: 'group', 'aria-label': 'Facts' });
    this.origin = element('p', { class: 'ask-hint ask-origin' });
    this.items = element('div', { class: 'ask-items', tabindex: '0', role: 'group', 'aria-label': 'Affected items' });
    this.advice = element('div', { class: 'ask-now' });
    this.choices = element('div', { class: 'ask-choices', role: 'group', 'aria-label': 'Your answer' });
    this.formHost = element('div', { class: 'ask-asked', hidden: true });
    this.parts = element('div', { class: 'ask-parts' });
    this.approval = question.plan && new Approval(button => this.rejectAndStart(button));
    const top = [this.origin, element('div', { class: 'ask-what' }, this.title), this.intro, this.advice];
    const commands = `${new RunSource(question.run).address()}#step=${encodeURIComponent(question.activity)}`;
    this.host = element('article', { class: 'ask-one', 'aria-labelledby': this.id },
      // A plan is read before it is answered.
      ...(question.plan
        ? [...top, this.parts, element('div', { class: 'ask-approval' }, this.choices, this.formHost)]
        : [element('div', { class: 'ask-screen' }, ...top, this.items, this.choices), this.formHost, this.parts,
          element('p', {}, link(commands, 'Commands of this step'))]),
      ...supportOffer(question, !questions.only));
  }

  // Rebuilds only what differs: somebody may be reading, or typing.
  update(question) {
    this.question = question;
    const { person, who, mayAnswer, choices, fields, plan } = question;
    const { live } = this.questions;
    this.approval?.update(question, live);
    setHeadline(this.title, plan ? approvalHeadline(plan, live) : headline(question, this.questions.runs.get(question.run)));
    this.rebuildIfChanged('now', [person, who, mayAnswer, choices.length, linesOf(question, 'advice'), plan && live.plan],
      () => this.showAdvice());
    this.rebuildIfChanged('parts', [question.parts, mayAnswer, plan, plan && live.plan],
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
    const remarks = [question.who, question.whyNot, question.person && `Claimed by ${question.person}.`];
    this.origin.replaceChildren(element('span', {}, ...this.breadcrumb(), 'Asked ', age(question.since), '. ',
      remarks.filter(Boolean).join(' ')));
    const [first, ...rest] = instruction(question).split(/(?<=[.!?])(?= )/);
    this.advice.replaceChildren(
      ...(this.approval?.advice() ?? [element('p', {}, element('strong', { text: first }), ...rest)]));
  }

  // The page of a run names its runbook already, but not that of a child run.
  breadcrumb() {
    const { question, questions } = this;
    const run = questions.runs.get(question.run)?.run;
    if (!run) {
      return [];
    }
    const crumbs = [
      run.cluster && link(urlOf(`clusters/${encodeURIComponent(run.cluster)}`), run.cluster),
      run.node,
      (questions.only || question.node)
        && link(new RunSource(run.id).address(), `${run.runbook.name} (version ${run.runbook.version})`),
    ].filter(Boolean);
    return crumbs.flatMap((crumb, index) => [crumb, index < crumbs.length - 1 ? ' / ' : ' \u00b7 ']);
  }

  // A leading text and the first table go above the buttons; all other parts go below them.
  showParts() {
    const parts = this.question.parts.filter(part => part.kind !== 'advice');
    const facts = parts[0]?.kind === 'text' && !parts[0].label ? parts[0] : null;
    const items = parts.find(part => part.kind === 'table');
    this.intro.replaceChildren(...paragraphs(facts?.lines ?? []), ...risks(parts));
    show(this.intro, this.intro.childElementCount > 0);
    this.items.replaceChildren(...(items ? [table(items)] : []));
    show(this.items, items?.rows.length > 0);
    const rest = parts.filter(part => part !== facts && part !== items);
    replaceParts(this.parts, [...rest.filter(part => !part.label), ...rest.filter(part => part.label)],
      this.question.question === 'Task_ResolveFailure');
  }

  // The plan comes from the database. What an editor's form shows is set apart, because it may contradict the plan.
  showPlan() {
    const { plan: { view, whole, repeatedByForm }, parts } = this.question;
    const ofForm = repeatedByForm || parts.length === 0 ? [] : [element('div', { class: 'ask-of-form' },
      element('h3', { text: 'From the runbook\u2019s form. You approve the plan above, not this.' }),
      ...parts.map(renderPart))];
    const lists = planLists(view, this.questions.live,
      { wholeUrl: urlOf(whole.slice(1)), again: this.approval.checkAgain(), consent: this.approval.consent });
    this.parts.replaceChildren(lists, ...ofForm);
    this.host.classList.add('ask-plan');
    this.host.classList.toggle('ask-blocked', this.approval.blocked);
  }

  // Leaves the lists alone, in which the reader may have unfolded something.
  showCluster() {
    this.intro.replaceChildren(...this.approval.facts());
    const { view, whole } = this.question.plan;
    this.parts.querySelector('.plan-nodes')?.replaceWith(planNodes(view, this.questions.live, urlOf(whole.slice(1))));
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
    this.choices.replaceChildren(...this.question.choices.filter(isWorthShowing).map((choice, index) =>
      (this.approval?.blocked && choice.value === 'approve'
        ? this.approval.refusal()
        : this.renderChoice(choice, index))));
  }

  renderChoice(choice, index) {
    const further = choice.value === 'skip' && this.question.skipField ? ' You also choose whether the series goes on.' : '';
    const cost = element('p', { id: `${this.id}-${index}`,
      text: choice.whyNot || (this.approval?.cost(choice) ?? `${choice.cost ?? ''}${further}`) });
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
    return choice.force || choice.needsComment || this.fieldsOf(choice).length > 0;
  }

  fieldsOf(choice) {
    const { fields, skipField } = this.question;
    return choice.value === 'skip' && skipField ? [...fields, skipField] : fields;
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
    const fields = this.fieldsOf(choice).map((field, index) => new Field(field, `${this.id}-field-${index}`));
    const refusal = element('p', { class: 'ask-refused', id: `${this.id}-refused`, role: 'alert', hidden: true });
    const [commentLabel, comment] = this.commentElements(choice, refusal);
    const submitButton = element('button', {
      type: 'submit', class: choice.force ? 'ask-force' : 'ask-first', text: choice.label,
    });
    const backButton = element('button', { type: 'button', text: 'Cancel', onclick: () => this.closeForm(choiceButton) });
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
    const text = needsComment ? 'Reason (recorded with your decision)' : 'Comment (optional)';
    return [
      element('label', { for: id, text }),
      element('textarea', { id, rows: 3, maxlength: 2000, required: needsComment, 'aria-describedby': refusal.id }),
    ];
  }

  submit(choice, { fields, comment, submitButton, refusal }) {
    if (choice.needsComment && comment.value.trim() === '') {
      showText(refusal, 'Enter a reason.');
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

// Other refused choices are shown with their reason. That no patch is running needs no explanation.
const isWorthShowing = ({ value, whyNot }) => !(value === 'kill' && whyNot);

function choiceClass(choice, choices) {
  if (choice.force) {
    return 'ask-force';
  }
  const isFirst = choice === choices.find(each => !each.force);
  return isFirst && choices.length > 1 && SAFE_ANSWERS.includes(choice.value) ? 'ask-first' : 'ask-other';
}

// Drops the cluster before the title, which stands above it. A leading node name keeps its case.
function headline({ title }, live) {
  const [, cluster, problem] = title.match(/^([^\s/:]+)(?:\/[^:]+)?: (.+)$/s) ?? [];
  if (!problem || cluster !== live?.run.cluster) {
    return title;
  }
  const [word] = problem.split(' ');
  return /^[a-z]+$/.test(word) && !live.nodes.some(node => node.name === word) ? capitalized(problem) : problem;
}

function troubleSentence(error) {
  return error.status === 401
    ? 'Your session has expired. Reload this page to log in.'
    : `The questions may be out of date: ${error.message}. Trying again.`;
}

function linesOf({ parts }, kind) {
  return parts.filter(part => part.kind === kind).flatMap(part => part.lines);
}

function instruction(asked) {
  const { question, mayAnswer, choices } = asked;
  if (!mayAnswer) {
    return 'Waiting for someone else to answer.';
  }
  const isOwnRequest = question === 'Task_ConfirmForce' && choices.every(choice => choice.value === 'refuse');
  return isOwnRequest ? 'Ask a second person to confirm.' : linesOf(asked, 'advice').join(' ') || 'Choose an answer.';
}

document.querySelectorAll('section#questions[data-run]').forEach(section => new Questions(section, {
  // The top of the page shows the new state of the run.
  onAnswered: () => scrollTo({ top: 0 }),
}));
