// A shared link may end with a step or a section. The server never sees that part, but a browser carries it from the
// form's address through the redirect.

const form = document.querySelector('form');
if (form) {
  form.action += location.hash;
}
