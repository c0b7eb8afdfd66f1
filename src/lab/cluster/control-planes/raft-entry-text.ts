import type { MomentObject, RaftEntry, ResourceDefinition } from '../../../kubernetes/api/index.ts';
import { fromKeyText, prefixOf } from '../../../control-plane/apiserver/index.ts';
import type { Command, Step } from '../../../control-plane/etcd/index.ts';

type Description = Omit<RaftEntry['spec'], 'index' | 'term'>;

/** Who has asked for a write, and with which command. */
export type Author = Pick<Description, 'user' | 'command'>;

/** Names a write of an API server by its key and the revision that it replaces. Only one such write can succeed. */
export const writeName = (key: string, modRevision: number) => `${modRevision} ${key}`;

/** The components of Kubernetes have names that start with system:. */
export const isPerson = (user: string) => !user.startsWith('system:');

/** Says what the command of an entry does, and for whom. authors: by writeName. */
export function describeCommand(
  command: Command | undefined,
  authors: ReadonlyMap<string, Author>,
  resources: readonly ResourceDefinition[],
): Description {
  if (command === undefined) return { origin: 'Raft' };
  const writes = writesOf(command);
  const [write] = writes;
  if (write === undefined) return { origin: 'Raft', verb: command.type };
  const { key } = write;
  const object = objectAt(key, resources);
  const what = { key: fromKeyText(key), ...(object && { object }) };
  const conditions = command.type === 'transaction' ? command.conditions : [];
  const condition = conditions.find((each) => each.key === key && each.target === 'modRevision');
  // An API server always compares. So these come from etcdctl or from a restore.
  if (condition === undefined && writes.length > 1) return { origin: 'Person', verb: 'txn' };
  if (object === undefined || condition === undefined) return { origin: 'Person', verb: write.type, ...what };
  const author = authors.get(writeName(key, Number(condition.operand)));
  const isHeartbeat = object.resource === 'leases';
  return {
    origin: author?.user !== undefined && isPerson(author.user) ? 'Person' : isHeartbeat ? 'Heartbeat' : 'Component',
    verb: write.type === 'delete' ? 'delete' : condition.operand === 0 ? 'create' : 'update',
    ...what,
    ...author,
  };
}

function writesOf(command: Command): readonly Extract<Step, { type: 'put' | 'delete' }>[] {
  if (command.type === 'put' || command.type === 'delete') return [command];
  if (command.type !== 'transaction') return [];
  return [...command.success, ...command.failure].flatMap(writesOf);
}

function objectAt(key: string, resources: readonly ResourceDefinition[]): MomentObject | undefined {
  const definition = resources.find((each) => key.startsWith(prefixOf(each)));
  if (definition === undefined) return undefined;
  const { group, resource } = definition;
  const [name = '', namespace] = fromKeyText(key.slice(prefixOf(definition).length))
    .split('/')
    .reverse();
  return { ...(group !== '' && { group }), resource, ...(namespace !== undefined && { namespace }), name };
}
