/* SPDX-License-Identifier: Apache-2.0 */
/* Repeatable random trials. In the environment, SEED selects one trial, and TRIALS sets their number. */

export class Random {
  /** @param {number} seed */
  constructor(seed) {
    this.state = Math.imul(seed, 0x9e3779b1);
  }

  /** @param {number} limit exclusive */
  below(limit) {
    this.state = (Math.imul(this.state, 1664525) + 1013904223) >>> 0;
    return Math.floor(this.state / 2 ** 32 * limit);
  }

  /**
   * @template T
   * @param {ArrayLike<T>} items
   */
  pick(items) {
    return items[this.below(items.length)];
  }
}

/** @param {number} count */
export function seeds(count) {
  const {SEED, TRIALS} = process.env;
  return SEED ? [Number(SEED)] : Array.from({length: Number(TRIALS ?? count)}, (_, i) => i + 1);
}

/**
 * @param {number} count
 * @param {(random: Random) => void} trial
 */
export function trials(count, trial) {
  for (const seed of seeds(count)) {
    try {
      trial(new Random(seed));
    } catch (cause) {
      throw new Error(`SEED=${seed}: ${cause.message}`, {cause});
    }
  }
}
