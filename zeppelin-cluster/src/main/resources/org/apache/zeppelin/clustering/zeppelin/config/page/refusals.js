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
 * The new interface would show the typed values of a refused interpreter setting as saved.
 * @param {XMLHttpRequest} requests the prototype of the page's requests
 * @param {(sentence: string) => void} tell
 */
export function tellRefusedSettings(requests, tell) {
  requests.open = new Proxy(requests.open, {
    apply(target, request, parameters) {
      const [method, url] = parameters;
      if (/^(PUT|POST)$/i.test(method) && /api\/interpreter\/setting(\/[^/]+)?$/.test(url)) {
        request.addEventListener('loadend', () => {
          if (request.status !== 200) {
            tell(`Saving the interpreter setting has failed. Reload the page to see its values. Cause: ${reasonOfRefusal(request)}`);
          }
        }, {once: true});
      }
      return Reflect.apply(target, request, parameters);
    },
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
