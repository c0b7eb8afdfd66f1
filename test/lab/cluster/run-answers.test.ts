import { expect, it } from 'vitest';
import { decodeText, encodeText } from '../../../src/base/index.ts';
import { RunAnswers } from '../../../src/lab/cluster/run-answers.ts';
import { createSimulatedWorld } from '../../../src/platform/simulated/index.ts';
import { passUntil } from '../../support/pass-until.ts';

const answer = (folder: string, topic: string, value: unknown) => ({ folder, topic, value });

function createLab() {
  const { disk, clock } = createSimulatedWorld(1);
  const wait = <T>(work: Promise<T>) => passUntil(clock, work, 60_000);
  const lines: string[] = [];
  return {
    lines,
    write: (text: string) => wait(disk.writeAtomic('run-answers.json', encodeText(text))),
    read: async (name: string) => decodeText((await wait(disk.read(name))) ?? new Uint8Array()),
    /** Starts the lab, posts answers, and stops it. Gives what it has listed at the end. */
    async run(...answers: readonly object[]) {
      const stored = await wait(RunAnswers.open(disk, (line) => lines.push(line)));
      for (const each of answers) stored.receive([each]);
      await wait(stored.saved);
      return stored.list();
    },
  };
}

it('keeps the last answer for each folder and topic over a restart', async () => {
  const lab = createLab();
  await lab.run(answer('/a', 'sources', 1), answer('/a', 'images', 2), answer('/b', 'sources', 3));
  await lab.run(answer('/a', 'sources', 4));
  expect(await lab.run()).toEqual([answer('/a', 'images', 2), answer('/b', 'sources', 3), answer('/a', 'sources', 4)]);
  expect(lab.lines).toEqual([]);
});

it('reads format 1', async () => {
  const lab = createLab();
  await lab.write('{"formatVersion":1,"answers":[{"folder":"/a","topic":"sources","value":[]}]}');
  expect(await lab.run()).toEqual([answer('/a', 'sources', [])]);
});

it('keeps a copy of each damaged file, and starts anew', async () => {
  const lab = createLab();
  const damaged = ['{"formatVers', '', 'null', '{"formatVersion":1,"answers":[{"folder":7}]}'];
  for (const text of damaged) {
    await lab.write(text);
    await lab.run(answer('/a', 'sources', 1));
    expect(await lab.run()).toEqual([answer('/a', 'sources', 1)]);
  }
  for (const [at, text] of damaged.entries()) expect(await lab.read(`run-answers.json.damaged-${at + 1}`)).toBe(text);
  expect(lab.lines).toHaveLength(damaged.length);
});

it('leaves the file of a newer version as it is', async () => {
  const lab = createLab();
  await lab.write('{"formatVersion":2,"projects":{}}');
  expect(await lab.run(answer('/a', 'sources', 1))).toEqual([answer('/a', 'sources', 1)]);
  expect(await lab.read('run-answers.json')).toBe('{"formatVersion":2,"projects":{}}');
  expect(lab.lines.join()).toMatch('a newer Drydock');
});
