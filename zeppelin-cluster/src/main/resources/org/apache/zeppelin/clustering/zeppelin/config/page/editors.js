/* SPDX-License-Identifier: Apache-2.0 */
/* The editors of both web interfaces, through the public interfaces of Monaco and Ace. Only they have
 * the text that the page has not sent yet. */

import {hunks} from './text.js';

/** @import {Editor} from './edits.js' */

const EDITORS = '.monaco-editor[data-uri], .ace_editor';

/** Zeppelin focuses a new paragraph when its editor has loaded. */
const FOCUS_MILLIS = 1500;

/**
 * @param {any} model
 * @returns {Omit<Editor, 'used'>}
 */
function ofMonaco(model) {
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
    },
  };
}

/**
 * @param {any} lines a Document of Ace
 * @returns {Omit<Editor, 'used'>}
 */
function ofAce(lines) {
  return {
    read: () => lines.getValue(),
    write(text) {
      for (const hunk of hunks(lines.getValue(), text.replace(/\r?\n/g, lines.getNewLineCharacter())).reverse()) {
        lines.replace({start: lines.indexToPosition(hunk.from), end: lines.indexToPosition(hunk.to)}, hunk.text);
      }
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
  }

  /**
   * @param {string} paragraphId
   * @returns {Editor | undefined}
   */
  of(paragraphId) {
    /** @type {any} */
    const element = document.getElementById(`${paragraphId}_editor`)
      ?? document.querySelector(`[data-testid="${CSS.escape(paragraphId)}"] .monaco-editor[data-uri]`);
    const {monaco} = /** @type {any} */ (window);
    const model = element?.dataset.uri && monaco?.editor.getModel(monaco.Uri.parse(element.dataset.uri));
    const lines = element?.env?.editor.getSession().getDocument();
    return model || lines ? {...(model ? ofMonaco(model) : ofAce(lines)), used: this.used.has(element)} : undefined;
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
    HTMLElement.prototype.focus = function (options) {
      if (!active.isConnected) {
        focus.call(this, options);
      }
    };
    HTMLElement.prototype.blur = () => {};
    this.release = () => {
      Object.assign(HTMLElement.prototype, {focus, blur});
      cancelAnimationFrame(frame);
      clearTimeout(timer);
      this.release = undefined;
    };
  }
}
