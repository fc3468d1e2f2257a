// SPDX-License-Identifier: Apache-2.0
// Calls the REST API of the cluster, on the server that serves this page.

const ANSWER_MILLIS = 15_000;
// A restart is answered when the new process runs.
const ACTION_MILLIS = 120_000;

/** The user has no login, or it has ended. */
export class LoggedOut extends Error {}

/** The server answered that it cannot do this. The message is for the user. */
export class Refused extends Error {}

/** Returns the body and the message of the answer, and the server's time in milliseconds. */
export async function call(method, path, content) {
  const response = await fetch('../' + path, {
    method,
    // A call that begins a login at a provider would break the login of another tab.
    headers: {'X-Zeppelin-No-Login': 'true', ...content && {'Content-Type': 'application/json'}},
    body: content && JSON.stringify(content),
    cache: 'no-store',
    signal: AbortSignal.timeout(method === 'GET' ? ANSWER_MILLIS : ACTION_MILLIS)
  });
  // Without a login, Zeppelin redirects to its login.
  if (response.status === 401 || response.redirected) {
    throw new LoggedOut();
  }
  const answer = await response.json().catch(() => ({}));
  if (!answer.message && [502, 503, 504].includes(response.status)) {
    // A load balancer has found no server, or the server cannot check the login.
    throw new Error(`No server answers (status ${response.status}).`);
  }
  if (!response.ok) {
    throw new Refused(answer.message || `The server answers with status ${response.status}.`);
  }
  return {body: answer.body, message: answer.message, time: Date.parse(response.headers.get('Date')) || Date.now()};
}

/** Whether the server lacks a majority, so that nobody can log in. Needs no login. */
export const lacksMajority = () => fetch('../../../health/readiness', {cache: 'no-store', signal: AbortSignal.timeout(ANSWER_MILLIS)})
  .then(response => response.text())
  .then(reason => /majority|not joined/.test(reason), () => false);

/** Returns a path with the name of a user or process. Only a plain name stays in the path: Shiro refuses many others there. */
export const named = (before, name, after = '') => /^\w[\w.@-]*$/.test(name)
  ? `${before}/${encodeURIComponent(name)}${after}` : `${before}/-${after}?name=${encodeURIComponent(name)}`;

/** Returns the path of a server or note with this id. Slashes stay, because web servers refuse encoded ones. */
export const path = (...parts) => parts.map(encodeURIComponent).join('/').replaceAll('%2F', '/');
