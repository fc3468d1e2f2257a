/* SPDX-License-Identifier: Apache-2.0 */
/* Gives Zeppelin's page a websocket that stays open while servers come and go.
 *
 * The script steps aside after an error of its own, and if it reaches only servers that do not support it. It then
 * shows its unsaved texts, asks the user to reload the page, and passes all further messages unchanged. */

import {Banner} from './banner.js';
import {Editors, exposeMonaco, keepingTextBoxes, keepingTitle} from './editors.js';
import {Exchange} from './exchange.js';
import {Link} from './link.js';
import {Past} from './past.js';
import {WRONG_PASSWORD, guardCalls, tellRefusedLogins, tellRefusedSettings} from './refusals.js';
import {encodeHalves} from './text.js';

const TICK_MILLIS = 250;

/** The user is told of a delay after so many ticks. */
const NOTICE_TICKS = 8;

/* Taken before Angular wraps them, so that heartbeats and ticks cause no redraw. */
const NativeSocket = WebSocket;
const listen = EventTarget.prototype.addEventListener;

const banner = new Banner();
const past = new Past(() => location.hash, (sentence) => banner.state('past', sentence));
const editors = new Editors(() => past.isOpen());

/** @type {LastingSocket | undefined} */
let lasting;

addEventListener('input', ({target}) => {
  const box = editors.textBox(target);
  if (box) {
    lasting?.step(() => lasting?.exchange.edits?.typedInForm(box));
  }
}, true);

addEventListener('change', ({target}) => {
  if (target instanceof HTMLInputElement && target.matches('div:has(> .cron-preset) + div > [nz-input]') && !past.isOpen()) {
    lasting?.step(() => lasting?.exchange.typedSchedule(target.value));
  }
}, true);

/**
 * @param {string} url
 * @param {import('./link.js').WireEvents} events
 * @param {boolean} probe
 * @returns {import('./link.js').Wire}
 */
function dial(url, events, probe) {
  const closing = new AbortController();
  /** @type {WebSocket | undefined} */
  let wire;
  const open = () => {
    wire = new NativeSocket(url);
    listen.call(wire, 'open', events.open);
    listen.call(wire, 'message', (event) => events.message(/** @type {MessageEvent} */ (event).data));
    listen.call(wire, 'close', events.close);
  };
  if (probe) {
    fetch(new URL('api/version', url.replace(/^ws/, 'http')), {cache: 'no-store', redirect: 'manual', signal: closing.signal})
      .then(({status}) => status < 500 && !closing.signal.aborted ? open() : events.close(), events.close);
  } else {
    open();
  }
  return {
    send: (text) => wire?.send(text),
    close: () => wire ? wire.close() : closing.abort(),
    get bufferedAmount() {
      return wire?.bufferedAmount ?? 0;
    },
  };
}

class LastingSocket extends EventTarget {
  /** @param {string} url */
  constructor(url) {
    super();
    this.url = url;
    /** @type {number} */
    this.readyState = NativeSocket.CONNECTING;
    this.bufferedAmount = 0;
    /** @type {(() => void)[]} the page can send while it receives; steps never overlap */
    this.steps = [];
    this.delayTicks = 0;
    /** Others have the note open, so Zeppelin sends each change of an editor. */
    this.together = false;
    /** @type {object | undefined} */
    this.oldest = undefined;
    for (const type of ['open', 'message', 'close', 'error']) {
      /** @type {EventListener | null} */
      let handler = null;
      Object.defineProperty(this, `on${type}`, {
        get: () => handler,
        set: (next) => {
          this.removeEventListener(type, handler);
          handler = next;
          this.addEventListener(type, handler);
        },
      });
    }
    this.exchange = new Exchange(
      crypto.getRandomValues(new Uint32Array(3)).join('x'),
      {
        show: (message) => this.show(message),
        editor: (id) => editors.of(id, () => this.markAsSent(id)),
        markAsSent: (id) => this.markAsSent(id),
        typedAt: (id) => editors.typedAt(id),
        inUse: () => editors.inUse(),
        shows: (noteId) => location.hash.includes(noteId),
        keepFocus: () => editors.keepFocus(),
        tell: (sentence, unsaved, closed) => banner.tell(sentence, unsaved, closed),
        state: (subject, sentence) => banner.state(subject, sentence),
      },
      (message, perishable) => this.link.wire?.send(JSON.stringify({...message, ...perishable && {clusterBeats: this.link.beats}})),
      Date.now);
    /** @type {Link} */
    this.link = new Link((events, probe) => dial(url, events, probe), {
      connected: (older) => this.connected(older),
      disconnected: () => this.step(() => this.exchange.disconnected(), () => this.closed(1006)),
      message: (text) => this.step(() => this.exchange.fromServer(JSON.parse(text)), () => this.pass(text)),
      mayMove: () => !this.exchange.unsaved().some(({kind, state}) => kind === 'command' && state === 'sent'),
    });
    this.link.connect();
  }

  /**
   * @param {() => void} work
   * @param {() => void} plain what happens instead once this script has stepped aside
   */
  step(work, plain = () => {}) {
    const count = this.steps.push(() => {
      try {
        if (!this.link.passive) {
          if (this.exchange.login && location.hash.startsWith('#/login')) {
            this.exchange.logOut();
          }
          work();
          return;
        }
      } catch (error) {
        this.stepAside(error);
      }
      plain();
    });
    for (; count === 1 && this.steps.length > 0; this.steps.shift()) {
      this.steps[0]();
    }
  }

  /**
   * Until its next connection, the page works as it does without this script.
   * @param {unknown} reason
   */
  stepAside(reason) {
    console.warn('zeppelin-cluster does not look after this connection:', reason);
    this.link.rest();
    banner.status('');
    try {
      this.exchange.handOver().forEach((message) => this.link.wire?.send(JSON.stringify(message)));
    } catch (error) {
      console.warn(error);
      this.link.wire?.close();
    }
    if (!this.link.wire) {
      this.closed(1006);
    }
  }

  /** @param {boolean} older */
  connected(older) {
    this.step(() => older ? this.stepAside('the server has an older release') : this.exchange.connected());
    if (this.readyState === NativeSocket.CONNECTING) {
      this.readyState = NativeSocket.OPEN;
      this.dispatchEvent(new Event('open'));
    }
  }

  /** @param {import('./note.js').Message} message */
  show(message) {
    past.forPage(message).forEach((each) => this.draw(each));
  }

  /** @param {import('./note.js').Message} message */
  draw(message) {
    if (message.op === 'COLLABORATIVE_MODE_STATUS') {
      this.together = message.data.status;
    }
    editors.expect(message);
    if (message.op === 'NOTE_UPDATED') {
      this.showUpdate(keepingTitle(message));
    } else {
      this.deliver(JSON.stringify(keepingTitle(keepingTextBoxes(message))));
    }
  }

  /**
   * Shows the name and the settings of the note, as both interfaces do only for a whole note.
   * @param {import('./note.js').Message} message
   */
  showUpdate({op, data}) {
    /* The classic interface hides the code from a user who cannot write, by this setting. */
    const {isOwner, isWriter} = /** @type {any} */ (window).angular?.element(document.querySelector('[ng-view]')).scope() ?? {};
    const config = {...data.config, ...isOwner === false && isWriter === false && {looknfeel: 'report'}};
    this.deliver(JSON.stringify({op, data: {...data, config}}));
    if (document.querySelector('zeppelin-notebook')) {
      /* The new interface draws the name only with the next paragraph. It focuses the first editor when it next
       * draws that, which must be while the focus is kept. These messages change nothing else. */
      document.title = `${data.name} - Zeppelin`;
      this.show({op: 'PARAGRAPH', data: {paragraph: {id: ''}}});
      this.show({op: 'NOTE_RUNNING_STATUS', data: {status: Boolean(data.info?.isRunning)}});
    }
  }

  /**
   * Zeppelin would take the text of others for an unsent change of the user. An empty patch ends that. The
   * status before it lets the classic interface read its editor; the one after it keeps the mode.
   * @param {string} paragraphId
   */
  markAsSent(paragraphId) {
    if (!this.together) {
      const alone = {op: 'COLLABORATIVE_MODE_STATUS', data: {status: false}};
      [alone, {op: 'PATCH_PARAGRAPH', data: {paragraphId, patch: ''}}, alone].forEach((message) => this.show(message));
    }
  }

  /** @param {string} data */
  deliver(data) {
    this.dispatchEvent(new MessageEvent('message', {data}));
  }

  /** @param {string} text */
  pass(text) {
    if (!text.startsWith('{"op":"CLUSTER_') && !text.includes('{"clusterKnown":')) {
      past.forPage(JSON.parse(text)).forEach((message) => this.deliver(JSON.stringify(message)));
    }
  }

  /** @param {string} text */
  send(text) {
    const message = JSON.parse(text);
    if (past.admits(message)) {
      this.step(() => this.exchange.fromPage(message), () => this.link.wire?.send(text));
    }
  }

  close() {
    this.step(() => this.exchange.logOut());
    this.link.rest();
    this.link.wire?.close();
    this.closed(1000);
  }

  /** @param {number} code */
  closed(code) {
    if (this.readyState !== NativeSocket.CLOSED) {
      this.readyState = NativeSocket.CLOSED;
      banner.status('');
      setTimeout(() => this.dispatchEvent(new CloseEvent('close', {code, wasClean: code === 1000})));
    }
  }

  tick() {
    const {exchange, link} = this;
    link.tick();
    past.missingRequests().forEach((message) => this.send(JSON.stringify(message)));
    this.step(() => {
      if (this.together) {
        exchange.edits?.addEmptied();
      }
      exchange.tick(link.transferring());
      const oldest = exchange.requests.find(({kind}) => kind === 'change');
      const reason = !link.wire ? 'No server can be reached'
        : link.state === 'cut' ? 'The server cannot reach a majority of the cluster'
          : exchange.phase === 'open' ? '' : exchange.reason;
      this.delayTicks = reason || (oldest && oldest === this.oldest) ? this.delayTicks + 1 : 0;
      this.oldest = oldest;
      banner.status(this.delayTicks < NOTICE_TICKS ? '' : exchange.advice() + (reason && ` (${reason})`));
    });
  }

  /** Whether closing the page would lose changes. */
  holdsChanges() {
    let holds = false;
    this.step(() => {
      holds = this.exchange.leaving(this.delayTicks > 2);
    });
    return holds;
  }
}

/**
 * The classic interface has a folder of its own. Other websockets belong to the output of paragraphs.
 * @param {URL} url
 */
function isZeppelin(url) {
  return url.host === location.host && url.pathname.endsWith('/ws')
    && `${location.pathname}/`.startsWith(url.pathname.slice(0, -2));
}

window.WebSocket = new Proxy(NativeSocket, {
  construct(target, parameters, subclass) {
    const url = new URL(parameters[0], location.href);
    if (!isZeppelin(url) || (lasting && lasting.readyState !== NativeSocket.CLOSED)) {
      return Reflect.construct(target, parameters, subclass);
    }
    lasting = new LastingSocket(url.href);
    return lasting;
  },
});
exposeMonaco();
tellRefusedSettings(XMLHttpRequest.prototype, (sentence) => banner.tell(sentence));
tellRefusedLogins(XMLHttpRequest.prototype, (sentence) => banner.state('login', sentence));
document.head.appendChild(document.createElement('style')).textContent =
  `body:has(#cluster-banner [data-subject=login]) :is(${WRONG_PASSWORD}) {display: none}`;
guardCalls(window, (method, path) => past.admitsCall(method, path));
/* Zeppelin's patches can begin or end inside a surrogate pair. It would then fail, and send nothing. */
window.encodeURI = new Proxy(encodeURI, {
  apply: (encode, _, [text]) => lasting && !lasting.link.passive ? encodeHalves(String(text), encode) : encode(text),
});
setInterval(() => lasting?.tick(), TICK_MILLIS);
addEventListener('offline', (event) => {
  /* The new interface would close its websocket, and load the note again over all that is typed meanwhile. */
  if (lasting && !lasting.link.passive) {
    event.stopImmediatePropagation();
  }
}, true);
addEventListener('beforeunload', (event) => {
  if (lasting?.holdsChanges()) {
    event.preventDefault();
  }
});
