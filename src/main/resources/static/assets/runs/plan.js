// Renders the plan of a run: on the run page, in Tasklist, and on the page with the whole plan. It reads checks first,
// then the nodes, then the steps. `live` is the run as the server sends it.

import { checkRows, rowSentence } from './checks.js';
import { element } from './elements.js';
import { countsByPresence, nodeCells } from './nodes.js';
import { hasOrder, isOfSite, orderCells, paceSentences, scopeSentence } from './order.js';
import { STATUS_WORDS, statusSign } from './signs.js';
import { loadStyle } from './vendored.js';
import { age, capitalized, counted, listed, shortTime } from './words.js';

const MAX_NAMED_NODES = 10;
const MAX_NODES_OF_ROW = 3;
const MAX_NAMED_OBJECTS = 5;
const MAX_FINDING_LENGTH = 600;
const MAX_REASONS = 2;

// The notes that tell of an outage or of data at risk. The others need no decision, and are folded.
const UNFOLDED_NOTES = ['application.runs', 'openvstorage.restart.guests-stay-off', 'openvstorage.restart.unflushed',
  'site.stays-as-it-is'];

const KINDS = { change: 'Change', check: 'Check', wait: 'Wait', read: 'Read-only' };
const MARKS = { added: 'Added', changed: 'Changed', removed: 'Removed' };
const PLURALS = { warning: 'warnings' };
const SEVERITY_CLASSES = { blocks: 'plan-blocks', 'needs consent': 'plan-consent' };

const quiet = text => element('span', { class: 'plan-quiet', text });
const small = text => element('span', { class: 'plan-small', text });
const acrossRow = text => element('div', { class: 'plan-both plan-quiet', text });
const checkedAgo = (time, separator) => element('span', { class: 'plan-small' }, `${separator}checked `, age(time));
const countOf = (rows, test) => rows.filter(test).length;
const markOf = step => step.drawn?.mark;

export const isBlocked = view => view.findings.some(finding => finding.severity === 'blocks');

export const warningsOf = (view, live) =>
  checkRows(view, live.run.cluster).problems.filter(row => row.severity === 'needs consent');

// What the reader must know before reading on: why the plan is blocked, or what it does to the nodes.
export function planFacts(view, live) {
  // The stored plan has the order of a series in words. Here it has a section.
  const others = hasOrder(live.series) && !isOfSite(live.series) ? scopeSentence(live.series) : view.others;
  const sentences = (isBlocked(view) ? whyBlocked(view, live) : [powerSentence(live), others, view.from, live.plan?.lastTime])
    .filter(Boolean).map(text => (/[.!?\u2026]$/.test(text) ? text : `${text}.`));
  return [...(sentences.length > 0 ? [element('p', { text: sentences.join(' ') })] : []), ...planNotices(view)];
}

export function planNotices(view) {
  const verdict = (applies, className, label, text) =>
    applies && element('p', { class: `plan-verdict ${className}` }, element('strong', { text: label }), ` ${text}`);
  const irreversible = view.steps.filter(step => step.irreversible).map(step => `Step ${step.order} cannot be undone.`).join(' ');
  return [
    verdict(view.irreversible && !isBlocked(view), 'plan-blocks plan-irreversible', 'Irreversible.', irreversible || view.irreversible),
    verdict(view.agreedBy, 'plan-consent', `This is not the plan that ${view.agreedBy} approved.`,
      'That plan was old, so the cluster was checked again, and something has changed.'),
    verdict(view.steps.some(markOf), 'plan-edited', 'This runbook was edited.',
      `It differs from the shipped one: ${editSummary(view.steps)}.`),
  ].filter(Boolean);
}

export function planOrigin(view, { run }) {
  return element('p', { class: 'plan-small plan-origin' },
    `Requested by ${view.startedBy} at ${shortTime(run.started)}: `, element('span', { class: 'q-reason', text: view.reason }));
}

function whyBlocked(view, live) {
  const blocking = checkRows(view, live.run.cluster).problems.filter(row => row.severity === 'blocks');
  const more = blocking.length - MAX_REASONS;
  return [...blocking.slice(0, MAX_REASONS).map(row => abridged(rowSentence(row))),
    more > 0 && `${counted(more, 'more check blocks', 'more checks block')} the plan.`];
}

function powerSentence({ plan, nodes, run }) {
  const { powersOff = [], powersOn = [] } = plan ?? {};
  const untouched = nodes.filter(node => node.presence === 'UP' && !powersOff.includes(node.name)).map(node => node.name);
  const alreadyOn = powersOn.filter(name => untouched.includes(name));
  const toPowerOn = powersOn.filter(name => !untouched.includes(name));
  const staying = powersOff.length === 0 ? [] : untouched.filter(name => !powersOn.includes(name));
  const powers = run.state === 'planned' ? 'Would power' : 'Powers';
  const named = names => listed(names, MAX_NAMED_NODES);
  return [
    powersOff.length > 0 && `${powers} off ${named(powersOff)}.`,
    toPowerOn.length > 0 && `${powers} on ${named(toPowerOn)}.`,
    toPowerOn.length === 0 && alreadyOn.length > 0 && `${named(alreadyOn)} ${alreadyOn.length === 1 ? 'is' : 'are'} already on.`,
    staying.length > 0 && `Staying on, and still needing power: ${named(staying)}.`,
  ].filter(Boolean).join(' ');
}

function abridged(text) {
  return text.length > MAX_FINDING_LENGTH ? `${text.slice(0, MAX_FINDING_LENGTH / 2)}\u2026` : text;
}

// wholeUrl: the address of the page with the whole plan; null where nothing is folded
// again: a control that runs the checks again
// consent: the checkboxes for the warnings
export function planLists(view, live, { wholeUrl = null, again = null, consent = null } = {}) {
  ['plan', 'signs'].forEach(name => loadStyle(`runs/${name}.css`));
  const lists = new PlanLists(view, live, wholeUrl);
  const guestColumns = view.from
    ? { node: 'Node', name: 'Name' }
    : { node: 'Node', name: 'Name', state: 'State', autostart: 'Autostart' };
  return element('div', { class: 'plan' },
    lists.notChecked(),
    element('div', { class: 'plan-columns' },
      element('div', {},
        lists.table('changes', 'Changes since the approval', { change: 'Change', where: 'Where', what: 'Detail' }),
        lists.checks(again, consent),
        lists.nodes(),
        lists.table('volumes', 'Open shared volumes',
          { volume: 'Volume', holder: 'Held by', kind: 'Type' }),
        lists.table('vms', `Virtual machines to ${view.from ? 'start' : 'stop'}`, guestColumns)),
      lists.steps()));
}

export function planNotChecked(view, live) {
  loadStyle('runs/plan.css');
  return element('div', { class: 'plan' }, new PlanLists(view, live, null).notChecked());
}

export const planNodes = (view, live, wholeUrl) => new PlanLists(view, live, wholeUrl).nodes();

export function planFingerprint(view) {
  return element('p', { class: 'plan-small plan-fingerprint' }, 'Plan fingerprint: ',
    element('code', { text: view.hash }));
}

export function planWithHeading(view, live, wholeUrl, headingTag) {
  return element('div', { class: 'plan plan-alone' },
    element(headingTag, { text: `Plan: ${view.title}` }),
    ...(isBlocked(view) ? planNotices(view) : planFacts(view, live)), planOrigin(view, live),
    planLists(view, { ...live, nodes: [] }, { wholeUrl }), planFingerprint(view));
}

class PlanLists {

  constructor(view, live, wholeUrl) {
    Object.assign(this, { view, live, wholeUrl });
  }

  linkToWhole(text) {
    return this.wholeUrl && element('a', { href: this.wholeUrl, text });
  }

  section(list, title, summary, content, { control = null, isFolded = false } = {}) {
    const total = this.view.cut?.[list];
    const cutNotice = total && element('p', { class: 'plan-verdict plan-consent' },
      element('strong', { text: `Only the first ${this.view[list].length} of ${total} are shown.` }),
      ' An approval covers all of them. ', this.linkToWhole('Open the full plan.'));
    const heading = element('h3', {}, `${title} `, element('span', { class: 'plan-quiet' }, ...summary));
    return element('section', { class: `plan-${list}` }, ...(isFolded && this.wholeUrl && !total
      ? [element('details', {}, element('summary', {}, heading), content)]
      : [element('div', { class: 'plan-head' }, heading, control), cutNotice ?? null, content]));
  }

  folded(isLong, summary, content) {
    return isLong && this.wholeUrl ? element('details', {}, element('summary', { text: summary }), content) : content;
  }

  // Folds the details of a row behind a word at its right edge.
  more(word, content, open = false) {
    return element('details', { class: 'plan-more', open: open || !this.wholeUrl },
      element('summary', { text: word }), ...content);
  }

  table(list, title, columns) {
    const rows = this.view[list] ?? [];
    if (rows.length === 0) {
      return null;
    }
    const table = element('table', {},
      element('thead', {}, element('tr', {},
        ...Object.values(columns).map(text => element('th', { scope: 'col', text })))),
      element('tbody', {}, ...rows.map(row =>
        element('tr', {}, ...Object.keys(columns).map(key => element('td', { text: row[key] ?? '' }))))));
    return this.section(list, title, [String(this.view.cut?.[list] ?? rows.length)], table, { isFolded: list !== 'changes' });
  }

  notChecked() {
    const rows = checkRows(this.view, this.live.run.cluster).notChecked;
    return rows.length === 0 ? null : element('section', { class: 'plan-not-checked plan-verdict plan-consent' },
      element('h3', { text: 'Not checked' }),
      ...rows.map(row => element('div', {}, this.nodeNames(row.subjects), `: ${row.sentence}`)));
  }

  checks(again, consent) {
    const { notChecked, problems, passed } = checkRows(this.view, this.live.run.cluster);
    const counts = Object.keys(STATUS_WORDS).filter(status => status !== 'note')
      .map(status => [countOf([...problems, ...passed], row => row.status === status), status])
      .filter(([count]) => count > 0)
      .map(([count, status]) => counted(count, status, PLURALS[status] ?? status));
    const madeAt = this.live.plan?.madeAt;
    const checked = madeAt && checkedAgo(madeAt, counts.length > 0 ? ' \u00b7 ' : '');
    const isQuiet = passed.length === 0 && problems.every(row => row.status === 'note');
    const isComplete = notChecked.length === 0 && !this.view.cut?.findings;
    const verdict = isComplete ? 'All checks passed.' : 'The other checks passed.';
    const warnings = problems.filter(row => row.severity === 'needs consent');
    const notes = problems.filter(row => row.status === 'note' && !UNFOLDED_NOTES.includes(row.code));
    const items = list => list.map((row, index) => this.problem(row, list.slice(0, index), consent?.ofWarnings[warnings.indexOf(row)]));
    const rows = [
      ...items(problems.filter(row => !notes.includes(row))),
      passed.length > 0 ? this.passed(passed) : null,
      isQuiet ? checkRow({ status: 'ok' }, acrossRow(verdict)) : null];
    return this.section('findings', 'Pre-flight checks', [counts.join(', '), checked],
      element('div', {}, element('ul', {}, ...rows), ...consent?.further ?? [],
        notes.length > 0 ? this.folded(true, counted(notes.length, 'note', 'notes'), element('ul', {}, ...items(notes))) : null),
      { control: again });
  }

  problem(row, earlier, tick) {
    const { name, sentence, subjects, results } = row;
    const text = name ? rowSentence(row) : sentence;
    const isRepeated = this.remedyText(row) !== '' && earlier.some(each => this.remedyText(each) === this.remedyText(row));
    const summary = `${abridged(text)} Show all ${text.length} characters`;
    return checkRow(row,
      element('span', { class: 'plan-name' }, name ?? this.nodeNames(subjects)),
      element('div', { class: 'plan-wide' },
        this.folded(text.length > MAX_FINDING_LENGTH, summary, text), isRepeated ? ' Same remedy.' : null,
        this.objects(row), isRepeated ? null : this.remedy(row), tick),
      results.length > 0 ? this.more('Output', results.flatMap(output)) : null);
  }

  // Consent covers the objects, so they are shown, unless the sentence names them all.
  objects({ objects = [], objectsCut, sentence, severity }) {
    const addsNothing = ({ name, detail }) => sentence.includes(name) || (severity === 'blocks' && !detail);
    if (objects.every(addsNothing) && !objectsCut) {
      return null;
    }
    const all = objects.map(({ name, detail }) => (detail ? `${name}: ${detail}` : name));
    const list = element('p', { class: 'plan-small', text: all.join('; ') + (objectsCut ? '; and more' : '') });
    return this.folded(all.length > MAX_NAMED_OBJECTS, `Show all ${all.length}`, list);
  }

  remedyLabel({ name, subject }) {
    return this.live.plan?.remedies.find(each => each.check === name && each.subject === subject)?.button.label;
  }

  remedyText(row) {
    return this.remedyLabel(row) ?? row.advice ?? '';
  }

  remedy(row) {
    const label = this.remedyLabel(row);
    const advice = row.advice ?? '';
    const lead = label && !advice.startsWith(label) ? `Remedy: ${label}.` : 'Remedy:';
    return label || advice ? element('p', {}, element('strong', { text: lead }), ` ${advice}`) : null;
  }

  passed(rows) {
    const lines = rows.flatMap(row => [
      element('p', {}, element('strong', { text: `${row.name}:` }), ` ${rowSentence(row)}`),
      element('pre', { text: [...new Set(row.results.map(result => result.command))].join('\n') })]);
    return checkRow({ status: 'ok' },
      acrossRow([...new Set(rows.map(row => row.name))].join(', ')),
      this.more(`Show ${rows.length}`, lines));
  }

  nodes() {
    const { nodes, series, cluster: { state } } = this.live;
    if (hasOrder(series)) {
      return this.section('nodes', 'Order', [paceSentences(series)], orderCells(series));
    }
    if (nodes.length === 0) {
      return null;
    }
    loadStyle('runs/answer.css');
    const isAsExpected = ({ name, presence }) => presence === 'UP' || (presence === 'DOWN' && this.live.plan?.powersOn.includes(name));
    const isFolded = nodes.every(isAsExpected) && (nodes.some(node => node.presence === 'DOWN') || !state?.problems.length);
    const summary = state && !isFolded ? [state.headline, checkedAgo(state.checkedAt, ' \u00b7 ')] : [countsByPresence(nodes)];
    return this.section('nodes', 'Nodes', summary, nodeCells(nodes, state), { isFolded });
  }

  // Read-only commands that have run by now are folded, unless an editor has changed them.
  steps() {
    const { steps, cut } = this.view;
    const isPast = step => step.drawn?.status && step.kind !== 'change' && !markOf(step);
    const past = steps.filter(isPast);
    const rows = joinedByStep(joinedByNode(steps.filter(step => !isPast(step))));
    const count = new Set(steps.filter(step => !isPast(step)).map(step => step.order).filter(Boolean)).size;
    const { series } = this.live;
    const summary = (cut?.steps ? 'shown here: ' : '')
      + (isOfSite(series) ? 'cluster by cluster' : counted(count, 'step', 'steps'));
    const list = items => element('ol', {}, ...items.map(step => this.step(step)));
    // The status checks before a shutdown have no number, and would push its steps off the screen.
    const withFoldedChecks = items => {
      const first = items.findIndex(step => step.order || step.kind !== 'check' || markOf(step));
      return first > 0
        ? [this.folded(true, `First, ${counted(first, 'status check', 'status checks')}`, list(items.slice(0, first))), list(items.slice(first))]
        : [items.length > 0 ? list(items) : null];
    };
    const lists = isOfSite(series)
      ? byCluster(rows, series).flatMap(({ heading, own }) => [element('p', { class: 'plan-cluster' }, ...heading), ...withFoldedChecks(own)])
      : withFoldedChecks(rows);
    const content = element('div', {}, ...lists, past.length === 0 ? null
      : this.folded(true, `${counted(past.length, 'read-only command', 'read-only commands')} before the approval`,
        list(past)));
    const isPerNode = hasOrder(series) && !isOfSite(series);
    return this.section('steps', isPerNode ? 'On each node' : 'Plan', [summary], content,
      { control: this.wholeUrl && steps.some(step => step.drawn || step.command) ? commandsToggle(content) : null });
  }

  step(step) {
    const { drawn } = step;
    const mark = markOf(step);
    const classes = [`plan-kind-${step.kind}`, mark && `plan-edited plan-${mark}`, drawn?.status && 'plan-past'];
    return element('li', { class: classes.filter(Boolean).join(' ') },
      element('span', { class: 'plan-order', text: step.order ? numberOf(step) : '' }),
      element('span', { class: 'plan-label', text: KINDS[step.kind] }),
      element('div', { class: 'plan-wide' }, ...(drawn ? drawnSentence(drawn) : [capitalized(step.what)]),
        step.irreversible ? element('span', { class: 'plan-tag plan-forceful', text: 'Irreversible' }) : null,
        this.needsCommand(step) ? element('code', { text: ` ${abridged(drawn.command)}` }) : null),
      element('div', { class: 'plan-where' }, this.whereOf(step),
        drawn?.pace || step.role ? small(` (${drawn?.pace ?? step.role})`) : null),
      drawn ? this.more(drawn.script ? 'Script' : 'Command', this.commandOf(drawn), Boolean(mark)) : null,
      step.parts ? this.more('Nodes', step.parts.flatMap(partOfStep)) : null,
      step.command ? this.more('Command', [element('pre', { text: step.command })]) : null);
  }

  // The headline names the node of a run that is about one, so a row names only others.
  whereOf(step) {
    const nodes = step.drawn?.nodes ?? step.nodes ?? [step.node];
    if (step.parts && nodes.length > MAX_NODES_OF_ROW) {
      return `on ${nodes.length} nodes`;
    }
    return nodes.join() === this.live.run.node && !step.role ? null : this.nodeNames(nodes);
  }

  // Two steps of one phase, such as the patch and the reboot, may differ only in their commands.
  needsCommand({ drawn, order }) {
    return Boolean(drawn) && !drawn.script && !drawn.purpose
      && this.view.steps.some(other => Math.abs(other.order - order) === 1 && other.drawn?.name === drawn.name);
  }

  commandOf({ command, script, settings, shipped }) {
    // Many scripts use the same files, so these stay folded on every page.
    const file = name => element('details', { open: name === script.name },
      element('summary', { class: 'plan-small', text: name }), element('pre', { text: this.view.scripts?.[name] ?? '' }));
    return [
      element('pre', { text: command }),
      settings.length > 0 ? element('p', { class: 'plan-small', text: settings.join('; ') }) : null,
      shipped ? element('pre', { class: 'plan-shipped', text: shipped }) : null,
      ...(script?.files ?? []).map(file),
    ];
  }

  nodeNames(nodes) {
    const names = element('span', {}, ...nodes.flatMap((name, index) =>
      [index > 0 ? ', ' : null, element('span', { class: 'plan-node', text: name })]));
    return this.folded(nodes.length > MAX_NAMED_NODES, listed(nodes, 3), names);
  }
}

// Unfolds the commands in place, so that the approver keeps the question.
function commandsToggle(steps) {
  let open = false;
  const onclick = ({ currentTarget }) => {
    open = !open;
    steps.querySelectorAll(':scope > details, .plan-more').forEach(details => { details.open = open; });
    currentTarget.textContent = `${open ? 'Hide' : 'Show'} all commands`;
  };
  return element('button', { type: 'button', class: 'plan-link', text: 'Show all commands', onclick });
}

function checkRow({ status, severity }, ...cells) {
  return element('li', { class: SEVERITY_CLASSES[severity] },
    element('span', { class: 'plan-label' }, statusSign(status), STATUS_WORDS[status]), ...cells);
}

function output({ command, subject, output: text }) {
  return [element('p', { class: 'plan-small' }, `${subject}: `, element('code', { text: command })),
    element('pre', { text: text || 'No output.' })];
}

// A stack lists a step once for each node. Those that happen together become one row.
function joinedByNode(steps) {
  const rows = new Map();
  steps.forEach((step, index) => {
    const key = step.drawn || step.order === undefined
      ? index : JSON.stringify([step.order, step.kind, step.what, step.role, step.command]);
    const row = rows.get(key) ?? { ...step, nodes: [] };
    row.nodes.push(step.node);
    rows.set(key, row);
  });
  return [...rows.values()];
}

// The rows of one step, which differ from node to node, become one row that unfolds to them.
function joinedByStep(rows) {
  const steps = [];
  for (const row of rows) {
    const last = steps.at(-1)?.at(-1);
    if (row.summary && row.summary === last?.summary && clusterOf(row) === clusterOf(last)) {
      steps.at(-1).push(row);
    } else {
      steps.push([row]);
    }
  }
  return steps.map(parts => (parts.length === 1 ? parts[0] : {
    ...parts[0], parts, what: parts[0].summary, nodes: parts.flatMap(part => part.nodes), role: null, command: null }));
}

function numberOf({ order, parts }) {
  const last = parts?.at(-1).order ?? order;
  return last === order ? `${order}.` : `${order}\u2013${last}.`;
}

// Empty unless the plan is that of a site.
const clusterOf = ({ node }) => node.slice(0, Math.max(0, node.indexOf('/')));

function partOfStep({ nodes, what, command }) {
  return [element('p', { text: `${nodes.join(', ')}: ${what}` }), command ? element('pre', { text: command }) : null];
}

// The plan of a site names a node as cluster/node. Under the heading of its cluster, the node is enough.
function byCluster(rows, { turns }) {
  const headingOf = row => clusterOf(row) || row.node;
  const short = nodes => nodes.map(name => name.slice(name.indexOf('/') + 1));
  return [...new Set(rows.map(headingOf))].map(cluster => {
    const { tier, runbook } = turns.find(turn => turn.name === cluster) ?? {};
    const others = turns.filter(turn => turn.tier === tier && turn.name !== cluster).map(turn => turn.name);
    const together = others.length > 0 ? `, together with ${listed(others, MAX_NAMED_NODES)}` : '';
    return {
      heading: [element('strong', { text: cluster }), tier ? small(` ${runbook}, tier ${tier}${together}`) : null],
      own: rows.filter(row => headingOf(row) === cluster).map(row =>
        ({ ...row, nodes: short(row.nodes), drawn: row.drawn && { ...row.drawn, nodes: short(row.drawn.nodes) } })),
    };
  });
}

function editSummary(steps) {
  return Object.keys(MARKS)
    .map(mark => [countOf(steps, step => markOf(step) === mark), mark])
    .filter(([count]) => count > 0)
    .map(([count, mark]) => `${counted(count, 'step', 'steps')} ${mark}`)
    .join(', ');
}

function drawnSentence({ name, purpose, script, when, repeats, parallel, after, status, forceful, mark }) {
  const tag = (text, className) => (text ? element('span', { class: `plan-tag ${className}`, text }) : null);
  const remarks = [['Only if', when], ['Repeats', repeats], ['In parallel', parallel], ['After', after],
    ['Not run', mark === 'removed' && 'the shipped runbook has this step here']].filter(([, text]) => text);
  return [
    element('span', { class: 'plan-name', text: name }), purpose ? quiet(`: ${purpose}`) : null,
    tag(MARKS[mark], 'plan-mark'), tag(status, ''), tag(forceful && 'Forced', 'plan-forceful'),
    script?.sentence ? small(` ${script.sentence}`) : null,
    ...remarks.map(([label, text]) => element('p', { class: 'plan-small', text: `${label}: ${text}` })),
  ];
}
