import { expect, it } from 'vitest';
import type { Process } from '../../../src/linux/kernel/index.ts';
import { type Command, commandOf } from '../../../src/linux/lib/index.ts';
import type { NodeAccess } from '../../../src/nodes/containers/node-shell/node-access.ts';
import { nodePrograms } from '../../../src/nodes/containers/node-shell/session.ts';
import { problemsOfCommand } from '../../linux/lib/command-problems.ts';

const programs = nodePrograms({} as NodeAccess);

it.each([...programs])('%s reads each flag that it declares', async (name, program) => {
  expect(await problemsOfCommand(name, (await commandOf(program)) as Command)).toEqual([]);
});

it.each([
  ...[...programs.keys()].flatMap((name) => [
    [`${name} --help`, name],
    [`${name} -h`, name],
  ]),
  ['crictl', 'crictl'],
  ['crictl img -h', 'crictl images'],
  ['systemctl -ln 5 status kubelet --help', 'systemctl status'],
])('`%s` shows the help of %s', async (line, name) => {
  const args = line.split(' ');
  const printed: string[] = [];
  const process: Pick<Process, 'args' | 'print'> = { args, print: async (text) => void printed.push(text) };
  expect(await programs.get(args[0] ?? '')?.(process as Process)).toBe(0);
  expect(printed.join('')).toMatch(new RegExp(`^Usage: ${name} [^a-z]`));
});
