// Keeps the page of a run up to date. The same script shows the record of a run, which needs no server.

import { showAnswer } from './answer.js';
import { CommandList, progressOf, tickCommands } from './commands.js';
import { showComparison } from './comparison.js';
import { RunDiagram } from './diagram.js';
import { byId, element, fillIfChanged, syncChildren, setOptions, setText, show, showText } from './elements.js';
import { lazyDetails } from './folded.js';
import { namesByPresence } from './nodes.js';
import { planFacts, planFingerprint, planLists, planNotices } from './plan.js';
import { runLink, runningChanges, SeriesPanel } from './series.js';
import { renderValue } from './shown.js';
import { PORTION, RecordSource, RunSource } from './source.js';
import { start } from './starting.js';
import { StepView } from './step.js';
import { Steps } from './steps.js';
import { Times } from './times.js';
import { addressed, hashOf, showView } from './views.js';
import { counted, duration, moment, shortTime, showAges, showTimes } from './words.js';

const TYPING_PAUSE_MILLIS = 300;
const STATE_POLL_MILLIS = 15000;

// The decisions that are made on this page, and not at a task.
const ON_THIS_PAGE = 'the page of the run';
const SELF_EVIDENT = { Task_ApprovePlan: ' for the plan', Task_ConfirmForce: ' as the second person' };
const ACTIONS = {
  abort: 'aborted the run', pause: 'asked for a pause', resume: 'withdrew the request for a pause', skip: 'skipped a node',
  requeue: 'requeued a node', stop: 'chose to end the series after a failed patch', continue: 'chose to go on after a failed patch',
};

const title = document.title;
const page = document.getElementById('run');
const source = byId('record')
  ? new RecordSource(JSON.parse(byId('record').textContent))
  : new RunSource(page.dataset.run);
const diagram = new RunDiagram(byId('diagram'), source, { onSelect: step => location.assign(hashOf({ step })) });
const commands = new CommandList(byId('commands'), source);
const steps = new Steps(byId('steps'), source);
const series = new SeriesPanel(byId('series'), source);
const times = new Times(byId('times'), source);
const search = byId('command-search');

// Why a run that is over still holds its cluster.
const KEPT_REASONS = {
  cleaning: 'Quiesce is cleaning up after this run. The cluster stays locked until that is done.',
  stuck: 'The clean-up has failed. The cluster stays locked until it succeeds, or an administrator unlocks it.',
  unknown: 'A command of this run may still take effect. The cluster stays locked until an administrator unlocks it.',
};

let latest = null;
let lastFilter = null;
let gridAtLastSearch = null;
let stopFollowing = null;
let planView = null;
let plannedAt = null;
let stepView = null;

async function showRun(live) {
  const before = latest;
  latest = live;
  show(byId('trouble'), false);
  showAnswer(live, { planFacts: live.run.state === 'planned' && live.plan ? await planOnlyFacts(live) : null });
  document.title = live.tasks.length > 0 || live.series?.current?.asks ? `(?) ${title}` : title;
  page.classList.toggle('q-of-series', Boolean(live.series?.begun));
  showComparison(live, source);
  series.update(live);
  setText(byId('ended-label'), live.run.ended ? 'Ended' : 'Elapsed');
  showDuration();
  if (source.isRecord) {
    showTasks(live.tasks);
  } else {
    showAbort(live);
    showHindrances(live);
  }
  showDecisions(live);
  showReports(live.reports);
  showNotes(live);
  showCommandFilters(live);
  await (before ? showTab() : openAddress());
}

// A series lists the commands of its children too, and is filtered by their turns.
function showCommandFilters({ grid, commandCount, series: ofSeries }) {
  const { node, step, turn } = search.elements;
  setOptions(node, grid.map(tally => [tally.node, tally.node]).sort());
  setOptions(step, grid.map(tally => [tally.step, tally.stepName]));
  setOptions(turn, (ofSeries?.turns ?? []).map(({ name }) => [name, name]));
  for (const select of [node, step, turn]) {
    select.disabled = (select === turn) !== Boolean(ofSeries);
    show(select.parentElement, !select.disabled);
  }
  setText(byId('command-total'), `(${commandCount + (ofSeries?.commandCount ?? 0)})`);
}

// A tab that needs requests is filled only while it is open. A record fills all, so that it can be printed.
async function showTab() {
  const fillers = {
    steps: showStep, plan: showPlan, commands: showCommands, diagram: live => diagram.update(live), timeline: live => times.update(live),
  };
  const current = showView(latest);
  await Promise.all((source.isRecord ? Object.keys(fillers) : [current]).map(name => fillers[name]?.(latest)));
}

// An address may carry a filter for the commands.
async function openAddress() {
  const { view, node = '', step = '', changed } = addressed();
  if (view === 'commands' && (node || step || changed)) {
    search.reset();
    search.elements.node.value = node;
    search.elements.step.value = step;
    search.elements.changed.checked = Boolean(changed);
    gridAtLastSearch = null;
  }
  await showTab();
  if (view === 'diagram') {
    byId('views').scrollIntoView();
  } else if (step && !view) {
    stepView?.heading.scrollIntoView({ block: 'nearest' });
  }
}

async function showStep(live) {
  const step = await steps.update(live, addressed().step);
  if (step && stepView?.id !== step.id) {
    stepView?.destroy();
    stepView = new StepView(byId('step'), step.id, source, showTrouble);
  }
  await stepView?.update(step, live);
}

function follow() {
  stopFollowing?.();
  stopFollowing = source.follow(showRun, showTrouble);
}

async function planOnlyFacts(live) {
  await showPlan(live);
  return planView && [...planFacts(planView, live), element('p', {}, element('strong', { text: 'Plan only: nothing was changed.' }))];
}

// Any step may have renewed the plan, so it is loaded again when the run has moved on.
async function showPlan(live) {
  if (!live.hasPlan || plannedAt === live.spans.length) {
    return;
  }
  planView = await source.plan();
  plannedAt = live.spans.length;
  const again = live.run.ended && live.plan?.again && page.dataset.mayStart
    ? element('button', { type: 'button', class: 'plan-link', text: 'Check again', onclick: () => start(live.plan.again) })
    : null;
  const wholeUrl = source.isRecord ? null : source.address('plan');
  fillIfChanged(byId('plan'), planView, () => (planView ? [
    ...(live.plan ? [] : planNotices(planView)), planLists(planView, live, { wholeUrl, again }), planFingerprint(planView)] : []));
}

// While the reader searches, the page repeats the search only if the grid or a running change has changed.
async function showCommands(live) {
  const gridNow = JSON.stringify([live.grid, live.series?.commandCount, live.run.ended, runningChanges(live).map(progressOf)]);
  if (!isSearch()) {
    await commands.take(live);
    showCommandCount();
  } else if (gridNow !== gridAtLastSearch) {
    await runSearch();
    gridAtLastSearch = gridNow;
  }
}

function showAbort({ run, nodes, noAbort, series: ofSeries }) {
  showText(byId('no-abort'), noAbort);
  if (byId('abort')) {
    show(byId('abort'), !run.ended && !noAbort);
    setText(byId('abort-nodes'), `Last known state of the nodes. ${namesByPresence(nodes)}`);
    show(byId('abort-nodes'), nodes.length > 0 && !ofSeries);
    if (run.ended) {
      byId('abort-dialog').close();
    }
  }
}

function showHindrances({ hindrance, kept, instances }) {
  showText(byId('hindrance'), hindrance);
  const stuck = kept === 'stuck' || instances.some(instance => instance.incidents.length > 0);
  show(byId('stuck'), stuck);
  if (!stuck) {
    setText(byId('retry-answer'), '');
  }
  show(byId('kept'), kept !== null);
  setText(byId('kept-why'), KEPT_REASONS[kept] ?? '');
  if (byId('give-back')) {
    show(byId('give-back'), kept === 'stuck' || kept === 'unknown');
  }
}

function showDuration() {
  const { run } = latest;
  setText(byId('ended'), run.ended
    ? `${moment(run.ended)}, after ${duration(new Date(run.ended) - new Date(run.started))}`
    : duration(Math.max(0, source.now() - new Date(run.started))));
}

// Only a record lists the waiting tasks. The live page shows the questions instead.
function showTasks(tasks) {
  show(byId('waiting'), tasks.length > 0);
  byId('tasks').replaceChildren(...tasks.map(task => element('li', {},
    element('strong', { text: task.name }),
    element('span', { class: 'q-quiet', text: ` ${addressee(task)}, since ${moment(task.since)}` }))));
}

function addressee({ assignee, groups }) {
  if (assignee) {
    return `claimed by ${assignee}`;
  }
  return groups.length > 0 ? `for ${groups.join(' or ')}` : '';
}

// A series also lists the decisions in the runs of its nodes.
function showDecisions({ decisions: own, decisionCount, series: ofSeries }) {
  const ofChildren = (ofSeries?.decisions ?? [])
    .map(({ run, decision }) => ({ ...decision, child: ofSeries.children.find(each => each.run === run) }))
    .filter(({ child }) => child);
  const decisions = [...own, ...ofChildren].sort((one, other) => other.no - one.no);
  const action = ({ task, choice }) => task === ON_THIS_PAGE && ACTIONS[choice];
  setText(byId('decision-total'), `(${decisionCount + ofChildren.length})`);
  showText(byId('decision-count'), decisions.length === 0 ? 'No decisions.' : truncationNote(own, decisionCount));
  const answered = ({ label, task, taskName }) =>
    ['chose ', element('strong', { text: label }), (label !== 'Withdraw' && SELF_EVIDENT[task]) || ` at the question \u201c${taskName}\u201d`];
  syncChildren(byId('decisions'), decisions, decision => decision.no, decision => element('li', {},
    element('time', { class: 'q-small', datetime: decision.at, title: moment(decision.at), text: shortTime(decision.at) }),
    element('strong', { text: decision.person }),
    element('p', {},
      ...(action(decision) ? [action(decision)] : answered(decision)),
      ...(decision.child ? [' on ', runLink(source, decision.child.run, decision.child.turn)] : []),
      decision.comment ? `: \u201c${decision.comment}\u201d` : '.'),
    action(decision) || decision.child ? null : lazyDetails('Details shown', source,
      async () => renderValue(await source.shownValues(decision.no)), { atOnce: true })));
}

function showReports(list) {
  syncChildren(byId('reports'), list, report => report.number, report => element('li', {},
    element('p', {},
      element('strong', { text: `Bug report ${report.number}` }), ', ',
      element('time', { datetime: report.at, text: moment(report.at) })),
    element('p', { text: report.title }),
    element('dl', { class: 'q-files' },
      ...reportFileEntries(report.number, false), ...reportFileEntries(report.number, true))));
}

function reportFileEntries(number, masked) {
  const form = masked ? 'Names and addresses masked' : 'Unmasked';
  const link = (ending, text) => element('a', {
    href: source.address('reports', `${number}.${ending}`) + (masked ? '?masked=true' : ''), download: true, text,
    'aria-label': `${text}, ${form.toLowerCase()}`,
  });
  const fileLine = ({ name, bytes, sha256 }) =>
    element('span', {}, `${name}, ${bytes} bytes, SHA-256 `, element('code', { text: sha256 }));
  return [
    element('dt', { text: form }),
    element('dd', {}, ...(source.isRecord
      ? source.reportFiles(number, masked).map(fileLine)
      : [link('zip', 'Report and logs (zip)'), link('md', 'Report alone (Markdown)')])),
  ];
}

function truncationNote(newest, count) {
  return count > newest.length ? `the last ${newest.length} of ${count}; the record has all` : '';
}

function showNotes({ notes, noteCount }) {
  setText(byId('note-count'), truncationNote(notes, noteCount) || counted(noteCount, 'note', 'notes'));
  syncChildren(byId('notes'), notes, note => note.at + note.text, note => element('li', {},
    element('time', { class: 'q-quiet', datetime: note.at, text: moment(note.at) }),
    element('p', { text: note.text })));
}

// Even an empty turn is sent, because it asks for the commands of the children.
function searchFilter() {
  return Object.fromEntries([...new FormData(search)].filter(([name, value]) => name === 'turn' || value.trim() !== ''));
}

function isSearch() {
  return Object.keys(searchFilter()).length > 0;
}

// Shows the newest matches. When a search is repeated, older matches that the reader has loaded are kept.
async function runSearch() {
  if (!isSearch()) {
    lastFilter = null;
    commands.replace([]);
    await showCommands(latest);
    return;
  }
  const requested = JSON.stringify(searchFilter());
  const answer = await source.commands(searchFilter());
  if (requested !== JSON.stringify(searchFilter())) {
    return; // The reader has changed the search meanwhile.
  }
  const hasLoadedOlder = commands.known.size > PORTION;
  if (requested === lastFilter && hasLoadedOlder) {
    commands.count = answer.count;
    commands.update(answer.commands);
  } else {
    commands.replace(answer.commands, answer.count);
  }
  lastFilter = requested;
  showCommandCount();
}

function showCommandCount() {
  const loaded = commands.known.size;
  setText(byId('command-count'), commands.count > loaded ? `${loaded} of ${commands.count}` : String(loaded));
  show(byId('older'), commands.count > loaded);
  setText(commands.empty, Object.values(searchFilter()).some(Boolean) ? 'No command matches.' : 'No command has been sent yet.');
}

let typingTimer = null;
search.addEventListener('input', () => {
  clearTimeout(typingTimer);
  typingTimer = setTimeout(() => runSearch().catch(showTrouble), TYPING_PAUSE_MILLIS);
});
search.addEventListener('submit', event => event.preventDefault());
addEventListener('hashchange', () => latest && openAddress().catch(showTrouble));
byId('older').addEventListener('click', () => commands.loadOlder(searchFilter()).then(showCommandCount, showTrouble));

function showTrouble(error) {
  showText(byId('trouble'), error.status === 401
    ? 'You are logged out. Load this page again to log in.'
    : `This page may be out of date: ${error.message}. Trying again.`);
}

// Wires a dialog that asks for a reason before it acts, and the button of the same name if there is one.
function wireReasonDialog(action, onDone = () => {}) {
  const dialog = byId(`${action}-dialog`);
  const refused = byId(`${action}-refused`);
  byId(action)?.addEventListener('click', () => dialog.showModal());
  byId(`${action}-cancel`).addEventListener('click', () => dialog.close());
  byId(`${action}-form`).addEventListener('submit', async event => {
    event.preventDefault();
    show(refused, false);
    try {
      await source.post([action], { ...Object.fromEntries(new FormData(event.target)), reason: byId(`${action}-reason`).value });
      dialog.close();
      onDone();
    } catch (error) {
      showText(refused, error.message);
    }
  });
}

if (byId('abort')) {
  wireReasonDialog('abort');
}
if (byId('skip-dialog')) {
  wireReasonDialog('skip', () => byId('skip-form').reset());
}
if (byId('give-back')) {
  wireReasonDialog('give-back', () => show(byId('kept'), false));
}
byId('retry')?.addEventListener('click', async () => {
  byId('retry').disabled = true;
  setText(byId('retry-answer'), await source.post(['retry']).catch(error => error.message));
  byId('retry').disabled = false;
});

// Unfolds everything for printing.
let foldedBeforePrint = [];
addEventListener('beforeprint', () => {
  foldedBeforePrint = [...page.querySelectorAll('details:not([open])')];
  foldedBeforePrint.forEach(details => { details.open = true; });
});
addEventListener('afterprint', () => foldedBeforePrint.forEach(details => { details.open = false; }));

setInterval(() => {
  if (latest && !latest.run.ended && !source.isRecord && !document.hidden) {
    showDuration();
    tickCommands(page);
    series.tick();
    times.update(latest);
    steps.update(latest, addressed().step);
  }
  showAges(page);
}, 1000);

// The stream of a run ends with the run, but the state of its cluster goes on changing.
setInterval(() => {
  if (latest?.run.ended && !source.isRecord && !document.hidden) {
    follow();
  }
}, STATE_POLL_MILLIS);

showTimes();
follow();
