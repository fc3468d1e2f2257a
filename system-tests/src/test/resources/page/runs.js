/* SPDX-License-Identifier: Apache-2.0 */
/* A notebook page without editors, for RunPage. Needs probe.js. */
(async () => {
  const login = (await (await fetch('/api/security/ticket')).json()).body;
  const socket = new WebSocket(`ws://${location.host}/ws`);
  const statuses = new Map();
  const errors = [];
  const isBusy = (id) => ['PENDING', 'RUNNING'].includes(statuses.get(id));
  let noteId;

  socket.onmessage = (event) => {
    const {op, data} = JSON.parse(event.data);
    if (op === 'NOTE') {
      noteId = data.note.id;
      statuses.clear();
      data.note.paragraphs.forEach(({id, status}) => statuses.set(id, status));
    } else if (op === 'PARAGRAPH') {
      statuses.set(data.paragraph.id, data.paragraph.status);
    } else if (op === 'NOTE_RUNNING_STATUS') {
      statuses.set(noteId, data.status ? 'RUNNING' : 'READY');
    } else if (op === 'ERROR_INFO' || op === 'AUTH_INFO') {
      errors.push(data.info);
    }
  };

  window.user = {
    showsIdle: (id) => id === noteId && ![...statuses.keys()].some(isBusy),

    act(messages, loss) {
      const {wire} = window.probe;
      if (loss !== 'NONE') {
        Object.assign(wire, {deaf: true, mute: loss === 'REQUESTS'});
      }
      for (const {op, data} of messages) {
        if (op === 'GET_NOTE') {
          history.replaceState(null, '', `#/notebook/${data.id}`);
        }
        /* As in Zeppelin's pages, a paragraph cannot be started while it is shown as busy. */
        if (op !== 'RUN_PARAGRAPH' || !isBusy(data.id)) {
          socket.send(JSON.stringify({op, data, ...login}));
        }
      }
      if (loss !== 'NONE') {
        wire.close();
      }
    },

    takeNotices() {
      for (const close of document.querySelectorAll('#cluster-banner button')) {
        errors.push(close.parentNode.textContent);
        close.click();
      }
      /* The notice of a new process says nothing about a request. */
      return errors.splice(0).filter((text) => !text.includes('started afresh')).join(' ');
    },
  };
})();
