/* SPDX-License-Identifier: Apache-2.0 */
/* The editors of both web interfaces, which are Monaco and Ace. Only they have
 * the text that the page has not sent yet. */

import {hunks} from './text.js';

/** @import {Editor} from './edits.js' */

const EDITORS = '.monaco-editor[data-uri], .ace_editor';

/** Zeppelin focuses a new paragraph when its editor has loaded. */
const FOCUS_MILLIS = 1500;

/**
 * @param {any} model
 * @param {() => void} written
 * @returns {Omit<Editor, 'used'>}
 */
function ofMonaco(model, written) {
  return {
    read: () => model.getValue(),
    write(text) {
      const changes = hunks(model.getValue(), text.replace(/\r?\n/g, model.getEOL())).map((hunk) => {
        const [start, end] = [hunk.from, hunk.to].map((at) => model.getPositionAt(at));
        const range = {
          startLineNumber: start.lineNumber, startColumn: start.column, endLineNumber: end.lineNumber, endColumn: end.column,
        };
        return {range, text: hunk.text, forceMoveMarkers: true};
      });
      model.pushStackElement();
      model.pushEditOperations([], changes, () => null);
      model.pushStackElement();
      written();
    },
  };
}

/**
 * @param {any} ace
 * @param {() => void} written
 * @returns {Omit<Editor, 'used'>}
 */
function ofAce(ace, written) {
  const lines = ace.getSession().getDocument();
  return {
    read: () => lines.getValue(),
    write(text) {
      for (const hunk of hunks(lines.getValue(), text.replace(/\r?\n/g, lines.getNewLineCharacter())).reverse()) {
        lines.replace({start: lines.indexToPosition(hunk.from), end: lines.indexToPosition(hunk.to)}, hunk.text);
      }
      written();
      /* After a patch, Zeppelin puts the cursor back at this event. It must come before the next key. */
      ace._signal('input', {});
    },
  };
}

export class Editors {
  constructor() {
    /** @type {WeakSet<Element>} */
    this.used = new WeakSet();
    /** @type {(() => void) | undefined} ends `keepFocus` */
    this.release = undefined;
    for (const type of ['keydown', 'input', 'paste', 'cut', 'drop']) {
      addEventListener(type, ({target}) => {
        const editor = target instanceof Element && target.closest(EDITORS);
        if (editor) {
          this.used.add(editor);
        }
      }, true);
    }
    for (const type of ['pointerdown', 'wheel']) {
      addEventListener(type, () => this.release?.(), {capture: true, passive: true});
    }
    addEventListener('keydown', ({key, ctrlKey, metaKey, shiftKey}) => {
      if (ctrlKey || metaKey || /^(Arrow[UD]|Page|Escape)/.test(key) || (shiftKey && key === 'Enter')) {
        this.release?.();
      }
    }, true);
  }

  /**
   * @param {string} paragraphId
   * @param {() => void} written called after each `write`
   * @returns {Editor | undefined}
   */
  of(paragraphId, written) {
    /** @type {any} */
    const element = document.getElementById(`${paragraphId}_editor`)
      ?? document.querySelector(`[data-testid="${CSS.escape(paragraphId)}"] .monaco-editor[data-uri]`);
    const {monaco} = /** @type {any} */ (window);
    const model = element?.dataset.uri && monaco?.editor.getModel(monaco.Uri.parse(element.dataset.uri));
    const editor = model ? ofMonaco(model, written) : element?.env && ofAce(element.env.editor, written);
    return editor && {...editor, used: this.used.has(element)};
  }

  /** For a moment, only the user can move the focus or the view away from the present editor. */
  keepFocus() {
    const active = document.activeElement;
    const editor = active?.closest(EDITORS);
    if (!(active instanceof HTMLElement) || !editor) {
      return;
    }
    this.release?.();
    const {focus, blur} = HTMLElement.prototype;
    const {top} = editor.getBoundingClientRect();
    const stay = () => {
      if (active.isConnected) {
        focus.call(active, {preventScroll: true});
        scrollBy(0, Math.trunc(editor.getBoundingClientRect().top - top));
      }
      frame = requestAnimationFrame(stay);
    };
    let frame = requestAnimationFrame(stay);
    const timer = setTimeout(() => this.release?.(), FOCUS_MILLIS);
    HTMLElement.prototype.focus = function (/** @type {FocusOptions | undefined} */ options) {
      if (!active.isConnected) {
        focus.call(this, options);
      }
    };
    HTMLElement.prototype.blur = function () {
      if (this === active) {
        /* The classic interface has also chosen another paragraph for its shortcuts. A click takes that back. */
        queueMicrotask(() => active.click());
      }
    };
    this.release = () => {
      Object.assign(HTMLElement.prototype, {focus, blur});
      cancelAnimationFrame(frame);
      clearTimeout(timer);
      this.release = undefined;
    };
  }
}
