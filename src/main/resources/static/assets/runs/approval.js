// What the question about a plan has beyond other questions: the headline, the remedy of a blocked plan, and a tick for
// each warning.

import { Consent } from './consent.js';
import { element, showText } from './elements.js';
import { approvalSentence, hasOrder } from './order.js';
import { isBlocked, planFacts, planNotices, planOrigin, warningsOf } from './plan.js';

// Such as "Shut down ovs-lab now?"
export function approvalHeadline({ view, starts }, live) {
  const text = live.plan?.headline ?? `Plan: ${view.title}`;
  return isBlocked(view) ? text : `${text} ${starts}?`;
}

export class Approval {

  hint = element('button', { type: 'button', class: 'plan-link ask-guard', 'aria-live': 'polite',
    onclick: () => this.focusNextWarning() });

  // rejectAndStart: called with the button of the runbook that shall run instead of this plan
  constructor(rejectAndStart) {
    this.rejectAndStart = rejectAndStart;
  }

  update(question, live) {
    const { view } = question.plan;
    Object.assign(this, { question, live, view, blocked: isBlocked(view), warnings: warningsOf(view, live) });
    const subject = JSON.stringify([view.hash, this.warnings, this.blocked, question.mayAnswer]);
    if (subject !== this.consentSubject) {
      this.consentSubject = subject;
      this.consent = this.blocked || !question.mayAnswer
        ? null : new Consent(this.warnings, Boolean(view.cut?.findings), () => this.showGuard());
    }
    this.showGuard();
  }

  facts() {
    const facts = this.blocked
      ? [element('p', { text: 'The pre-flight checks below block this plan. Nothing was changed.' }), ...planNotices(this.view)]
      : planFacts(this.view, this.live);
    return [...facts, planOrigin(this.view, this.live)];
  }

  mayRestart() {
    const { mayAnswer, mayStart, choices } = this.question;
    return mayAnswer && mayStart && choices.some(choice => choice.value === 'reject');
  }

  advice() {
    const lead = text => element('p', {}, element('strong', { text }));
    const line = text => element('p', { text });
    if (!this.question.mayAnswer) {
      return [lead('Waiting for someone else to answer.')];
    }
    if (!this.blocked) {
      return [];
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
    const { drainLimit, stallLimit } = this.view;
    const stall = stallLimit ? ` or makes no progress for ${stallLimit}` : '';
    const cost = value === 'approve' && hasOrder(this.live.series) ? approvalSentence(this.live.series) : ofForm;
    return value === 'approve' && drainLimit
      ? `${cost} You are asked again if a step fails, or if a wait exceeds ${drainLimit}${stall}.`
      : cost;
  }

  // Stands where the approval would.
  refusal() {
    return element('div', { class: 'ask-choice' }, element('p', {},
      element('strong', { text: 'A blocked plan cannot be approved.' }),
      ' It holds the cluster lock until it is rejected.'));
  }

  focusNextWarning() {
    const [box] = this.consent.unchecked();
    box.focus();
    box.scrollIntoView({ block: 'center' });
  }

  // Keeps the button disabled while a warning is not ticked. Returns the hint that says so.
  guard(button) {
    this.button = button;
    this.showGuard();
    return this.hint;
  }

  showGuard() {
    const open = this.consent?.unchecked().length ?? 0;
    if (this.button) {
      this.button.disabled = open > 0;
    }
    showText(this.hint, open > 0 ? `Accept ${open === 1 ? 'the warning' : `${open} warnings`} first.` : '');
  }
}
