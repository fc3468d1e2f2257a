/* SPDX-License-Identifier: Apache-2.0 */
/* Sentences for the user at the bottom of the page. Unlike Zeppelin's dialogs, they take no focus. */

export class Banner {
  constructor() {
    this.box = document.createElement('div');
    this.box.id = 'cluster-banner';
    this.box.setAttribute('role', 'status');
    this.box.style.cssText = 'position:fixed;z-index:20000;left:16px;bottom:8px;max-width:min(560px,90vw);'
      + 'max-height:60vh;overflow:auto;font:14px/1.4 sans-serif';
    /** @type {Map<string, HTMLElement>} */
    this.cards = new Map();
  }

  /**
   * @param {string} key a card replaces the one with the same key
   * @param {string} sentence empty for no card
   */
  card(key, sentence) {
    this.cards.get(key)?.remove();
    this.cards.delete(key);
    const card = document.createElement('div');
    card.style.cssText = 'margin-bottom:8px;padding:10px 14px;border:1px solid #c99700;border-radius:4px;'
      + 'background:#fff6d6;color:#332700';
    card.textContent = sentence;
    if (sentence) {
      this.cards.set(key, card);
      this.box.append(card);
      if (!this.box.isConnected) {
        document.body.append(this.box);
      }
    }
    return card;
  }

  /** @param {string} sentence the state of the connection; empty if all is well */
  status(sentence) {
    if (sentence !== (this.cards.get('')?.textContent ?? '')) {
      this.card('', sentence);
    }
  }

  /**
   * Like `tell`, but the sentence replaces the former one about its subject.
   * @param {string} subject
   * @param {string} sentence empty if there is nothing to say any more
   */
  state(subject, sentence) {
    if (sentence) {
      this.tell(sentence, undefined, undefined, subject);
      this.cards.get(subject)?.setAttribute('data-subject', subject);
    } else {
      this.card(subject, '');
    }
  }

  /**
   * Shows a sentence until the user closes it.
   * @param {string} sentence
   * @param {{id: string, text: string}} [unsaved] a text that the user can copy
   * @param {() => void} [closed]
   * @param {string} [key] as for `card`
   */
  tell(sentence, unsaved, closed, key = unsaved?.id ?? sentence) {
    const card = this.card(key, sentence);
    const close = document.createElement('button');
    close.textContent = 'Close';
    close.style.cssText = 'float:right;margin-left:12px;background:#fff;color:inherit;border:1px solid #c99700';
    close.onclick = () => {
      this.card(key, '');
      closed?.();
    };
    card.prepend(close);
    if (unsaved) {
      const area = document.createElement('textarea');
      area.readOnly = true;
      area.value = unsaved.text;
      area.setAttribute('aria-label', 'Unsaved text');
      area.style.cssText = 'width:100%;height:7em;margin-top:8px;font-family:monospace;background:#fff;color:inherit';
      card.append(area);
    }
  }
}
