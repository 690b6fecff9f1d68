// Shows the last known state of each node, with what runs on it or what the run will still do with it.

import { element, syncChildren, setText } from './elements.js';
import { capitalized, moment } from './words.js';

const PRESENCES = ['on', 'off', 'unknown', 'not seen yet'];

const presenceOf = node => ({ UP: 'on', DOWN: 'off' }[node.presence] ?? (node.at ? 'unknown' : 'not seen yet'));

function groups(nodes) {
  const namesOf = presence => nodes.filter(node => presenceOf(node) === presence).map(node => node.name);
  return PRESENCES.map(presence => ({ presence, names: namesOf(presence) })).filter(({ names }) => names.length > 0);
}

// Such as "5 on, 1 off, 1 unknown".
export function countsByPresence(nodes) {
  return groups(nodes).map(({ presence, names }) => `${names.length} ${presence}`).join(', ');
}

// Such as "On: ovs-m1, ovs-m2. Off: ovs-e1."
export function namesByPresence(nodes) {
  return groups(nodes).map(({ presence, names }) => `${capitalized(presence)}: ${names.join(', ')}.`).join(' ');
}

// Two checks may say the same about a node. Only what the worst one says keeps its colour.
function distinctLines(worstFirst, presence) {
  const parts = worstFirst.flatMap(({ status, text }) =>
    text.split('; ').map(part => ({ status: status === worstFirst[0].status ? status : 'OK', text: part })));
  // The node was switched on after the check, so nothing that the check says about it holds.
  if (presence === 'on' && parts.some(({ text }) => text === 'off')) {
    return [];
  }
  return parts.filter(({ text }, index) => text !== presence && parts.findIndex(part => part.text === text) === index);
}

// ahead: maps a node's name to what the run will still do with it
// state: the state of the cluster, whose checks describe single nodes; may be null
export function showNodes(list, nodes, state, ahead = {}) {
  const newItem = node => element('li', {},
    element('strong', { text: node.name }), element('span'), element('span', { class: 'q-beside' }));
  syncChildren(list, nodes, node => node.name, newItem, (item, node) => {
    const [, presence, beside] = item.children;
    const lines = distinctLines(state?.nodes[node.name] ?? [], presenceOf(node));
    item.className = `q-node-${node.at ? node.presence.toLowerCase() : 'unseen'}`;
    item.title = node.at ? `seen ${moment(node.at)}` : '';
    setText(presence, presenceOf(node));
    // What is down on a node that is off needs no colour.
    const tone = line => (node.presence === 'DOWN' ? 'ok' : line.status?.toLowerCase() ?? 'ok');
    syncChildren(beside, ahead[node.name] ? [{ text: ahead[node.name] }] : lines, line => `${tone(line)} ${line.text}`,
      line => element('span', { class: `q-line-${tone(line)}`, text: line.text }));
  });
}

export function nodeCells(nodes, state) {
  const list = element('ul', { class: 'q-nodes q-cells' });
  showNodes(list, nodes, state);
  return list;
}
