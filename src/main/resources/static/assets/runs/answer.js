// Fills the top of the run page: the state of the run, what to do, and the last known state of each node.

import { byId, setText, show } from './elements.js';
import { countsByPresence, showNodes } from './nodes.js';

const title = document.title;

export function showAnswer({ answer, nodes, ahead }) {
  setText(byId('word'), answer.word);
  setText(byId('state'), answer.sentence);
  setText(byId('todo'), answer.todo);
  byId('answer').className = `q-answer q-tone-${answer.tone}`;
  document.title = answer.tone === 'waits' ? `(?) ${title}` : title;
  const next = byId('next');
  if (next) {
    show(next, answer.next !== null);
    setText(next.children[0], answer.next?.name ?? '');
    setText(next.children[1], answer.next?.purpose ?? '');
  }
  show(byId('nodes-section'), nodes.length > 0);
  setText(byId('node-count'), countsByPresence(nodes));
  showNodes(byId('nodes'), nodes, ahead);
}
