/* SPDX-License-Identifier: Apache-2.0 */
/* The editors of both web interfaces, which are Monaco and Ace. Only they have
 * the text that the page has not sent yet.
 *
 * The text of others is written as small edits, which keep the cursor. Editors unify mixed line endings, and Zeppelin
 * would save that as an edit, even for a reader. So line endings are converted before an editor gets the text. */

import {WHOLE_NOTE, isValueOf, withForm} from './fields.js';
import {follow} from './note.js';
import {hunks, movedSelection} from './text.js';

/**
 * @import {Editor} from './edits.js'
 * @import {Message, Note} from './note.js'
 * @import {Hunk} from './text.js'
 */

const EDITORS = '.monaco-editor[data-uri], .ace_editor';
const TEXT_BOXES = '.dynamicForm input.form-control, zeppelin-notebook-paragraph-dynamic-forms input[nz-input]';

/** Zeppelin focuses a new paragraph when its editor has loaded. */
const FOCUS_MILLIS = 1500;

/**
 * @typedef {object} Surface the text of an editor of either kind; positions count UTF-16 code units
 * @property {() => string} read
 * @property {() => string} lineEnd
 * @property {() => number[]} selection its anchor and its cursor; empty if they are unknown
 * @property {(ends: number[]) => void} select
 * @property {(changes: Hunk[]) => void} apply also clears the undo history
 * @property {() => void} [announce] lets Zeppelin's code read the new text
 */

/**
 * @param {any} model
 * @param {any} [monaco] its editor
 * @returns {Surface}
 */
function ofMonaco(model, monaco) {
  return {
    read: () => model.getValue(),
    lineEnd: () => model.getEOL(),
    selection() {
      const [only, other] = monaco?.getSelections() ?? [];
      return !only || other ? [] : [
        model.getOffsetAt({lineNumber: only.selectionStartLineNumber, column: only.selectionStartColumn}),
        model.getOffsetAt(only.getPosition()),
      ];
    },
    select(ends) {
      const [anchor, cursor] = ends.map((at) => model.getPositionAt(at));
      monaco.setSelection({
        selectionStartLineNumber: anchor.lineNumber, selectionStartColumn: anchor.column,
        positionLineNumber: cursor.lineNumber, positionColumn: cursor.column,
      });
    },
    apply(changes) {
      model.applyEdits(changes.map((hunk) => {
        const [start, end] = [hunk.from, hunk.to].map((at) => model.getPositionAt(at));
        const range = {
          startLineNumber: start.lineNumber, startColumn: start.column, endLineNumber: end.lineNumber, endColumn: end.column,
        };
        /* Otherwise a cursor at an insertion would select it. */
        return {range, text: hunk.text, forceMoveMarkers: true};
      }));
      /* The only public way to clear the history is setValue, which moves the cursor to the start. */
      model._commandManager.clear();
    },
  };
}

/**
 * @param {any} ace
 * @returns {Surface}
 */
function ofAce(ace) {
  const lines = ace.getSession().getDocument();
  return {
    read: () => lines.getValue(),
    lineEnd: () => lines.getNewLineCharacter(),
    selection: () => ace.inMultiSelectMode ? []
      : [ace.selection.getSelectionAnchor(), ace.selection.getSelectionLead()].map((each) => lines.positionToIndex(each)),
    select(ends) {
      const [start, end] = [Math.min(...ends), Math.max(...ends)].map((at) => lines.indexToPosition(at));
      ace.selection.setSelectionRange({start, end}, ends[0] > ends[1]);
    },
    apply(changes) {
      for (const hunk of [...changes].reverse()) {
        lines.replace({start: lines.indexToPosition(hunk.from), end: lines.indexToPosition(hunk.to)}, hunk.text);
      }
      ace.getSession().markUndoGroup();
      ace.getSession().getUndoManager().reset();
    },
    /* After a patch, Zeppelin puts the cursor back at this event. It must come before the next key. */
    announce: () => ace._signal('input', {}),
  };
}

/**
 * Both editors would move a cursor behind what is inserted at it, and so into the words of a colleague.
 * @param {Surface} surface
 * @param {string} text
 * @param {number} [at] as for `hunks`
 */
function writeInto(surface, text, at) {
  const base = surface.read();
  const changes = hunks(base, text.replace(/\r?\n/g, surface.lineEnd()), at);
  const ends = movedSelection(base, changes, surface.selection());
  surface.apply(changes);
  if (ends.length > 0 && String(ends) !== String(surface.selection())) {
    surface.select(ends);
  }
}

/**
 * The classic interface replaces the text boxes at each message with forms, which loses the cursor and a change that it
 * still delays. A box that has the right text stays if AngularJS finds its key and its former value.
 * @param {Message} message
 * @returns {Message}
 */
export function keepingTextBoxes(message) {
  const {op, data} = message;
  const ofNote = op === 'SAVE_NOTE_FORMS';
  let settings = ofNote ? data.formsData : op === 'PARAGRAPH' && data.paragraph.settings;
  if (!settings) {
    return message;
  }
  for (const box of /** @type {NodeListOf<HTMLInputElement>} */ (document.querySelectorAll(TEXT_BOXES))) {
    const {name, value} = box;
    const scope = classicFormOf(box) === (ofNote ? WHOLE_NOTE : data.paragraph.id) && /** @type {any} */ (window).angular.element(box).scope();
    if (scope?.formulaire && settings.forms?.[name] && isValueOf(value, settings.params?.[name])) {
      settings = withForm(settings, name, scope.params[name], {$$hashKey: scope.formulaire.$$hashKey});
    }
  }
  return {...message, data: {...data, ...ofNote ? {formsData: settings} : {paragraph: {...data.paragraph, settings}}}};
}

/**
 * The classic interface binds the box of a title to the value that each message replaces. AngularJS marks a box in
 * which the user has typed.
 * @param {Message} message
 * @returns {Message}
 */
export function keepingTitle(message) {
  const {op, data} = message;
  const box = document.activeElement;
  const model = box?.matches('.title > input.ng-dirty') && box.getAttribute('ng-model');
  const {paragraph, note} = (model && /** @type {any} */ (window).angular?.element(box).scope()) || {};
  if (op === 'PARAGRAPH' && model === 'paragraph.title' && paragraph?.id === data.paragraph.id) {
    return {...message, data: {...data, paragraph: {...data.paragraph, title: paragraph.title}}};
  }
  if (op === 'NOTE_UPDATED' && model === 'note.config.noteFormTitle' && note) {
    return {...message, data: {...data, config: {...data.config, noteFormTitle: note.config.noteFormTitle}}};
  }
  return message;
}

/**
 * The id of the paragraph of a text box in the classic interface, or WHOLE_NOTE.
 * @param {Element} box
 */
function classicFormOf(box) {
  const id = box.closest('.dynamicForm')?.id.replace(/_form$/, '');
  return id && !document.getElementById(`${id}_container`) ? WHOLE_NOTE : id;
}

/** Monaco creates `window.monaco` only on request. Call this before Zeppelin's code, which sets the other options. */
export function exposeMonaco() {
  let options = {};
  Object.defineProperty(window, 'MonacoEnvironment', {
    get: () => Object.assign(options, {globalAPI: true}),
    set: (next) => {
      options = next;
    },
  });
}

export class Editors {
  /** @param {() => boolean} locked whether the page shows an earlier version */
  constructor(locked) {
    this.locked = locked;
    /** @type {WeakMap<Element, number | undefined>} the editors that have had a key or a click, and where the last input began */
    this.used = new WeakMap();
    /** @type {Note} only the ids of the paragraphs that Zeppelin's code has got */
    this.note = {id: '', paragraphs: []};
    /** @type {Map<string, Element>} the paragraphs of the new interface, which have no id before 0.12.1 */
    this.boxes = new Map();
    /** @type {(() => void) | undefined} ends `keepFocus` */
    this.release = undefined;
    /** @type {WeakMap<Element, any>} by their containers; the API of Monaco 0.30 does not list them */
    this.monacos = new WeakMap();
    /** @type {unknown} the subscription that fills `monacos` */
    this.creations = undefined;
    /** @type {Element | undefined} the editor that has had the focus since it last took a key */
    this.writable = undefined;
    /** @type {{at: number, target?: Element}} the last input */
    this.typed = {at: 0};
    /** The user has pressed a key, or clicked into an editor or a field. */
    this.touched = false;
    addEventListener('pointerdown', ({target}) => {
      this.touched ||= target instanceof Element && Boolean(target.closest(`${EDITORS}, input, textarea`));
      const element = target instanceof Element && target.closest(EDITORS);
      if (element) {
        this.used.set(element, undefined);
      }
    }, true);
    for (const type of ['keydown', 'input', 'paste', 'cut', 'drop']) {
      addEventListener(type, (event) => event.target instanceof Element && this.takeInput(event, event.target), true);
    }
    addEventListener('focusin', ({target}) => {
      this.writable = target instanceof Element && this.writable?.contains(target) ? this.writable : undefined;
    }, true);
    for (const type of ['pointerdown', 'wheel']) {
      addEventListener(type, () => this.release?.(), {capture: true, passive: true});
    }
    addEventListener('keydown', ({key, ctrlKey, metaKey, target}) => {
      const leaving = target instanceof Element && target.closest(EDITORS) ? /^(Arrow[UD]|Page|Escape)/ : /^(Arrow[UD]|Page|Escape|Tab|Enter)/;
      if (ctrlKey || metaKey || leaving.test(key)) {
        this.release?.();
      }
    }, true);
  }

  /**
   * @param {Event} event Zeppelin's code gets it next
   * @param {Element} target
   */
  takeInput(event, target) {
    this.touched = true;
    if (!(event instanceof KeyboardEvent) || (/^(.|Backspace|Delete)$/u.test(event.key) && !event.ctrlKey && !event.metaKey)) {
      this.typed = {at: Date.now(), target};
    }
    const element = target.closest(EDITORS);
    if (element) {
      this.used.set(element, Math.min(...this.surfaceOf(element)?.selection() ?? []));
      this.keepWritable(element);
    }
  }

  /**
   * Zeppelin locks an editor when the status of a run arrives, and so drops keys in the middle of a word. The run has
   * its own copy of the code. The classic interface does not lock the editors of a version.
   * @param {any} element
   */
  keepWritable(element) {
    const ace = element.env?.editor;
    const monaco = this.monacos.get(element.parentElement);
    if (this.locked()) {
      ace?.setReadOnly(true);
    } else if (!(ace?.getReadOnly() ?? monaco?.getRawOptions().readOnly)) {
      this.writable = element;
    } else if (element === this.writable) {
      ace?.setReadOnly(false);
      monaco?.updateOptions({readOnly: false});
    }
  }

  /**
   * When the user has last typed, in milliseconds.
   * @param {string} [paragraphId] counts only the title and the forms of this paragraph
   */
  typedAt(paragraphId) {
    const {at, target} = this.typed;
    if (paragraphId === undefined) {
      return at;
    }
    const box = document.getElementById(`${paragraphId}_container`) ?? this.boxes.get(paragraphId);
    return target?.matches('input') && box?.contains(target) ? at : 0;
  }

  /**
   * Describes the text box of a dynamic form. In the new interface, it has no name.
   * @param {EventTarget | null} box
   */
  textBox(box) {
    if (!(box instanceof HTMLInputElement && box.matches(TEXT_BOXES))) {
      return undefined;
    }
    this.findBoxes();
    const published = /\/paragraph\/([^/?]+)/.exec(location.hash)?.[1];
    const id = box.closest('zeppelin-note-form-block') ? WHOLE_NOTE
      : classicFormOf(box) ?? [...this.boxes].find(([, each]) => each.contains(box))?.[0] ?? published;
    const forms = [...box.closest('.form-group, .form-item')?.parentElement?.children ?? []];
    return id === undefined ? undefined : {id, index: forms.findIndex((each) => each.contains(box)), text: box.value};
  }

  /** Zeppelin puts the cursor into an editor also for a user who only reads. */
  inUse() {
    return Boolean(document.querySelector(':active') || (this.touched && document.activeElement?.closest(`${EDITORS}, input, textarea`)));
  }

  /** @param {Message} message Zeppelin's code gets it next */
  expect(message) {
    const {op, data} = message;
    this.creations ??= /** @type {any} */ (window).monaco?.editor.onDidCreateEditor?.(
      (/** @type {any} */ editor) => this.monacos.set(editor.getContainerDomNode(), editor));
    if (/^NOTE(_REVISION)?$|^PARAGRAPH_(ADDED|REMOVED|MOVED)$/.test(op)) {
      this.findBoxes();
      follow(this.note, message);
      this.note.paragraphs = /** @type {Note} */ (data?.note ?? this.note).paragraphs.map(({id}) => ({id}));
    }
  }

  /** Identifies new elements by their order, once the page has drawn all. An element keeps its paragraph. */
  findBoxes() {
    const drawn = [...document.getElementsByTagName('zeppelin-notebook-paragraph')];
    const known = new Set(this.boxes.values());
    const ids = this.note.paragraphs.map(({id}) => id);
    if (drawn.length === ids.length && drawn.every((box, i) => !known.has(box) || this.boxes.get(ids[i]) === box)) {
      this.boxes = new Map(drawn.map((box, i) => [ids[i], box]));
    }
  }

  /**
   * @param {string} paragraphId
   * @param {() => void} written called after each `write`
   * @returns {Editor | undefined}
   */
  of(paragraphId, written) {
    if (!this.boxes.get(paragraphId)?.isConnected) {
      this.findBoxes();
    }
    /** @type {any} */
    const element = document.getElementById(`${paragraphId}_editor`) ?? this.boxes.get(paragraphId)
      ?.querySelector('zeppelin-notebook-paragraph-code-editor .monaco-editor[data-uri]');
    const surface = element?.isConnected ? this.surfaceOf(element) : undefined;
    return surface && {
      used: this.used.has(element),
      focused: element.contains(document.activeElement),
      typedFrom: this.used.get(element),
      read: surface.read,
      write(text, at) {
        writeInto(surface, text, at);
        written();
        surface.announce?.();
      },
    };
  }

  /**
   * @param {any} element
   * @returns {Surface | undefined}
   */
  surfaceOf(element) {
    const {monaco} = /** @type {any} */ (window);
    const model = element.dataset.uri && monaco?.editor.getModel(monaco.Uri.parse(element.dataset.uri));
    return model ? ofMonaco(model, this.monacos.get(element.parentElement)) : element.env && ofAce(element.env.editor);
  }

  /** For a moment, only the user can move the focus, or move the view away from the present editor or field. */
  keepFocus() {
    const active = document.activeElement;
    const editor = active?.closest(`${EDITORS}, input`);
    if (!(active instanceof HTMLElement)) {
      return;
    }
    this.release?.();
    const {focus, blur} = HTMLElement.prototype;
    const top = editor?.getBoundingClientRect().top ?? 0;
    const stay = () => {
      if (editor?.isConnected) {
        focus.call(active, {preventScroll: true});
        scrollBy(0, Math.trunc(editor.getBoundingClientRect().top - top));
      }
    };
    const stayAlways = () => {
      stay();
      frame = requestAnimationFrame(stayAlways);
    };
    let frame = requestAnimationFrame(stayAlways);
    /* An element loses the focus when its paragraph moves, and a key can come before the next frame. */
    const moves = new MutationObserver(() => active === document.activeElement || stay());
    moves.observe(document.body, {childList: true, subtree: true});
    /* The classic interface also puts the cursor at the start of that paragraph. */
    const ace = Object.assign(/** @type {any} */ (editor)?.env?.editor ?? {}, {gotoLine() {}});
    const timer = setTimeout(() => this.release?.(), FOCUS_MILLIS);
    HTMLElement.prototype.focus = function (/** @type {FocusOptions | undefined} */ options) {
      if (!active.isConnected) {
        focus.call(this, options);
      }
    };
    HTMLElement.prototype.blur = function () {
      if (editor && this === active) {
        /* The classic interface has also chosen another paragraph for its shortcuts. A click takes that back. */
        queueMicrotask(() => active.click());
      }
    };
    this.release = () => {
      Object.assign(HTMLElement.prototype, {focus, blur});
      delete ace.gotoLine;
      moves.disconnect();
      cancelAnimationFrame(frame);
      clearTimeout(timer);
      this.release = undefined;
    };
  }
}
