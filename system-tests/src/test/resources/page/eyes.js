/* SPDX-License-Identifier: Apache-2.0 */
/* Runs before all code of a page. Lets the trial of pages read both web interfaces, and wait for them. */
(() => {
  const listen = EventTarget.prototype.addEventListener;
  /* Taken before Angular wraps them, so that waiting causes no redraw. */
  const [Plain, later] = [Promise, setTimeout];
  const all = (selector) => [...document.querySelectorAll(selector)];
  const PARTS = {
    editor: '.monaco-editor[data-uri], .ace_editor',
    input: '.monaco-editor textarea, .ace_editor textarea',
    title: 'zeppelin-elastic-input p, .title > div',
    form: '.form-item input, .dynamicForm input',
    body: '.paragraph-container, .paragraphFooter',
    name: 'zeppelin-notebook-action-bar zeppelin-elastic-input p, p.form-control-title',
    runAll: 'button[nztooltiptitle="Run all paragraphs"], [ng-click^="runAllParagraphs"]',
    confirm: '.ant-modal-confirm-btns .ant-btn-primary, .ant-popover-buttons .ant-btn-primary, .bootstrap-dialog.in .btn-primary',
    personalise: 'zeppelin-notebook-action-bar button[nztooltiptitle*="personal"], [ng-click^="toggleNotePersonalizedMode"]',
    dialog: '.ant-modal, .bootstrap-dialog',
  };
  const boxes = () => all('zeppelin-notebook-paragraph, .paragraph[id$="_container"]');
  const idOf = (box) => box.dataset.testid ?? box.id.replace('_container', '');
  const part = (name, id) => (id ? boxes().find((box) => idOf(box) === id) : document)?.querySelector(PARTS[name]);
  const log = [];
  const failed = [];
  let wire;
  let seen = 0;
  let beats = 0;

  function textOf(editor) {
    const {monaco} = window;
    return (editor?.dataset.uri ? monaco.editor.getModel(monaco.Uri.parse(editor.dataset.uri)) : editor?.env.editor)?.getValue();
  }

  function isDrawn() {
    return boxes().length > 0 && all('zeppelin-code-editor, code-editor').every((each) => each.querySelector(PARTS.editor));
  }

  function record(sign, {op, data, cluster}) {
    if (!/^(PING|COLLABORATIVE|CONFIGURATIONS|NOTES_INFO|LIST_|PROGRESS|SAVE_NOTE_FORMS)|EDITOR_SETTING|BINDINGS/.test(op) && data?.outcome !== 'saved') {
      const {title, text, status, settings} = data?.paragraph ?? {};
      const brief = JSON.stringify(status ? [title, text, status, settings.params] : {...data, config: undefined, note: undefined});
      log.push(`${Math.round(performance.now())} ${sign} ${op} ${cluster?.split(' ')[3] ?? ''} ${brief.slice(0, 170)}`);
    }
  }

  window.eyes = {
    log: (keep) => keep ? log.filter((line) => !line.includes('"done"')).slice(-keep) : log.splice(0),
    has: (name, id) => Boolean(part(name, id)),
    beats: () => beats,
    failed: () => failed.splice(0),
    ids: () => boxes().map(idOf),

    view: () => ({
      name: part('name').textContent.trim(),
      paragraphs: boxes().map(idOf).map((id) => ({
        id, title: part('title', id)?.textContent.trim() ?? '', text: textOf(part('editor', id)), value: part('form', id)?.value,
      })),
    }),

    click(name, id, type = 'click') {
      return Boolean(part(name, id)) && ['pointerdown', type]
        .every((each) => part(name, id).dispatchEvent(new MouseEvent(each, {bubbles: true})) || true);
    },

    /** True if it had the focus already. The new interface takes the focus back when an editor loses it. */
    focus(name, id) {
      const element = part(name, id);
      if (element && element !== document.activeElement) {
        window.eyes.leave();
        element.focus();
        element.click();
        return false;
      }
      return Boolean(element);
    },

    leave() {
      dispatchEvent(new Event('pointerdown'));
      document.activeElement.blur();
    },

    /** As the mouse does before a click. The new interface then focuses the paragraph once more. */
    select(id) {
      boxes().find((box) => idOf(box) === id)?.focus();
      return window.eyes.pause().then(window.eyes.pause);
    },

    selectField: () => document.activeElement.tagName === 'INPUT' && !document.activeElement.select(),

    /** The browsers of a machine share its clipboard. */
    paste(text) {
      const value = {types: ['text/plain'], getData: (type) => /^text/i.test(type) ? text : ''};
      document.activeElement.dispatchEvent(
        Object.defineProperty(new Event('paste', {bubbles: true, cancelable: true}), 'clipboardData', {value}));
    },

    /** Ace reports typed text 31 ms later. */
    pause: () => new Plain((resolve) => later(resolve, 40)),

    /** Asks the owner of the note something. True if nothing else has happened since the last call. */
    isQuiet: () => new Plain((resolve) => {
      if (wire?.readyState !== 1 || !wire.hasNote) {
        resolve(false);
        return;
      }
      wire.answered = () => later(() => {
        resolve(seen === log.length && isDrawn() && !boxes().some((box) => /PENDING|RUNNING/.test(box.innerText)));
        seen = log.length;
      }, 40);
      later(() => resolve(false), 2000);
      wire.send(JSON.stringify({...wire.login, op: 'EDITOR_SETTING', data: {paragraphId: 'eyes', paragraphText: '%md '}}));
    }),

    status: () => all('#cluster-banner > div').find((card) => !card.querySelector('button'))?.textContent ?? '',

    /** Reads and closes them. */
    notices: () => all('#cluster-banner button').map((button) => {
      const text = `${button.nextSibling.textContent} ${button.parentNode.querySelector('textarea')?.value ?? ''}`;
      button.click();
      return text;
    }).join('\n'),
  };

  /* A request that the network has lost has the status 0. */
  new PerformanceObserver((list) => failed.push(...list.getEntries().filter(({responseStatus}) => responseStatus >= 400)
    .map(({name, responseStatus}) => `${responseStatus} ${new URL(name).pathname}`))).observe({type: 'resource'});

  console.log = console.debug = () => {};
  console.warn = (...parts) => /^zeppelin-cluster/.test(parts[0]) && log.push(`ASIDE ${parts[1]?.stack ?? parts[1]}`);
  class Watched extends WebSocket {
    constructor(url) {
      super(url);
      listen.call(this, 'message', ({data}) => data[0] === '!' && beats++);
      listen.call(this, 'message', (event) => event.data[0] === '{' && this.watch(event, JSON.parse(event.data)));
    }

    watch(event, message) {
      this.hasNote = message.op === 'NOTE' || (this.hasNote && !['again', 'failed'].includes(message.data?.outcome));
      record('<', message);
      if (message.data?.paragraphId === 'eyes') {
        event.stopImmediatePropagation();
        this.answered();
      } else if (!this.scripted && message.msgId && !message.msgId.startsWith(this.client)) {
        /* On a plain server, the classic interface drops the changes of a page that has sent fewer messages. */
        Object.defineProperty(event, 'data', {value: JSON.stringify({...message, msgId: undefined})});
      }
    }

    send(text) {
      this.scripted ||= text[0] !== '{';
      if (text[0] === '{') {
        const {principal, ticket, roles, msgId, ...message} = JSON.parse(text);
        this.login = {principal, ticket, roles};
        this.client ??= msgId?.split('-')[0];
        wire = this;
        record('>', message);
      }
      super.send(text);
    }
  }
  /* Angular redraws only if it has found the original prototype. */
  window.WebSocket = new Proxy(WebSocket, {construct: (target, [url]) => new Watched(url)});
})();
