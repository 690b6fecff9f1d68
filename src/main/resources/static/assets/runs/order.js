// What the plan of a series says beyond other plans: the order of its nodes, and its pace.

import { element } from './elements.js';
import { capitalized, counted, listed, roughly, shortTime } from './words.js';

const MAX_NAMED_CLUSTERS = 8;

const turnsOf = series => series.turns.filter(turn => turn.state !== 'NOT_NEEDED');
const pausesAfterFirst = series => series.options.pauseAfterFirst && turnsOf(series).length > 1;
const nodeCount = series => turnsOf(series).flatMap(turn => turn.nodes).length;

export const isOfSite = series => Boolean(series?.turns.some(turn => turn.tier > 0));

export const hasOrder = series => Boolean(series) && turnsOf(series).length > 0;

export function scopeSentence(series) {
  const pace = nodeCount(series) === turnsOf(series).length ? 'one at a time' : 'one batch at a time';
  return `${counted(nodeCount(series), 'node', 'nodes')}, ${pace}, ${series.options.patch ? 'patched first' : 'without patching'}.`;
}

export function paceSentences(series) {
  if (isOfSite(series)) {
    return 'The clusters of a tier run together. A failure stops the run before the next tier.';
  }
  const { pauseBetweenMillis, notAfter } = series.options;
  return ['Stops at the first failure.', pauseBetweenMillis > 0 && `Waits ${roughly(pauseBetweenMillis)} between nodes.`,
    notAfter && `No node starts after ${shortTime(notAfter)}.`].filter(Boolean).join(' ');
}

export function approvalSentence(series) {
  if (isOfSite(series)) {
    return `Covers ${listed(series.turns.map(turn => turn.name), MAX_NAMED_CLUSTERS)}.`;
  }
  return `Covers ${counted(nodeCount(series), 'node', 'nodes')}, and begins with ${turnsOf(series)[0].name}.`
    + (pausesAfterFirst(series) ? ' The series then pauses until someone resumes it.' : '');
}

function headingOf(title, isCanary, index) {
  return capitalized([isCanary && 'canary', title].filter(Boolean).join(', ') || (index === 0 ? 'first' : 'then'));
}

// Neighbours of one rack, and the nodes of one batch, share a cell.
export function orderCells(series) {
  const cells = [];
  turnsOf(series).forEach((turn, index) => {
    const isCanary = index === 0 && pausesAfterFirst(series);
    const isBatch = turn.nodes[0].node !== turn.name;
    const title = isBatch ? `${turn.name}, together`
      : (turn.tier > 0 && `tier ${turn.tier}`) || (turn.rack && `rack ${turn.rack}`);
    if (cells.at(-1)?.title !== title || cells.at(-1).isCanary) {
      cells.push({ title, isCanary, chips: [] });
    }
    const remark = turn.remark ? element('span', { class: 'plan-small', text: ` ${turn.remark}` }) : null;
    cells.at(-1).chips.push(...turn.nodes.map(({ node }) => element('span', { class: 'plan-chip' }, node, isBatch ? null : remark)),
      isBatch ? remark : null);
  });
  return element('ol', { class: 'plan-turns' }, ...cells.map(({ title, isCanary, chips }, index) => element('li', {},
    cells.length > 1 || title ? element('strong', { text: `${index + 1}. ${headingOf(title, isCanary, index)}` }) : null,
    element('div', {}, ...chips, isCanary ? 'then a pause' : null))));
}
