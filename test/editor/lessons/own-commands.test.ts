import { expect, it } from 'vitest';
import { followCommands, untracedCommandsOf } from '../../../src/editor/lessons/own-commands.ts';
import type { Client } from '../../../src/kubernetes/client/index.ts';

it("does not take a lesson's clean-up for a command of the learner", async () => {
  const items: object[] = [];
  const newCommands = followCommands({ resource: () => ({ list: async () => ({ items }) }) } as unknown as Client);
  await newCommands();
  for (const [index, command] of ['lesson: clean up', 'kubectl get'].entries())
    items.push({ metadata: { name: `r${index}` }, spec: { command, resource: 'pods' }, status: { startTime: '' } });
  expect(await newCommands()).toEqual(['kubectl get pods']);
});

it.each([
  ['kubectl delete faults --all', ['kubectl delete faults --all']],
  ['k get fault && k delete fault/stop --token=secret', ['kubectl get fault', 'kubectl delete fault/stop']],
  ['kubectl delete fault stop', ['kubectl delete fault stop']],
  ['kubectl delete pod faults', []],
  ['echo delete faults', []],
  ['echo "a; kubectl get faults -A" # ; k get faults', []],
])('reads from “%s” the commands that leave no trace', (line, commands) =>
  expect(untracedCommandsOf(line)).toEqual(commands),
);
