/* SPDX-License-Identifier: Apache-2.0 */
/* A notebook page for a Zeppelin without a web interface. It has the habits of Zeppelin's pages that
 * endanger typed text: it sends late, a NOTE replaces all editors, a run locks its editor, and a new
 * paragraph takes the focus. */
(async () => {
  const login = (await (await fetch('/api/security/ticket')).json()).body;
  const heading = document.body.appendChild(document.createElement('h1'));
  const list = document.body.appendChild(document.createElement('main'));
  const areaOf = (id) => document.getElementById(`${id}_editor`);
  let socket;
  let together = false;
  let timer;

  function send(op, data) {
    socket.send(JSON.stringify({op, data, ...login}));
  }

  function sendText(op, area) {
    area.sent = area.value;
    send(op, {id: area.name, paragraph: area.value, config: {}, params: {}});
  }

  function commit(area) {
    if (area.sent !== area.value && area.isConnected) {
      sendText('COMMIT_PARAGRAPH', area);
    }
  }

  function typed(area) {
    clearTimeout(timer);
    timer = setTimeout(() => commit(area), 10000);
    if (together) {
      const header = `@@ -1,${area.sent.length} +1,${area.value.length} @@`;
      const patch = `${header}\n-${encodeURI(area.sent)}\n+${encodeURI(area.value)}\n`;
      area.sent = area.value;
      send('PATCH_PARAGRAPH', {id: area.name, patch});
    }
  }

  function setText(area, text = '') {
    if (area.value !== text) {
      area.value = text;
      area.sent = text;
      area.setSelectionRange(0, 0);
    }
  }

  function draw(paragraph) {
    const box = document.createElement('section');
    box.id = `${paragraph.id}_container`;
    box.innerHTML = '<textarea class="ace_editor" rows="8" cols="120"></textarea>'
      + '<button class="icon-control-play">Run</button><output></output>';
    const [area, button, status] = box.children;
    Object.assign(area, {id: `${paragraph.id}_editor`, name: paragraph.id, sent: ''});
    setText(area, paragraph.text);
    status.value = paragraph.status;
    const lines = {
      getValue: () => area.value,
      getNewLineCharacter: () => '\n',
      indexToPosition: (index) => index,
      positionToIndex: (position) => position,
      replace: ({start, end}, text) => area.setRangeText(text, start, end, 'preserve'),
    };
    const session = {getDocument: () => lines, markUndoGroup() {}, getUndoManager: () => ({reset() {}})};
    const setReadOnly = (readOnly) => Object.assign(area, {readOnly});
    const selection = {
      getSelectionAnchor: () => area.selectionDirection === 'backward' ? area.selectionEnd : area.selectionStart,
      getSelectionLead: () => area.selectionDirection === 'backward' ? area.selectionStart : area.selectionEnd,
      setSelectionRange: ({start, end}, backward) => area.setSelectionRange(start, end, backward ? 'backward' : 'forward'),
    };
    area.env = {editor: {getSession: () => session, selection, _signal() {}, getReadOnly: () => area.readOnly, setReadOnly}};
    area.oninput = () => typed(area);
    area.onblur = () => setTimeout(() => commit(area));
    area.onkeydown = ({ctrlKey, altKey, shiftKey, key}) => {
      if (ctrlKey && altKey && key === 'b') {
        send('INSERT_PARAGRAPH', {index: [...list.children].indexOf(box) + 1});
      } else if (ctrlKey && key === '.') {
        send('COMPLETION', {id: area.name, buf: area.value, cursor: area.selectionStart});
      } else if (shiftKey && key === 'Enter') {
        button.click();
        return false;
      }
      return true;
    };
    button.onclick = () => /PENDING|RUNNING/.test(status.value) || sendText('RUN_PARAGRAPH', area);
    return box;
  }

  function complain({info}) {
    Object.assign(document.body.appendChild(document.createElement('p')), {className: 'bootstrap-dialog', textContent: info});
  }

  const handlers = {
    NOTE({note}) {
      list.replaceChildren(...note.paragraphs.map(draw));
      handlers.NOTE_UPDATED(note);
    },
    NOTE_UPDATED({name}) {
      heading.textContent = document.title = name;
      list.firstChild.firstChild.focus();
    },
    PARAGRAPH({paragraph}) {
      setText(areaOf(paragraph.id), paragraph.text);
      areaOf(paragraph.id).parentNode.lastChild.value = paragraph.status;
      areaOf(paragraph.id).readOnly = /PENDING|RUNNING/.test(paragraph.status);
    },
    PARAGRAPH_ADDED({paragraph, index}) {
      list.insertBefore(draw(paragraph), list.children[index] ?? null).firstChild.focus();
    },
    PARAGRAPH_MOVED({id, index}) {
      const box = list.removeChild(areaOf(id).parentNode);
      list.insertBefore(box, list.children[index] ?? null).firstChild.focus();
    },
    PARAGRAPH_REMOVED: ({id}) => areaOf(id).parentNode.remove(),
    PATCH_PARAGRAPH({paragraphId, patch}) {
      const side = (sign) => patch.split('\n').filter((line) => [' ', sign].includes(line[0]))
        .map((line) => decodeURI(line.slice(1))).join('');
      const {value} = areaOf(paragraphId);
      const at = Math.max(0, Number(/\d+/.exec(patch)) - 1);
      setText(areaOf(paragraphId), value.slice(0, at) + side('+') + value.slice(at + side('-').length));
      areaOf(paragraphId).sent = areaOf(paragraphId).value;
    },
    COLLABORATIVE_MODE_STATUS({status}) {
      together = status;
    },
    ERROR_INFO: complain,
    AUTH_INFO: complain,
  };

  function openNote() {
    const id = location.hash.split('/')[2];
    send(id ? 'GET_NOTE' : 'LIST_NOTES', {id});
  }

  function connect() {
    socket = new WebSocket(`ws://${location.host}/ws`);
    socket.onopen = openNote;
    socket.onclose = connect;
    socket.onmessage = (event) => {
      const {op, data} = JSON.parse(event.data);
      handlers[op]?.(data);
    };
  }

  connect();
  addEventListener('hashchange', openNote);
  setInterval(() => send('PING'), 10000);
})();
