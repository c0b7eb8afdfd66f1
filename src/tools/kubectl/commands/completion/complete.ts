import type { KubernetesList } from '../../../../kubernetes/api/index.ts';
import { type Call, type Command, command, subcommandOf } from '../../command-line/command.ts';
import { findFlag, type Flag } from '../../../shared/index.ts';
import { globalFlags } from '../../command-line/global-flags.ts';
import { createKubectl, type Kubectl } from '../../kubectl.ts';
import { getFormats } from '../../printers/output-formats.ts';
import { groupResource, pathOf } from '../../server/mapping.ts';

/** The hidden command that shells call for completion. Prints the words that fit the last argument, one a line. */
export const complete = (findRoot: () => Command): Command =>
  command({
    name: '__complete',
    summary: 'Used by completion scripts',
    hidden: true,
    usage: '',
    passesFlags: true,
    changesConfig: true,
    async run(call) {
      const words = call.args.map((word) => (word === '""' ? '' : word));
      const last = words.at(-1) ?? '';
      const candidates = await candidatesFor(call, findRoot(), words.slice(0, -1), last);
      const fitting = [...new Set(candidates)].filter((candidate) => candidate.startsWith(last)).sort();
      await call.kubectl.write(fitting.map((candidate) => `${candidate}\n`).join(''));
    },
  });

async function candidatesFor(
  call: Call,
  root: Command,
  before: readonly string[],
  last: string,
): Promise<readonly string[]> {
  let current = root;
  const positional: string[] = [];
  const values: Record<string, string> = {};
  let waiting: string | undefined;
  const flagsOf = (): Readonly<Record<string, Flag>> => ({ ...globalFlags, ...current.flags });
  for (const word of before) {
    if (waiting !== undefined) {
      values[waiting] = word;
      waiting = undefined;
    } else if (word.startsWith('-')) {
      const [name, value] = word.split('=', 2) as [string, string?];
      const flag = findFlag(flagsOf(), name);
      if (flag === undefined) continue;
      if (value !== undefined) values[flag[0]] = value;
      else if (flag[1].bare === undefined) waiting = flag[0];
    } else {
      const next = subcommandOf(current, word);
      if (next === undefined) positional.push(word);
      else current = next;
    }
  }
  const online = () =>
    createKubectl(
      call.kubectl.machine,
      {
        ...call.flags,
        namespace: values['namespace'] ?? '',
        context: values['context'] ?? '',
        kubeconfig: values['kubeconfig'] ?? '',
      },
      'kubectl __complete',
    );
  if (waiting !== undefined) return flagValues(call, flagsOf()[waiting], online);
  if (last.startsWith('-')) {
    const [name, value] = last.split('=', 2) as [string, string?];
    if (value !== undefined)
      return (await flagValues(call, findFlag(flagsOf(), name)?.[1], online)).map((item) => `${name}=${item}`);
    return Object.entries(flagsOf())
      .filter(([, flag]) => flag.hidden !== true)
      .map(([flagName, { bare }]) => `--${flagName}${bare === undefined ? '=' : ''}`);
  }
  if (current.commands !== undefined && positional.length === 0)
    return current.commands.filter(({ hidden }) => hidden !== true).map(({ name }) => name);
  return argumentsOf(current, positional, last, online);
}

async function flagValues(
  call: Call,
  flag: Flag | undefined,
  online: () => Promise<Kubectl>,
): Promise<readonly string[]> {
  const { merged } = call.kubectl.config.loaded;
  const names = (items: readonly { readonly name: string }[]) => items.map(({ name }) => name);
  switch (flag?.completes) {
    case 'namespace':
      return namesOf(await online(), 'namespaces');
    case 'context':
      return names(merged.contexts);
    case 'cluster':
      return names(merged.clusters);
    case 'user':
      return names(merged.users);
    case 'output':
      return getFormats;
    default:
      return []; // the shell completes files by itself
  }
}

async function argumentsOf(
  { completes }: Command,
  positional: readonly string[],
  last: string,
  online: () => Promise<Kubectl>,
): Promise<readonly string[]> {
  if (completes === undefined) return [];
  const kubectl = await online();
  if (completes === 'pod' || completes === 'node') return namesOf(kubectl, `${completes}s`);
  const slash = last.indexOf('/');
  if (slash > 0) {
    const type = last.slice(0, slash);
    return (await namesOf(kubectl, type)).map((name) => `${type}/${name}`);
  }
  const [type] = positional;
  if (typeof completes === 'object' && completes.types.length === 1)
    return namesOf(kubectl, completes.types[0] as string);
  if (type !== undefined) return type.includes('/') ? [] : namesOf(kubectl, type);
  if (completes !== 'resource') return completes.types;
  return (await kubectl.mapper.all()).filter(({ verbs }) => verbs.includes('get')).map(groupResource);
}

async function namesOf(kubectl: Kubectl, type: string): Promise<readonly string[]> {
  const mapping = await kubectl.mapper.ofArgument(type);
  const list = await kubectl.api.get<KubernetesList>(pathOf(mapping, kubectl.namespace), { query: { limit: 500 } });
  return list.items.map(({ metadata }) => metadata.name);
}
