// SPDX-License-Identifier: Apache-2.0
// Shows a question as a native dialog. Escape and Cancel close it without an action.
import {h} from './dom.js';
import {LoggedOut, Refused} from './api.js';

/** Says what was done, in a place that is always in the view. It stays until the next question. */
function tell(message) {
  document.getElementById('done').replaceChildren(...message
    ? [h('p', null, message), h('button', {class: 'link', type: 'button', onclick: () => tell()}, 'Dismiss')] : []);
}

/**
 * @param {Record<string, any>} question title, lines, and optionally: content (elements), yes and no (texts of the buttons), harm (true if
 *   it takes something from users), send (gets the fields of the form, does the action), did (confirms the action, unless
 *   the result of send has a message)
 * @param done called after the action
 * @return the dialog
 */
export function ask({title, lines = [], content = [], yes, no = yes ? 'Cancel' : 'Close', harm, send, did}, done = () => {}) {
  tell();
  const problem = h('p', {class: 'problem', role: 'alert'});
  const confirm = yes && h('button', {class: `btn main ${harm ? 'harm' : ''}`}, yes);
  const dialog = h('dialog', {'aria-labelledby': 'question'},
    h('form', {method: 'dialog', onsubmit: submit},
      h('h2', {id: 'question'}, title),
      lines.length > 0 && h('ul', null, lines.filter(Boolean).map(line => h('li', null, line))),
      content,
      problem,
      h('div', {class: 'end'},
        h('button', {class: 'btn', type: 'button', onclick: () => dialog.close()}, no),
        confirm)));

  async function submit(event) {
    event.preventDefault();
    if (!send || confirm.disabled) {
      return;
    }
    confirm.disabled = true;
    problem.textContent = '';
    try {
      const answer = await send(new FormData(event.target));
      dialog.close();
      done();
      tell(answer?.message || did);
    } catch (error) {
      problem.textContent = error instanceof LoggedOut ? 'You are not logged in.'
        : error instanceof Refused ? error.message
        : 'The server does not answer. It may have done this: look at the lists before you try again.';
      confirm.disabled = false;
      if (!dialog.open) {
        tell([h('b', null, title), ' This has failed. ', problem.textContent]);
      }
    }
  }

  dialog.addEventListener('close', () => dialog.remove());
  document.body.append(dialog);
  dialog.showModal();
  return dialog;
}

/** A choice in a form: a title, and what it means. */
export const choice = (field, value, checked, title, text) =>
  h('label', {class: 'pick'}, h('input', {type: 'radio', name: field, value, checked}), h('b', null, title), text && h('span', null, text));
