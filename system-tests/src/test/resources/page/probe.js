/* SPDX-License-Identifier: Apache-2.0 */
/* Runs before all code of a page. Lets a test watch the real websockets and the editors. */
(() => {
  const listen = EventTarget.prototype.addEventListener;
  const [every, later] = [setInterval, setTimeout];
  const probe = {
    connections: 0,
    chars: 0,
    beats: {ready: 0, leaving: 0, cut: 0},
    openings: 0,
    /** The times of the receipts for saved changes. */
    saves: [],
    /** The last messages, for the report of a failed test. */
    log: [],
    throttled: false,
    /** The milliseconds that each message takes, in both directions. */
    latency: 0,
    /** What the editors are told in place of their language. */
    language: undefined,

    /** The connection on which the page has sent its last message. */
    wire: undefined,

    /** The HTTP port of its server, or a word that only the log of that server has; 0 until it has answered. */
    port() {
      const {wire} = probe;
      if (wire?.readyState === WebSocket.OPEN && !wire.port) {
        probe.say('LIST_CONFIGURATIONS');
      }
      return (wire?.readyState === WebSocket.OPEN && wire.port) || 0;
    },

    say: (op, data) => probe.wire.send(JSON.stringify({...probe.wire.login, op, data})),
    box: (id) => document.querySelector(`[data-testid="${id}"], [id="${id}_container"]`),
    editor: (id) => probe.box(id)?.querySelector('.monaco-editor[data-uri], .ace_editor'),
    input: (id) => probe.editor(id).querySelector('textarea') ?? probe.editor(id),

    text(id) {
      const editor = probe.editor(id);
      const uri = editor?.dataset.uri;
      const model = uri
        ? window.monaco.editor.getModel(window.monaco.Uri.parse(uri))
        : editor?.env.editor.getSession().getDocument();
      return model?.getValue() ?? '';
    },
  };

  function record(sign, text) {
    const line = `${Math.round(performance.now())} ${sign} ${text.slice(0, 2000).replace(/\s+/g, ' ').slice(0, 220)}`;
    probe.log = [...probe.log.slice(-40), line];
  }

  window.probe = probe;
  /* The interfaces log each message, and chromedriver would keep them all. */
  console.log = () => {};
  window.setInterval = (work, ...rest) => every(() => probe.throttled || work(), ...rest);
  window.WebSocket = class extends WebSocket {
    constructor(url) {
      super(url);
      probe.connections++;
      record('connect', url);
      listen.call(this, 'close', ({code}) => record('close', String(code)));
      listen.call(this, 'message', (event) => this.deaf ? event.stopImmediatePropagation() : this.receive(event));
    }

    receive(event) {
      const {data} = event;
      const word = /Invalid folder path: \W*(?:u0027)?(probe-\d+)/.exec(data)?.[1];
      if (word || data.includes('receivedMessage.op')) {
        /* After 0.12.1, Zeppelin has no LIST_CONFIGURATIONS. A server logs the invalid path that it refuses. */
        event.stopImmediatePropagation();
        this.port ||= word;
        if (!this.port) {
          probe.say('RESTORE_FOLDER', {id: `probe-${crypto.getRandomValues(new Uint32Array(2)).join('')}/..`});
        }
        return;
      }
      if (probe.latency && event.isTrusted) {
        event.stopImmediatePropagation();
        later(() => this.dispatchEvent(new MessageEvent('message', {data})), probe.latency);
        return;
      }
      if (probe.language && data.includes('"EDITOR_SETTING"')) {
        Object.defineProperty(event, 'data', {value: data.replace(/("language": ?")\w+/, `$1${probe.language}`)});
      }
      this.watch(data);
    }

    watch(text) {
      probe.chars += text.length;
      if (text[0] === '!') {
        probe.beats[text.slice(1)] += Number(this === probe.wire);
        return;
      }
      record('<', text);
      this.port ||= /"zeppelin.server.port": ?"(\d+)"/.exec(text)?.[1];
      probe.together = /COLLABORATIVE_MODE_STATUS.*"status": ?(\w+)/s.exec(text)?.[1] ?? probe.together;
      probe.openings += Number(text.includes('"outcome":"opening"'));
      if (text.includes('"outcome":"saved"')) {
        probe.saves.push(performance.now());
      }
    }

    send(text) {
      if (text[0] === '{') {
        const {principal, ticket, roles, op, cluster, data} = JSON.parse(text);
        this.login = {principal, ticket, roles};
        probe.wire = this;
        record('>', `${op} ${cluster} ${JSON.stringify(data)}`);
      }
      if (probe.latency) {
        later(() => super.send(text), probe.latency);
      } else if (!this.mute) {
        /* A test that loses the answer needs the change to be executed, however long the page has been deaf. */
        super.send(this.deaf ? text.replace(/,"clusterBeats":\d+/, '') : text);
      }
    }
  };
})();
