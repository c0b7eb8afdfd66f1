import type { KubernetesList } from '../../../../kubernetes/api/index.ts';
import { type Call, type Command, command } from '../../command-line/command.ts';
import { completeWords, type Flag, type TypedLine } from '../../../shared/index.ts';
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
      const answer = await completeWords(findRoot(), words, {
        operands: (line) => argumentsOf(line, () => connect(call, line)),
        flagValues: (line, flag) => flagValues(call, flag, () => connect(call, line)),
      });
      await call.kubectl.write(answer);
    },
  });

function connect({ kubectl, flags, path }: Call, { values }: TypedLine): Promise<Kubectl> {
  const { namespace = '', context = '', kubeconfig = '' } = values;
  return createKubectl(kubectl.machine, { ...flags, namespace, context, kubeconfig }, path);
}

async function flagValues(call: Call, flag: Flag, online: () => Promise<Kubectl>): Promise<readonly string[]> {
  const { merged } = call.kubectl.config.loaded;
  const names = (items: readonly { readonly name: string }[]) => items.map(({ name }) => name);
  switch (flag.completes) {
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
  { command: { completes }, operands, last }: TypedLine<Command>,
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
  const [type] = operands;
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
