/* SPDX-License-Identifier: Apache-2.0 */
/* The trial of the real browsers, without them. */

import test from 'node:test';
import {seeds} from './random.mjs';
import {ModelStage} from './stage.mjs';
import {playSeed, SITUATIONS} from './trial.mjs';

for (const [name, play] of Object.entries(SITUATIONS)) {
  test(name, () => play(new ModelStage(false)));
}

test('two people and a REST client work with and without outages', async () => {
  for (const seed of seeds(200)) {
    const log = [];
    await playSeed(seed, new ModelStage(false), new ModelStage(true), log, 3 + seed % 7).catch((cause) => {
      throw new Error(`SEED=${seed}\n${log.join('\n')}\n${cause.message}`, {cause});
    });
  }
});
