// Keeps a page up to date. Without this script, pages work, but have to be loaded again.

const main = document.querySelector('main[data-live]');
const pause = document.querySelector('#pause');
const stale = document.querySelector('#stale');
const held = document.querySelector('#held');
const RECONNECT_MILLIS = 5000;

// Changes an element into another one, and leaves alone what is equal: focus, selection and scroll position stay.
function update(element, next) {
  if (element.isEqualNode(next) || element === document.activeElement) return;
  if (element.nodeType !== Node.ELEMENT_NODE) {
    element.data = next.data;
    return;
  }
  for (const { name } of [...element.attributes]) {
    // Whether details are open is up to the viewer.
    if (!next.hasAttribute(name) && name !== 'open') element.removeAttribute(name);
  }
  for (const { name, value } of next.attributes) {
    if (element.getAttribute(name) !== value && name !== 'open') element.setAttribute(name, value);
  }
  updateContent(element, next);
}

// An element with another key is replaced, so that an open form never turns into another one.
const keyOf = node => node.dataset?.key;

function updateContent(element, next) {
  const newNodes = [...next.childNodes];
  newNodes.forEach((node, i) => {
    const old = element.childNodes[i];
    if (!old) element.append(node);
    else if (old.nodeName === node.nodeName && keyOf(old) === keyOf(node)) update(old, node);
    else old.replaceWith(node);
  });
  while (element.childNodes.length > newNodes.length) element.lastChild.remove();
}

let withheld = null; // the latest update that could not be shown

// A row must not move while it is selected, nor away from a pointer that is about to press its button or box.
const hasSelection = () => main.querySelector('.pick input:checked') !== null;
const isAiming = () => main.querySelector('td:hover :is(button, input[type=checkbox])') !== null;

function show(html) {
  withheld = hasSelection() || isAiming() ? html : null;
  held.hidden = withheld === null || !hasSelection();
  if (withheld !== null) return;
  const next = new DOMParser().parseFromString(`<main>${html}</main>`, 'text/html').querySelector('main');
  const isAtEnd = isScrolledToEnd();
  updateContent(main, next);
  if (isAtEnd) scrollToEnd();
  if (main.querySelector('[data-final]')) {
    follow(false);
    pause.hidden = true;
  }
}

const log = () => document.querySelector('.log.follow');
const isScrolledToEnd = () => log() && log().scrollHeight - log().scrollTop - log().clientHeight < 30;
const scrollToEnd = () => log()?.scrollTo(0, log().scrollHeight);

let events = null;

function follow(isFollowing) {
  events?.close();
  events = isFollowing ? new EventSource(location.href) : null;
  if (!events) return;
  const source = events;
  let hasUpdate = false; // in this connection; inside an application, each ends after one update
  source.onmessage = event => {
    hasUpdate = true;
    stale.hidden = true;
    show(event.data);
  };
  source.onerror = () => {
    stale.hidden = hasUpdate;
    hasUpdate = false;
    // The browser gives up after an error status, as from a proxy during a deployment.
    if (source.readyState === EventSource.CLOSED) setTimeout(() => events === source && follow(true), RECONNECT_MILLIS);
  };
}

if (main) {
  scrollToEnd();
  follow(true);
  for (const type of ['change', 'pointerover']) addEventListener(type, () => withheld !== null && events && show(withheld));
  pause.hidden = false;
  pause.addEventListener('click', () => {
    const isPaused = pause.textContent === 'Pause updates';
    pause.textContent = isPaused ? 'Continue updates' : 'Pause updates';
    follow(!isPaused);
  });
  document.addEventListener('visibilitychange', () => {
    if (pause.textContent === 'Pause updates') follow(!document.hidden);
  });
}

const scope = document.querySelector('#scope');
if (scope) {
  scope.querySelector('button').hidden = true;
  scope.addEventListener('change', () => scope.submit());
}

document.addEventListener('change', ({ target }) => {
  if (target.matches('[data-select-all]')) target.form.querySelectorAll('td.pick input').forEach(box => { box.checked = target.checked; });
});

// Spring Security without sessions replaces its CSRF token with each request, also with those for this script and for updates.
async function submitWithCurrentTokens(form, submitter) {
  if (form.dataset.pending) return;
  form.dataset.pending = 'true';
  follow(false);
  const response = await fetch(new URL('../api', import.meta.url), { redirect: 'manual' }).catch(() => null);
  // The login has expired. The page leads to a new one, whereas the form would only be refused.
  if (response?.type === 'opaqueredirect' || response?.status === 401) return location.reload();
  const { fields = {} } = await response?.json().catch(() => null) ?? {};
  for (const input of form.querySelectorAll('input[type=hidden]')) input.value = fields[input.name] ?? input.value;
  form.dataset.ready = 'true';
  form.requestSubmit(submitter);
  delete form.dataset.ready;
  delete form.dataset.pending;
}

document.addEventListener('submit', event => {
  const { target: form, submitter } = event;
  if (form.dataset.ready) return;
  const question = submitter?.dataset.confirm;
  if (question && !confirm(question)) {
    event.preventDefault();
  } else if ('embedded' in document.body.dataset && form.getAttribute('method') === 'post') {
    event.preventDefault();
    submitWithCurrentTokens(form, submitter);
  }
});

const pages = { o: '/overview', j: '/jobs', q: '/queues', a: '/actors', w: '/workflows', c: '/components', s: '/state', p: '/topics', t: '/traces', l: '/logs' };
let isGoing = false; // after g, the next letter names the page

document.addEventListener('keydown', event => {
  if (event.ctrlKey || event.metaKey || event.altKey || event.target.matches('input, textarea, select')) return;
  if (event.key === '/') {
    event.preventDefault();
    document.querySelector('input[type=search]')?.focus();
  } else if (isGoing && pages[event.key]) {
    location.href = new URL(`..${pages[event.key]}`, import.meta.url);
  }
  isGoing = event.key === 'g';
});
