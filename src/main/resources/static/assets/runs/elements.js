// Builds DOM elements. Strings from hosts, people and diagrams always become text, never markup.

// Invisible characters are replaced by signs. Some of them reorder their neighbours and could disguise a text.
const INVISIBLE = /(?![\t\n])[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/gu;

const signatures = new WeakMap();

function visibleSign(character) {
  const code = character.codePointAt(0);
  if (code < 0x20) {
    return String.fromCodePoint(0x2400 + code);
  }
  return code === 0x7f ? '\u2421' : `[U+${code.toString(16).toUpperCase().padStart(4, '0')}]`;
}

function revealInvisible(text) {
  return String(text).replace(INVISIBLE, visibleSign);
}

export const byId = id => document.getElementById(id);

export function element(tag, properties = {}, ...children) {
  const created = document.createElement(tag);
  for (const [name, value] of Object.entries(properties)) {
    if (value === undefined || value === null || value === false) {
      continue;
    }
    if (name === 'text') {
      created.textContent = revealInvisible(value);
    } else if (name.startsWith('on')) {
      created.addEventListener(name.slice(2), value);
    } else {
      created.setAttribute(name, value === true ? '' : value);
    }
  }
  created.append(...children
    .filter(child => child !== null && child !== undefined)
    .map(child => child instanceof Node ? child : revealInvisible(child)));
  return created;
}

// Leaves an unchanged text alone, so that a selection or a screen reader is not disturbed.
export function setText(target, text) {
  const visibleText = revealInvisible(text);
  if (target.textContent !== visibleText) {
    target.textContent = visibleText;
  }
}

// Like setText, but a name such as ce-2 does not break at its hyphen.
export function setHeadline(target, text) {
  fillIfChanged(target, text, () => revealInvisible(text).split(/(\S+-\S+)/)
    .map((part, index) => (index % 2 === 1 ? element('span', { class: 'q-word', text: part }) : part)));
}

// Rebuilds the children only if `value` differs from the last time: somebody may be reading them, or have the focus there.
export function fillIfChanged(target, value, build) {
  const signature = JSON.stringify(value);
  if (signatures.get(target) !== signature) {
    signatures.set(target, signature);
    target.replaceChildren(...build());
  }
}

export function show(target, visible) {
  target.hidden = !visible;
}

// Hides the target if there is no text.
export function showText(target, text) {
  setText(target, text ?? '');
  show(target, Boolean(text));
}

// The frame takes the focus, so that a wide table can be scrolled by keyboard.
export function scrollingTable(label, headRow, body, properties = {}) {
  return element('div', { class: 'q-scroll', tabindex: '0', role: 'group', 'aria-label': label },
    element('table', properties, element('thead', {}, headRow), body));
}

// Keeps one child per item, in the order of the items. A child is reused if its key matches, else created; then
// update() is called for it. Children without an item are removed.
export function syncChildren(parent, items, keyOf, create, update = () => {}) {
  const unused = new Map([...parent.children].map(child => [child.dataset.key, child]));
  const keyCounts = new Map();
  let cursor = parent.firstElementChild;
  for (const item of items) {
    const occurrence = (keyCounts.get(keyOf(item)) ?? 0) + 1;
    keyCounts.set(keyOf(item), occurrence);
    const id = `${keyOf(item)} ${occurrence}`;
    const child = unused.get(id) ?? create(item);
    unused.delete(id);
    child.dataset.key = id;
    update(child, item);
    if (child === cursor) {
      cursor = cursor.nextElementSibling;
    } else {
      parent.insertBefore(child, cursor);
    }
  }
  unused.forEach(child => child.remove());
}

// Fills a filter with pairs of value and label, after the option "all". A repeated value is listed once.
export function setOptions(select, pairs) {
  syncChildren(select, [...new Map([['', 'all'], ...pairs])], ([value]) => value, ([value, text]) => element('option', { value, text }));
}
