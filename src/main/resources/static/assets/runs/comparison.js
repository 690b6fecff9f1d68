// Shows the final check of a run under "Before and after". What is unchanged stays folded.

import { byId, element, fillIfChanged } from './elements.js';
import { runLink } from './series.js';
import { statusSign } from './signs.js';
import { listed, shortTime } from './words.js';

/**
 * @typedef {{kind: string, name: string, node: string, before: string, after: string, verdict: string}} Compared
 * @typedef {{sentence: string, beforeRun: ?string, checkedAt: string, rows: Compared[]}} FinalCheck
 */

const VERDICTS = {
  lost: { sign: 'warning', word: 'Worse' },
  unknown: { sign: 'unknown', word: 'Unknown' },
  intended: { sign: 'ok', word: 'Intended' },
  noted: { sign: 'note', word: 'Note' },
  same: { sign: 'ok', word: 'As before' },
};

/** @param {{run: {id: string}, finalCheck: ?FinalCheck}} live */
export function showComparison({ run, finalCheck }, source) {
  fillIfChanged(byId('comparison'), finalCheck ?? null, () => (finalCheck ? parts(finalCheck, run.id, source) : []));
}

/** @param {FinalCheck} check */
function parts({ sentence, beforeRun, checkedAt, rows }, runId, source) {
  const different = rows.filter(row => row.verdict !== 'same');
  const same = rows.filter(row => row.verdict === 'same');
  const origin = beforeRun && beforeRun !== runId ? [', against ', runLink(source, beforeRun, 'the run that this one undoes')] : [];
  return [
    element('p', {}, `${sentence} `, element('span', { class: 'q-small' }, `Checked at ${shortTime(checkedAt)}`, ...origin, '.')),
    different.length > 0 && table(different),
    same.length > 0 && element('details', {},
      element('summary', { text: `As before: ${listed([...new Set(same.map(row => `${row.kind}s`))], Infinity)}` }), table(same)),
  ].filter(Boolean);
}

/** @param {Compared[]} rows */
function table(rows) {
  const head = ['Item', 'Before', 'After', 'Result'].map(text => element('th', { scope: 'col', text }));
  return element('div', { class: 'q-panel' }, element('table', { class: 'q-effects' },
    element('thead', {}, element('tr', {}, ...head)), element('tbody', {}, ...rows.map(tableRow))));
}

/** @param {Compared} row */
function tableRow({ kind, name, node, before, after, verdict }) {
  const { sign, word } = VERDICTS[verdict];
  const detail = [name && kind, node && node !== name && `on ${node}`].filter(Boolean).join(' ');
  return element('tr', {},
    element('th', { scope: 'row' }, `${name || `${kind}s`} `, element('span', { class: 'q-small', text: detail })),
    element('td', { 'data-label': 'Before', text: before }),
    element('td', { 'data-label': 'After', text: after }),
    element('td', {}, statusSign(sign), word));
}
