import assert from 'node:assert/strict';
import { globSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { type Desk, waitFor } from '../../src/editor/extension/course/player/player.ts';
import { FileGuard } from '../../src/editor/extension/course/scene/file-guard.ts';
import { parseProgress } from '../../src/editor/lessons/index.ts';
import { realClock } from '../../src/platform/real/index.ts';
import { damageLines } from './false-alarms.ts';
import type { OpenDesk } from './play-lesson.ts';

/** What a wrecked file holds. */
export const wreckedText = 'wrecked: [\n';

/** Waits until the panel says exactly this, and says it again after a reload of the window. */
export async function expectDamage(desk: OpenDesk, sentence: string): Promise<void> {
  const untilSaid = (when: string): Promise<void> =>
    waitFor(desk, `the panel does not say "${sentence}" ${when}`, (state) => damageLines(state).join(' ') === sentence);
  await untilSaid('at once');
  desk.restartSessions(desk.sessions.map(({ state }) => parseProgress(JSON.parse(JSON.stringify(state.progress)))));
  await untilSaid('after a reload');
}

/** Deletes all objects and containers. The panel has to name the lesson's namespace. */
export async function wreckObjects(desk: Desk): Promise<void> {
  const { lesson, terminal } = desk;
  // Some may fail: a lesson may have stopped the API server, or have no containers.
  const flags = '--wait=false --request-timeout=3s';
  await terminal.run({ run: `kubectl delete all --all ${flags}` });
  const { hasFailed } = await terminal.run({ run: `kubectl delete namespace ${lesson.namespace} ${flags}` });
  await terminal.run({ run: 'docker rm -f $(docker ps -aq)' });
  await terminal.run({ run: 'kubectl config set-context --current --namespace=wrecked' });

  const sentence = `The namespace ${lesson.namespace} was deleted.`;
  if (!hasFailed)
    await waitFor(
      desk,
      `the panel does not say "${sentence}"`,
      (state) => state.progress.doneSteps.includes(state.step.id) || damageLines(state).includes(sentence),
    );
}

/** Deletes and empties each file of the open step. *Restore this file* has to bring back the work of earlier steps. */
export async function wreckAndRestoreFiles({ source, folder, sessions: [session] }: Desk): Promise<void> {
  const window = { state: () => session.state, isUnsaved: () => false, onChange: () => undefined };
  const guard = new FileGuard({ clock: realClock, source, folder, ...window });
  const read = (...names: readonly string[]): string => readFileSync(path.join(folder, ...names), 'utf8');
  const restore = async (file: string, before: string): Promise<void> => {
    await guard.review(true);
    await guard.restore(file);
    assert.equal(read(file), before, `${file} is not restored`);
  };

  try {
    await guard.review(true);
    assert.deepEqual(guard.damaged, []);
    for (const file of session.state.step.files) {
      const before = read(file);
      rmSync(path.join(folder, file));
      await restore(file, before);
      if (!/^\s*[\w<]/m.test(before)) continue; // the learner writes it from nothing
      writeFileSync(path.join(folder, file), '# wrecked\n');
      await restore(file, before);
      assert.equal(read(guard.restored?.backup ?? '', file), '# wrecked\n');
    }
  } finally {
    guard.dispose();
  }
}

/** Deletes one file, overwrites the others, and adds one. Returns those that were written. */
export function wreckFiles(folder: string): readonly string[] {
  const [lost, ...others] = globSync('files/**', { cwd: folder }).filter((file) =>
    statSync(path.join(folder, file)).isFile(),
  );
  if (lost !== undefined) rmSync(path.join(folder, lost));
  const written = [...others, 'my-notes.txt'];
  for (const file of written) writeFileSync(path.join(folder, file), wreckedText);
  return written;
}
