/* SPDX-License-Identifier: Apache-2.0 */
/* The page's requests by HTTP: those that this script refuses, and refusals that Zeppelin's code would ignore. */

/** @param {XMLHttpRequest} request */
function reasonOfRefusal(request) {
  try {
    return JSON.parse(request.response).message || `status ${request.status}`;
  } catch {
    return request.status ? `status ${request.status}` : 'no server has answered';
  }
}

/**
 * @param {XMLHttpRequest} requests the prototype of the page's requests
 * @param {RegExp} path
 * @param {(request: XMLHttpRequest) => void} ended called for each PUT and POST to this path
 */
function afterWrites(requests, path, ended) {
  requests.open = new Proxy(requests.open, {
    apply(target, request, parameters) {
      const [method, url] = parameters;
      if (/^(PUT|POST)$/i.test(method) && path.test(url)) {
        request.addEventListener('loadend', () => ended(request), {once: true});
      }
      return Reflect.apply(target, request, parameters);
    },
  });
}

/**
 * The new interface would show the typed values of a refused interpreter setting as saved.
 * @param {XMLHttpRequest} requests the prototype of the page's requests
 * @param {(sentence: string) => void} tell
 */
export function tellRefusedSettings(requests, tell) {
  afterWrites(requests, /api\/interpreter\/setting(\/[^/]+)?$/, (request) => {
    if (request.status !== 200) {
      tell(`Saving the interpreter setting has failed. Reload the page to see its values. Cause: ${reasonOfRefusal(request)}`);
    }
  });
}

/** The elements in which the new and the classic interface report each failed login as a wrong password. */
export const WRONG_PASSWORD = '.ant-message-notice:has(.ant-message-warning), #loginModal .alert-danger';

/**
 * Names the causes other than a wrong password. The server reports a lock-out only after the right password.
 * @param {XMLHttpRequest} requests the prototype of the page's requests
 * @param {(sentence: string) => void} tell called after each login; the sentence is empty if Zeppelin's is true
 */
export function tellRefusedLogins(requests, tell) {
  afterWrites(requests, /api\/login$/, (request) => {
    const {status, response} = request;
    if (status === 403 && String(response).includes(' is locked out')) {
      tell('You are locked out. An administrator can lift the lock-out.');
    } else {
      tell([200, 401, 403].includes(status) ? '' : `The login has failed. Try again later. Cause: ${reasonOfRefusal(request)}`);
    }
  });
}

/**
 * A request to Zeppelin's server that is not admitted fails in the browser, as without a network.
 * @param {Window & typeof globalThis} page
 * @param {(method: string, path: string) => boolean} admits
 */
export function guardCalls(page, admits) {
  const guarded = (/** @type {string} */ method, /** @type {any} */ target) => {
    const url = Object.assign(page.document.createElement('a'), {href: target?.url ?? target});
    return url.host !== page.location.host || admits(method, url.pathname) ? target : 'about:invalid';
  };
  const requests = page.XMLHttpRequest.prototype;
  requests.open = new Proxy(requests.open, {
    apply: (open, request, [method, url, ...rest]) => Reflect.apply(open, request, [method, guarded(method, url), ...rest]),
  });
  page.fetch = new Proxy(page.fetch, {
    apply: (call, _, [target, options]) => call.call(page, guarded(options?.method ?? target?.method ?? 'GET', target), options),
  });
}
