import { type Node, nodeNumber } from '../../kubernetes/api/index.ts';
import { flag } from '../shared/index.ts';
import { type Command, defineCommand } from './run-command.ts';
import { checkExitCode, type Session } from './session.ts';

const nodeFlag = flag.text('The node, such as node-2 or minikube-m02. Default: the first', { short: 'n' });

/** `minikube ip`. */
export const ip: Command = defineCommand({
  summary: "Print a node's IP address. It is reachable from this terminal, but not from a browser",
  flags: { node: nodeFlag },
  run: async (session, { node }) => session.print([internalIp(await findNode(session, node))]),
});

/** `minikube ssh`. */
export const ssh: Command = defineCommand({
  summary: 'Open a shell on a node, or run a command there',
  usage: '[--] [COMMAND...]',
  flags: { node: nodeFlag, 'native-ssh': flag.noEffect(flag.boolean('the terminal has one ssh')) },
  flagsFirst: true,
  async run(session, { node }, words) {
    // The command keeps its own flags, as in `df -h`. Only a node at its end is minikube's.
    const lastNode = /^(?:-n|--node) (node-\d+|(?:minikube-)?m\d+|minikube)$/.exec(words.slice(-2).join(' '))?.[1];
    const command = lastNode === undefined ? words : words.slice(0, -2);
    const args = [(await findNode(session, lastNode ?? node)).metadata.name, ...command];
    const isPlain = node === '' && words.length === 0;
    if (isPlain && (await listNodes(session)).length > 1)
      await session.note(session.t('If your tutorial needs a single node, run: minikube start --nodes=1'));
    checkExitCode((await session.machine.run({ command: '/usr/bin/ssh', args })).exitCode);
  },
});

/** The lab's nodes in numeric order. A Node that a user has created under another name has no machine. */
export async function listNodes(session: Session): Promise<readonly Node[]> {
  const numberOf = ({ metadata }: Node) => nodeNumber(metadata.name) ?? 0;
  const all = await session.list<Node>('/api/v1/nodes');
  return all.filter((each) => numberOf(each) > 0).sort((a, b) => numberOf(a) - numberOf(b));
}

/** The names of the lab's nodes in numeric order. */
export async function nodeNames(session: Session): Promise<readonly string[]> {
  return (await listNodes(session)).map(({ metadata }) => metadata.name);
}

/** True if the node's Ready condition is true. */
export function isReady({ status }: Node): boolean {
  return status?.conditions?.find(({ type }) => type === 'Ready')?.status === 'True';
}

/** Also accepts minikube's own names: minikube, minikube-m02 and m02. */
export async function findNode(session: Session, typed: string): Promise<Node> {
  const nodes = await listNodes(session);
  const name = typed.replace(/^(?:.+-)?m0?(\d+)$/, 'node-$1');
  const found = name === '' || name === 'minikube' ? nodes[0] : nodes.find(({ metadata }) => metadata.name === name);
  if (found === undefined)
    throw new Error(session.t('There is no node "{0}". See: minikube node list', typed || 'node-1'));
  return found;
}

/** The node's address in the simulated network. */
export function internalIp({ status }: Node): string {
  return status?.addresses?.find(({ type }) => type === 'InternalIP')?.address ?? '';
}
