import { expect, it } from 'vitest';
import { followCommands } from '../../../src/editor/lessons/own-commands.ts';
import type { Client } from '../../../src/kubernetes/client/index.ts';

it("does not take a lesson's clean-up for a command of the learner", async () => {
  const items: object[] = [];
  const newCommands = followCommands({ resource: () => ({ list: async () => ({ items }) }) } as unknown as Client);
  await newCommands();
  for (const [index, command] of ['lesson: clean up', 'kubectl get'].entries())
    items.push({ metadata: { name: `r${index}` }, spec: { command, resource: 'pods' }, status: { startTime: '' } });
  expect(await newCommands()).toEqual(['kubectl get pods']);
});
