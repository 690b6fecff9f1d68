// Keeps the front page or the list of questions up to date: fetches it regularly and swaps its content without a reload.

import { showOpenQuestions } from './bar.js';
import { byId, element, setText } from './elements.js';
import { showTimes, localizeTimes, minute } from './words.js';

const POLL_MILLIS = 5000;
const TIMEOUT_MILLIS = 10000;
const main = byId('now');
const trouble = element('p', { role: 'status' });
let lastHtml = main.innerHTML;
let asOf = new Date();

async function refresh() {
  const response = await fetch(location.pathname + location.search, {
    headers: { Accept: 'text/html' }, redirect: 'manual', signal: AbortSignal.timeout(TIMEOUT_MILLIS),
  });
  if (response.type === 'opaqueredirect' || response.status === 401) {
    // The session has ended. A reload leads to the login, and from there back here.
    location.reload();
    return;
  }
  const page = new DOMParser().parseFromString(await response.text(), 'text/html');
  const next = page.getElementById('now');
  if (!response.ok || !next) {
    throw new Error(`HTTP ${response.status}`);
  }
  asOf = new Date();
  showTrouble('');
  document.title = page.title;
  showOpenQuestions(page);
  if (next.innerHTML !== lastHtml) {
    lastHtml = next.innerHTML;
    swapContent(next);
  }
}

// Keeps the focus, the unfolded sections and the choice of nodes.
function swapContent(next) {
  const focused = main.contains(document.activeElement) ? focusKey(document.activeElement) : null;
  const openIds = [...main.querySelectorAll('details[open]')].map(details => details.id);
  const unticked = [...main.querySelectorAll('[name=node]:not(:checked)')].map(box => box.value);
  main.replaceChildren(trouble, ...next.childNodes);
  openIds.forEach(id => main.querySelector(`#${CSS.escape(id)}`)?.setAttribute('open', ''));
  main.querySelectorAll('[name=node]').forEach(box => { box.checked = !unticked.includes(box.value); });
  localizeTimes(main);
  keepNamesWhole();
  notifyOfNewQuestions();
  if (focused) {
    [...main.querySelectorAll('a, button, summary')].find(control => focusKey(control) === focused)?.focus();
  }
}

// A browser would break the name of a cluster at its hyphen.
function keepNamesWhole() {
  const headline = main.querySelector('.q-headline h1');
  headline?.replaceChildren(...headline.textContent.split(/( )/)
    .map(word => (word.includes('-') ? element('span', { text: word }) : word)));
}

// Identifies a link or a button across a swap of the content.
const focusKey = control =>
  `${control.localName} ${control.getAttribute('href')} ${control.getAttribute('aria-label') ?? control.textContent}`;

// With this permission, each new question raises a notification, even while the page is hidden.
function mayNotify() {
  return 'Notification' in window && Notification.permission === 'granted';
}

const questionLinks = () => [...main.querySelectorAll('.q-asked a')];
const questionKey = link => link.href + link.textContent;
let knownQuestions = new Set(questionLinks().map(questionKey));

function notifyOfNewQuestions() {
  const open = questionLinks();
  if (mayNotify()) {
    open.filter(link => !knownQuestions.has(questionKey(link))).forEach(link => {
      const notification = new Notification('Quiesce', { body: link.textContent, tag: link.href });
      notification.onclick = () => { window.focus(); location.assign(link.href); };
    });
  }
  knownQuestions = new Set(open.map(questionKey));
}

function showTrouble(sentence) {
  setText(trouble, sentence);
  trouble.className = sentence ? 'q-warn' : '';
}

async function poll() {
  if (!document.hidden || mayNotify()) {
    await refresh().catch(() => showTrouble(`As of ${minute(asOf)}: the server does not answer. Trying again.`));
  }
  setTimeout(poll, POLL_MILLIS);
}

const notifyButton = byId('tell-me');
if (notifyButton && 'Notification' in window && Notification.permission === 'default') {
  notifyButton.hidden = false;
  notifyButton.addEventListener('click', async () => {
    notifyButton.hidden = await Notification.requestPermission() !== 'default';
  });
}

main.prepend(trouble);
keepNamesWhole();
showTimes();
setTimeout(poll, POLL_MILLIS);
