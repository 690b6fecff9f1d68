// Joins one of Camunda's applications to our pages: it gets the bar, and our login page instead of its own.
// Each application's config.js imports this, so the zone is known before a plugin formats a time.

import { fetchBar, showBar } from './bar.js';
import { urlOf } from './source.js';
import { loadStyle } from './vendored.js';

// Camunda routes to its own login, and so changes the fragment, before it shows the form.
const opened = location.hash;

const isLoggedIn = bar => bar.querySelector('.q-who') !== null;

function loginPage() {
  const to = `/${location.href.slice(urlOf('').length).split('#')[0]}${opened}`;
  return urlOf(`login?${new URLSearchParams({ to })}`);
}

const logIn = () => location.replace(loginPage());

// Camunda shows its form when the session ends, and when the bar cannot be loaded.
// The form knows no single sign-on, so it gets a link to our page for whoever stays there.
function leaveCamundasForm() {
  let form = null;
  new MutationObserver(async () => {
    const shown = document.forms.signinForm;
    if (shown && shown !== form) {
      form = shown;
      const link = Object.assign(document.createElement('a'), {
        href: loginPage(), target: '_self', className: 'btn btn-link btn-block', textContent: 'Go to the login page of Quiesce'
      });
      form.append(link);
      if (!isLoggedIn(await fetchBar())) {
        logIn();
      }
    }
  }).observe(document.body, { childList: true, subtree: true });
}

// RequireJS gives up on a plugin after 7 s, and the page then stays blank. The first request can take longer.
window.require.config({ waitSeconds: 0 });

leaveCamundasForm();

try {
  const bar = await fetchBar();
  if (isLoggedIn(bar)) {
    loadStyle('runs/camunda.css');
    await showBar(bar);
  } else {
    logIn();
  }
} catch (error) {
  // The application still works, with its own header and login.
  console.error(error);
}
