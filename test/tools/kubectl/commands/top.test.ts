import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { runKubectl } from '../../../../src/tools/kubectl/run-kubectl.ts';
import { createFakeMachine } from '../fake-machine.ts';

const read = (name: string) => readFileSync(new URL(`testdata/${name}`, import.meta.url), 'utf8');

// Recorded from kubectl 1.33 with the same answers.
it('shows what uses how much CPU and memory as kubectl does', async () => {
  const golden = read('top.txt');
  const answers = JSON.parse(read('metrics.json')) as Record<string, unknown>;
  let played = '';
  for (const [, line = ''] of golden.matchAll(/^\$ kubectl (.*)$/gm)) {
    const machine = createFakeMachine({ answers });
    expect(await runKubectl(machine, line.split(' '))).toBe(0);
    played += `$ kubectl ${line}\n${machine.printed.output}`;
  }
  expect(played).toBe(golden);
});
