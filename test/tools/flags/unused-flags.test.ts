/** Finds the flags that nothing destructures. The compiler finds those that are destructured and not used. */
import { syncBuiltinESMExports } from 'node:module';
import util from 'node:util';
import { describe, expect, it, vi } from 'vitest';
import * as drydockOptions from '../../../src/lab/cli/options.ts';
import { loadModel } from '../../../src/tools/docker/compose/compose-model.ts';
import { createConnection as connectEtcdctl } from '../../../src/tools/etcdctl/connection.ts';
import { createConnection as connectHelm } from '../../../src/tools/helm/commands/connect.ts';
import { createKubectl } from '../../../src/tools/kubectl/kubectl.ts';
import { flags as restoreFlags, restoreWith } from '../../../src/tools/kubectl/restore.ts';
import {
  type Command,
  commandsBelow,
  flag,
  type Flags,
  type FoundCommand,
  parseFlags,
  readersOf,
} from '../../../src/tools/shared/index.ts';
import { explain, flags as whyFlags } from '../../../src/tools/why/run-why.ts';
import { runFile, flags as workflowFlags } from '../../../src/tools/workflow/command.ts';
import { flagsNotDestructured } from '../../unread-flags.ts';
import { commandTrees } from '../command-trees.ts';
import { createFakeMachine } from '../kubectl/fake-machine.ts';

type Reader = (values: never, unusable: never) => unknown;

/** The flags that none of these functions destructures, and none of the readers that they destructure. */
async function unreadFlags(flags: Flags, ...entries: readonly Reader[]): Promise<string[]> {
  const readers = readersOf(flags);
  expect(Object.keys(readers).filter((name) => name in flags)).toEqual([]);
  let left = [...Object.keys(flags).filter((name) => !flags[name]?.unused?.reason), ...Object.keys(readers)];
  const reached = new Set<Reader>(entries);
  for (const read of reached) {
    left = await flagsNotDestructured(left, read);
    for (const [name, reader] of Object.entries(readers)) if (!left.includes(name)) reached.add(reader);
  }
  return left.filter((name) => name in flags);
}

/** The context can be destructured, but has nothing to work with. */
const runOf =
  ({ run }: Command): Reader =>
  (values) =>
    run?.({ args: [] } as never, values, []);

/** Reads through the recording proxy, and answers with real values. */
const withValues = (recorder: never, values: object): never =>
  new Proxy(values, { get: (_, name) => recorder[name] ?? Reflect.get(values, name) }) as never;

/** What makes the context of a group's commands from the group's flags. */
const contextReaders: Readonly<Record<string, (values: never, flags: Flags) => unknown>> = {
  kubectl: (values, flags) =>
    createKubectl(createFakeMachine(), withValues(values, parseFlags(flags, ['--username=ann']).values), ''),
  helm: (values) => connectHelm(createFakeMachine(), values, '').namespace(),
  etcdctl: (values) => connectEtcdctl(createFakeMachine(), values),
  'docker compose': (groupFlags) => loadModel({ groupFlags } as never, []),
};

/** These act before any command runs. flag-effects.test.ts and command-trees.test.ts check their effects. */
const readByDispatch = ['help', 'version', 'match-server-version'];

/** A flag of a group, such as --namespace, must matter to the context or to one of the group's commands. */
async function unreadByGroup(group: FoundCommand): Promise<string[]> {
  const { flags = {}, sharesFlags } = group.command;
  const heirs = sharesFlags ? commandsBelow(group) : [];
  let left = await unreadFlags(flags, (values) => contextReaders[group.path]?.(values, flags));
  for (const { command } of heirs) {
    const unread = await flagsNotDestructured(left, runOf(command));
    left = left.filter((name) => unread.includes(name) || command.flags?.[name]);
  }
  return left.filter((name) => !readByDispatch.includes(name));
}

describe('a flag is used, or declared with noEffect or notSimulated', () => {
  // podman passes its flags on to the commands of docker.
  it.each(commandTrees.filter(({ name }) => name !== 'podman'))('by each command of $name', async ({ commands }) => {
    const problems: string[] = [];
    for (const found of commands) {
      const { command, path } = found;
      const unread = await (command.run ? unreadFlags(command.flags ?? {}, runOf(command)) : unreadByGroup(found));
      problems.push(...unread.map((name) => `${path} --${name}`));
    }
    expect(problems).toEqual([]);
  });

  it.each<readonly [string, Flags, Reader]>([
    ['restore', restoreFlags, (values, unusable) => restoreWith(values, unusable, unusable)],
    ['why', whyFlags, (values, unusable) => explain(values, unusable, unusable)],
    ['workflow', workflowFlags, (values, unusable) => runFile(unusable, '', '', values)],
  ])('by drydock %s', async (_, { help: _help, ...flags }, read) => {
    expect(await unreadFlags(flags, read)).toEqual([]);
  });

  it.each(Object.entries<any>(drydockOptions).filter(([name]) => name.startsWith('parse')))(
    "by drydock's %s",
    async (_, parse) => {
      const parseArgs = vi.spyOn(util, 'parseArgs');
      const read: Reader = (values) => {
        parseArgs.mockReturnValue({ values, positionals: [] });
        parse([]);
      };
      try {
        syncBuiltinESMExports();
        await flagsNotDestructured([''], read); // the first call only shows which flags it declares
        const declared = Object.keys(parseArgs.mock.calls[0]?.[0]?.options ?? {});
        expect(declared).not.toEqual([]);
        expect(drydockOptions.usage.match(/(?<=--)[\w-]+/g)).toEqual(expect.arrayContaining(declared));
        expect(await flagsNotDestructured(declared, read)).toEqual([]);
      } finally {
        parseArgs.mockRestore();
        syncBuiltinESMExports();
      }
    },
  );
});

describe('the readers of a set of flags', () => {
  const inner = ({ b }: any, suffix: string) => b + suffix;
  const outer = ({ a, inner }: any) => a + inner('!');
  const flags = { a: flag.text(''), b: flag.text(''), c: flag.text(''), ...flag.readBy({ inner, outer }) };

  it('arrive bound to the values, and are no flags', () => {
    expect((parseFlags(flags, ['--a=1', '--b=2']).values as any).outer()).toBe('12!');
    expect(() => parseFlags(flags, ['--outer'])).toThrow('unknown flag: --outer');
  });

  it('count only if the command reaches them', async () => {
    expect(await unreadFlags(flags, ({ outer }) => outer)).toEqual(['c']);
    expect(await unreadFlags(flags, ({ inner }) => inner)).toEqual(['a', 'c']);
    expect(await unreadFlags(flags, ({ c }) => c)).toEqual(['a', 'b']);
  });
});
