import { parseArgs } from 'node:util';
import { describe, expect, it } from 'vitest';
import * as drydockOptions from '../../../src/lab/cli/options.ts';
import { allCommands as dockerRoot } from '../../../src/tools/docker/command-tree.ts';
import { runDocker } from '../../../src/tools/docker/run-docker.ts';
import { root as etcdctlRoot } from '../../../src/tools/etcdctl/command-list.ts';
import { runEtcdctl } from '../../../src/tools/etcdctl/run-etcdctl.ts';
import { root as helmRoot } from '../../../src/tools/helm/commands/command-list.ts';
import { runHelm } from '../../../src/tools/helm/commands/run-helm.ts';
import { globalFlags as kubectlFlags } from '../../../src/tools/kubectl/command-line/global-flags.ts';
import { createKubectl } from '../../../src/tools/kubectl/kubectl.ts';
import { runRestore } from '../../../src/tools/kubectl/restore.ts';
import { root as kubectlRoot } from '../../../src/tools/kubectl/root-command.ts';
import { runKubectl } from '../../../src/tools/kubectl/run-kubectl.ts';
import type { Flags } from '../../../src/tools/shared/index.ts';
import { runWhy } from '../../../src/tools/why/run-why.ts';
import { runWorkflowCommand } from '../../../src/tools/workflow/command.ts';
import { commandLine, flagValues, objectWith, traceFlags, type Values } from './trace-flags.ts';

interface Command {
  readonly name?: string;
  readonly flags?: Flags;
  readonly run?: unknown;
  readonly commands?: Readonly<Record<string, Command>> | readonly Command[];
}

const commandsIn = (path: string, command: Command): readonly (readonly [string, Command])[] => [
  [path, command],
  ...Object.entries(command.commands ?? {}).flatMap(([key, inner]) =>
    commandsIn(`${path} ${inner.name ?? key}`, inner),
  ),
];

const usedBy = (entry: unknown, ...args: readonly Values[]) => [...traceFlags(entry, ...args).used];
const call = [objectWith({ flags: flagValues })];

/** `own` and `ofGroup` are the arguments in which a command gets its own flags, and those of its group. */
const tools = [
  { name: 'kubectl', main: runKubectl, root: { ...kubectlRoot, flags: kubectlFlags }, own: call, ofGroup: call },
  { name: 'helm', main: runHelm, root: helmRoot, own: call, ofGroup: call },
  {
    name: 'etcdctl',
    main: runEtcdctl,
    root: etcdctlRoot,
    own: call,
    ofGroup: call,
  },
  {
    name: 'docker',
    main: runDocker,
    root: dockerRoot,
    own: [[], flagValues],
    ofGroup: [objectWith({ groupFlags: flagValues })],
  },
];

describe('a flag is used, or declared with noEffect or notSimulated', { timeout: 120_000 }, () => {
  it.each(tools)('by each command of $name', ({ name: tool, main, root, own, ofGroup }) => {
    const usedByTool = [
      ...usedBy(main, [], commandLine),
      ...(main === runKubectl ? usedBy(createKubectl, [], flagValues) : []),
    ];
    const problems = commandsIn(tool, root).flatMap(([path, command]) => {
      const flags = Object.entries(command.flags ?? {});
      if (flags.length === 0) return [];
      // A flag of a group, such as --namespace, must matter to the tool or to one of the group's commands.
      const used = command.run
        ? usedBy(command.run, ...own)
        : [...usedByTool, ...commandsIn(path, command).flatMap(([, { run }]) => usedBy(run, ...ofGroup))];
      return flags.flatMap(([name, { unused }]) => (unused?.reason || used.includes(name) ? [] : `${path} --${name}`));
    });
    expect(problems).toEqual([]);
  });

  const parsers = Object.entries(drydockOptions).filter(([name]) => name.startsWith('parse'));
  it.each([...parsers, ...Object.entries({ runRestore, runWhy, runWorkflowCommand })])(
    "by drydock's %s",
    (_, entry) => {
      const { declared, used } = traceFlags(entry, commandLine, commandLine);
      expect(declared).not.toEqual([]);
      expect(declared.filter((name) => !used.has(name))).toEqual([]);
    },
  );
});

describe('the analysis', () => {
  type Options = Readonly<Record<'a' | 'b', unknown>>;
  const printA = ({ a }: Options) => String(a);
  const printerOf = (name: keyof Options) => (flags: Options) => String(flags[name]);

  it.each<readonly [string, (flags: Options) => unknown]>([
    ['a helper that reads part of a group', (flags) => printA(flags)],
    ['a value that is only copied', ({ a, b }) => printA({ a, b })],
    ['a value that is overwritten', (flags) => [printA(flags), printerOf('b')({ ...flags, b: 1 })]],
    ['the same name on another object', (flags) => [printA(flags), { b: 1 }.b, 'b']],
    ['flags that go to code which it cannot follow', (flags) => [printA(flags), Object.keys(flags)]],
    ['a command from a factory', printerOf('a')],
  ])('is not misled by %s', (_, run) => {
    expect(usedBy(run, flagValues)).toEqual(['a']);
  });

  it('finds the flags that a function parses itself', () => {
    const run = (args: string[]) =>
      parseArgs({ args, options: { a: { type: 'string' }, b: { type: 'string' } } }).values.a;
    expect(traceFlags(run, commandLine)).toEqual({ declared: ['a', 'b'], used: new Set(['a']) });
  });
});
