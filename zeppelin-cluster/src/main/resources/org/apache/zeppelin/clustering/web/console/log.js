// SPDX-License-Identifier: Apache-2.0
// Shows the end of a log, and what is added to it.
import {Refused, call} from './api.js';

const INTERVAL_MILLIS = 3_000;
// An answer has only a part of what was added. A process can write more than that in each interval.
const NEXT_PART_MILLIS = 200;
const MAX_CHARACTERS = 200_000;

/** Returns a function that ends this. */
export function followLog(path, element) {
  let from = null;
  let shown = '';
  let timer = 0;
  let ended = false;

  async function read() {
    let more = false;
    try {
      const {body} = await call('GET', from === null ? path : `${path}${path.includes('?') ? '&' : '?'}from=${from}`);
      if (ended) {
        return;
      }
      from = body.next;
      more = body.next < body.end;
      add(body.text);
    } catch (error) {
      if (from === null && !ended) {
        element.textContent = error instanceof Refused ? error.message : 'The log cannot be read now.';
      }
    }
    if (!ended) {
      timer = setTimeout(read, more ? NEXT_PART_MILLIS : INTERVAL_MILLIS);
    }
  }

  function add(text) {
    // A reader who has scrolled up stays there.
    const atEnd = element.scrollHeight - element.scrollTop - element.clientHeight < 30;
    if (text) {
      element.textContent = (shown + text).slice(-MAX_CHARACTERS);
      shown = element.textContent;
    } else if (!shown) {
      element.textContent = 'The log is empty.';
    }
    if (atEnd) {
      element.scrollTop = element.scrollHeight;
    }
  }

  element.textContent = '';
  read();
  return () => {
    ended = true;
    clearTimeout(timer);
  };
}
