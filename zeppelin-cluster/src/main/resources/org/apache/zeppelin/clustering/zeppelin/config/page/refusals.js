/* SPDX-License-Identifier: Apache-2.0 */
/* The new interface ignores the refusal of an interpreter setting, and shows the typed values as saved. */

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
