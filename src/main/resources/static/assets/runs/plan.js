// Renders the plan of a run for its approver: on the run page, in Tasklist, and on the page with the whole plan.

import { element } from './elements.js';
import { loadStyle } from './vendored.js';

const MAX_UNFOLDED_ROWS = 10;
const MAX_NAMED_NODES = 10;
const MAX_FINDING_LENGTH = 600;

// For each kind of step: its label, and its noun in the singular and the plural.
const KINDS = {
  change: ['Change', 'change', 'changes'],
  check: ['Check', 'check', 'checks'],
  wait: ['Wait', 'wait', 'waits'],
  read: ['Read-only', 'read-only command', 'read-only commands'],
};
const MARKS = { added: '+ Added', changed: '\u2260 Changed', removed: '\u2212 Removed' };
const SEVERITY_CLASSES = { blocks: 'plan-blocks', 'needs consent': 'plan-consent' };

const counted = (count, one, many) => `${count} ${count === 1 ? one : many}`;
const quiet = text => element('span', { class: 'plan-quiet', text });
const countOf = (rows, test) => rows.filter(test).length;

export const planTitle = view => `Plan: ${view.title}`;

// Who asks for what, and what the approver must know before reading on.
export function planFacts(view) {
  const fact = (label, text) => text && element('p', {}, element('strong', { text: label }), ` ${text}`);
  const stressed = text => text && element('p', {}, element('strong', { text }));
  const has = severity => view.findings.some(finding => finding.severity === severity);
  const verdict = (applies, className, label, text) =>
    applies && element('p', { class: `plan-verdict ${className}` }, element('strong', { text: label }), ` ${text}`);
  return [
    fact('Reason:', view.reason),
    fact('Asked for by:', view.startedBy),
    fact('You are asked again', view.drainLimit && `when something fails, or takes longer than ${view.drainLimit}`),
    stressed(view.others),
    stressed(view.from),
    verdict(view.agreedBy, 'plan-consent', `This is not the plan that ${view.agreedBy} approved.`,
      'That plan was old, so the cluster was checked again, and something has changed.'),
    verdict(has('blocks'), 'plan-blocks', 'This plan cannot be approved.',
      'Reject it, fix what is marked \u201cMust be fixed first\u201d, and start again.'),
    verdict(has('needs consent'), 'plan-consent', 'This plan has risks.',
      'Whoever approves it accepts all that is marked \u201cYou accept this\u201d.'),
    verdict(view.steps.some(markOf), 'plan-edited', 'This runbook was edited.',
      `It differs from the shipped one: ${editSummary(view.steps)}.`),
  ].filter(Boolean);
}

// wholeUrl: the address of the page with the whole plan; null on that page, where nothing is folded
export function planLists(view, wholeUrl) {
  loadStyle('runs/plan.css');
  const lists = new PlanLists(view, wholeUrl);
  const guestColumns = view.from
    ? { node: 'Node', name: 'Name' }
    : { node: 'Node', name: 'Name', state: 'State', autostart: 'Starts with its node' };
  return element('div', { class: 'plan' },
    lists.table('changes', 'What has changed since then', { change: 'Change', where: 'Where', what: 'What' }),
    lists.findings(),
    lists.table('volumes', 'Shared volumes that are open on the node, and who holds them',
      { volume: 'Volume', holder: 'Held by', kind: 'What it is' }),
    lists.steps(),
    lists.table('vms', `Virtual machines that will be ${view.from ? 'started' : 'stopped'}`, guestColumns),
    element('p', { class: 'plan-quiet' }, lists.linkToWhole(), ' Fingerprint ', element('code', { text: view.hash })));
}

export function planWithHeading(view, wholeUrl, headingTag) {
  return element('div', { class: 'plan plan-alone' },
    element(headingTag, { text: planTitle(view) }), ...planFacts(view), planLists(view, wholeUrl));
}

class PlanLists {

  constructor(view, wholeUrl) {
    Object.assign(this, { view, wholeUrl });
  }

  linkToWhole() {
    return this.wholeUrl && element('a', { href: this.wholeUrl, text: 'Open the whole plan.' });
  }

  section(list, title, summary, content) {
    const total = this.view.cut?.[list];
    const cutNotice = total && element('p', { class: 'plan-verdict plan-consent' },
      element('strong', { text: `Only the first ${this.view[list].length} of ${total} are shown.` }),
      ' An approval covers all of them. ', this.linkToWhole());
    return element('section', { class: `plan-${list}` },
      element('h3', {}, `${title} `, quiet(summary)), cutNotice ?? null, content);
  }

  folded(isLong, summary, content) {
    return isLong && this.wholeUrl ? element('details', {}, element('summary', { text: summary }), content) : content;
  }

  table(list, title, columns) {
    const rows = this.view[list] ?? [];
    if (rows.length === 0) {
      return null;
    }
    const table = element('table', {},
      element('thead', {}, element('tr', {}, ...Object.values(columns).map(text => element('th', { scope: 'col', text })))),
      element('tbody', {}, ...rows.map(row =>
        element('tr', {}, ...Object.keys(columns).map(key => element('td', { text: row[key] ?? '' }))))));
    const isLong = list !== 'changes' && rows.length > MAX_UNFOLDED_ROWS;
    return this.section(list, title, String(this.view.cut?.[list] ?? rows.length),
      this.folded(isLong, `Show ${rows.length} rows`, table));
  }

  findings() {
    const { findings } = this.view;
    const rows = findings.map(({ severity, importance, subject, text }) =>
      element('li', { class: SEVERITY_CLASSES[severity] },
        element('span', { class: 'plan-label', text: importance }),
        element('span', {}, this.longText(subject)),
        element('div', { class: 'plan-wide' }, this.longText(text))));
    return this.section('findings', 'What was found', rows.length === 0 ? 'nothing to note' : '',
      rows.length === 0 ? null : element('ul', {}, ...rows));
  }

  longText(text) {
    const summary = `${text.slice(0, MAX_FINDING_LENGTH / 2)}\u2026 Show all ${text.length} characters`;
    return this.folded(text.length > MAX_FINDING_LENGTH, summary, text);
  }

  steps() {
    const { steps, cut } = this.view;
    const toCome = steps.filter(step => !step.drawn?.status && markOf(step) !== 'removed');
    const counts = Object.entries(KINDS)
      .map(([kind, [, one, many]]) => [countOf(toCome, step => step.kind === kind), one, many])
      .filter(([count]) => count > 0)
      .map(count => counted(...count));
    const summary = (cut?.steps ? 'shown here: ' : '') + (counts.join(', ') || 'nothing');
    return this.section('steps', 'What will be done, in this order', summary,
      steps.length === 0 ? null : element('ol', {}, ...steps.map(step => this.step(step))));
  }

  step(step) {
    const mark = markOf(step);
    const classes = [`plan-kind-${step.kind}`, mark && `plan-edited plan-${mark}`, step.drawn?.status && 'plan-past'];
    return element('li', { class: classes.filter(Boolean).join(' ') },
      element('span', { class: 'plan-quiet', text: step.order ?? '' }),
      element('span', { class: 'plan-label', text: KINDS[step.kind][0] }),
      element('div', { class: 'plan-wide' }, ...(step.drawn ? drawnStep(step.drawn) : [step.what])),
      element('div', { class: 'plan-where' }, ...this.where(step)));
  }

  where({ node, role, drawn }) {
    if (!drawn) {
      return [element('span', { class: 'plan-node', text: node }), role ? quiet(` ${role}`) : null];
    }
    const { nodes, pace } = drawn;
    const names = element('span', {}, ...nodes.flatMap((name, index) =>
      [index > 0 ? ', ' : null, element('span', { class: 'plan-node', text: name })]));
    const summary = `${nodes.slice(0, 3).join(', ')} and ${nodes.length - 3} more`;
    return [this.folded(nodes.length > MAX_NAMED_NODES, summary, names),
      pace ? element('div', { class: 'plan-quiet', text: pace }) : null];
  }
}

function markOf(step) {
  return step.drawn?.mark;
}

function editSummary(steps) {
  return Object.keys(MARKS)
    .map(mark => [countOf(steps, step => markOf(step) === mark), mark])
    .filter(([count]) => count > 0)
    .map(([count, mark]) => `${counted(count, 'step', 'steps')} ${mark}`)
    .join(', ');
}

function drawnStep({ name, purpose, command, when, repeats, parallel, after, settings, status, forceful, mark, shipped }) {
  const tag = (text, className) => text ? element('span', { class: `plan-tag ${className}`, text }) : null;
  const remark = (label, text) => text ? element('p', {}, element('strong', { text: label }), ` ${text}`) : null;
  return [
    element('p', {}, tag(MARKS[mark], 'plan-mark'), tag(status, ''), tag(forceful && 'Forceful', 'plan-forceful'),
      element('span', { class: 'plan-name', text: name }), purpose ? quiet(` \u00b7 ${purpose}`) : null),
    element('pre', { text: command }),
    remark('Only if:', when),
    remark('Repeats:', repeats),
    remark('In parallel:', parallel),
    remark('After:', after),
    settings.length > 0 ? element('p', { class: 'plan-quiet', text: settings.join('; ') }) : null,
    mark === 'removed' ? remark('Not run.', 'The shipped runbook has this step here.') : null,
    shipped ? element('pre', { class: 'plan-shipped', text: shipped }) : null,
  ];
}
