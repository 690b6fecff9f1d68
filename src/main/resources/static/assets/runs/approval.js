// What the question about a plan has beyond other questions: the headline, the remedy of a blocked plan, and a tick for
// each warning.

import { rowSentence } from './checks.js';
import { element, fillIfChanged, showText } from './elements.js';
import { approvalSentence, hasOrder } from './order.js';
import { abridged, isBlocked, planFacts, planOrigin, warningsOf } from './plan.js';
import { counted } from './words.js';

// Beyond this many warnings, one more tick accepts them all.
const MAX_SINGLE_TICKS = 10;

// Such as "Shut down ovs-lab now?"
export function approvalHeadline({ view, starts }, live) {
  const text = live.plan?.headline ?? `Plan: ${view.title}`;
  return isBlocked(view) ? text : `${text} ${starts}?`;
}

export class Approval {

  ticks = element('div', { class: 'ask-ticks', role: 'group', 'aria-label': 'Warnings to accept',
    onchange: () => this.showGuard() });
  hint = element('span', { class: 'ask-guard', role: 'status' });

  // rejectAndStart: called with the button of the runbook that shall run instead of this plan
  constructor(rejectAndStart) {
    this.rejectAndStart = rejectAndStart;
  }

  update(question, live) {
    const { view } = question.plan;
    Object.assign(this, { question, live, view, blocked: isBlocked(view), warnings: warningsOf(view, live) });
    fillIfChanged(this.ticks, [view.hash, view.findings, question.mayAnswer], () => this.newTicks());
    this.showGuard();
  }

  facts() {
    const unchanged = this.blocked ? [element('p', {}, element('strong', { text: 'Nothing was changed.' }))] : [];
    return [...planFacts(this.view, this.live), ...unchanged, planOrigin(this.view, this.live)];
  }

  mayRestart() {
    const { mayAnswer, mayStart, choices } = this.question;
    return mayAnswer && mayStart && choices.some(choice => choice.value === 'reject');
  }

  advice() {
    const lead = text => element('p', {}, element('strong', { text }));
    const line = text => element('p', { text });
    if (!this.question.mayAnswer) {
      return [lead('Somebody else has to answer.')];
    }
    if (!this.blocked) {
      const count = this.warnings.length;
      return [lead('Read the plan, then answer below it.'),
        ...(count > 0 ? [line(`It has ${counted(count, 'warning', 'warnings')} to accept.`)] : [])];
    }
    const button = this.live.plan?.remedies.find(remedy => remedy.blocks)?.button;
    if (!button || !this.mayRestart()) {
      return [lead(button ? `Ask an operator: ${button.label}.` : 'Fix what blocks the plan, then check again.')];
    }
    const isOff = this.live.nodes.some(node => node.name === button.node && node.presence === 'DOWN');
    return [
      ...(isOff ? [line(`First make sure that nobody is working on ${button.node}.`)] : []),
      element('button', { type: 'button', class: 'ask-remedy', text: `${button.label}\u2026`,
        onclick: () => this.rejectAndStart(button) }),
      element('p', { class: 'ask-hint', text: 'Rejects this plan first. Afterwards, start this runbook again.' }),
    ];
  }

  checkAgain() {
    const again = this.live.plan?.again;
    return again && this.mayRestart() ? element('button', {
      type: 'button', class: 'plan-link', text: 'Check again',
      title: 'Rejects this plan, and makes a new one with the same values.',
      onclick: () => this.rejectAndStart(again),
    }) : null;
  }

  cost({ value, cost: ofForm = '' }) {
    const { drainLimit } = this.view;
    const cost = value === 'approve' && hasOrder(this.live.series) ? approvalSentence(this.live.series) : ofForm;
    return value === 'approve' && drainLimit
      ? `${cost} You are asked again if something fails, or if a wait takes longer than ${drainLimit}.`
      : cost;
  }

  // Stands where the approval would.
  refusal() {
    return element('div', { class: 'ask-choice' }, element('p', {},
      element('strong', { text: 'No approval while a check blocks the plan.' }),
      ' It holds the cluster lock until it is rejected.'));
  }

  newTicks() {
    if (this.blocked || !this.question.mayAnswer) {
      return [];
    }
    const tick = (text, onchange) => element('label', {}, element('input', { type: 'checkbox', onchange }),
      element('span', { text }));
    const texts = this.warnings.map(row => `I accept: ${abridged(rowSentence(row))}`);
    if (this.view.cut?.findings) {
      texts.push('I have read the whole plan, and accept the warnings that are not shown here.');
    }
    const tickAll = ({ target }) => this.boxes().forEach(box => { box.checked = target.checked; });
    return [...texts.map(text => tick(text)),
      ...(texts.length > MAX_SINGLE_TICKS ? [tick('I accept all of these.', tickAll)] : [])];
  }

  boxes() {
    return [...this.ticks.querySelectorAll('input')];
  }

  // Keeps the button disabled while a warning is not ticked. Returns the hint that says so.
  guard(button) {
    this.button = button;
    this.showGuard();
    return this.hint;
  }

  showGuard() {
    const boxes = this.boxes();
    const open = (boxes.length > MAX_SINGLE_TICKS ? boxes.slice(0, -1) : boxes).filter(box => !box.checked).length;
    if (this.button) {
      this.button.disabled = open > 0;
    }
    showText(this.hint, open > 0 ? `Accept ${open === 1 ? 'the warning' : `${open} warnings`} first.` : '');
  }
}
