// Shows the last known state of each node, and what the run will still do with it.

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

// ahead: maps a node's name to what the run will still do with it
export function showNodes(list, nodes, ahead) {
  const newItem = node => element('li', {},
    element('strong', { text: node.name }), element('span'), element('span', { class: 'q-beside' }));
  syncChildren(list, nodes, node => node.name, newItem, (item, node) => {
    const [, presence, beside] = item.children;
    item.className = `q-node-${node.at ? node.presence.toLowerCase() : 'unseen'}`;
    item.title = node.at ? `seen ${moment(node.at)}` : '';
    setText(presence, presenceOf(node));
    setText(beside, ahead[node.name] ?? '');
  });
}
