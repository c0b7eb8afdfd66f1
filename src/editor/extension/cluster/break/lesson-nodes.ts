import { nodesToRepair, resourceRefs } from '../../../../kubernetes/api/index.ts';
import { unlessGone } from '../../../../kubernetes/client/index.ts';
import type { NodeLine } from '../../../lessons/index.ts';
import type { ClusterSession } from '../connection/session.ts';
import { runOnNode } from '../connection/run-command.ts';

/** Which lesson has set the nodes up. It is a file, because the API server may be down, and etcd restored or empty. */
export interface NodeMark {
  readonly lessonId: string;
  readonly sceneId: string;
}

const markNode = 'node-1';
const markFile = '/var/lib/drydock-lesson';

/** Undefined if no lesson has. Rejects if the node can't be reached. */
export async function readNodeMark(session: ClusterSession): Promise<NodeMark | undefined> {
  const text = await runOnNode(session, markNode, `cat ${markFile} 2>/dev/null || true`);
  const [, lessonId, sceneId = ''] = /^([a-z0-9.-]+) ([a-z0-9-]+)$/.exec(text.trim()) ?? [];
  return lessonId === undefined ? undefined : { lessonId, sceneId };
}

/** Runs a lesson's set-up lines, and then writes the mark. */
export const setUpNodes = (session: ClusterSession, lines: readonly NodeLine[], mark: NodeMark): Promise<void> =>
  runLines(session, [...lines, { ssh: markNode, run: `echo ${mark.lessonId} ${mark.sceneId} > ${markFile}` }]);

/** Removes the mark, and runs a lesson's clean-up lines. One that fails, as on a deleted node, must not block a reset. */
export async function cleanUpNodes(session: ClusterSession, lines: readonly NodeLine[]): Promise<void> {
  await runOnNode(session, markNode, `rm -f ${markFile}`);
  for (const line of lines) await runLines(session, [line]).catch(() => undefined);
}

/** Does what `drydock repair-nodes` does. */
export async function restoreNodes(session: Pick<ClusterSession, 'client'>): Promise<void> {
  const configs = session.client.resource(resourceRefs.NodeConfig);
  for (const name of await listNodesToRepair(session)) await unlessGone(configs.delete({ name }));
}

/** Faults can't be read while etcd has no quorum, which must not block a repair. */
export async function listNodesToRepair({ client }: Pick<ClusterSession, 'client'>): Promise<readonly string[]> {
  const configs = await client.resource(resourceRefs.NodeConfig).list();
  const faults = await client
    .resource(resourceRefs.Fault)
    .list()
    .catch(() => undefined);
  return nodesToRepair(configs.items, faults?.items ?? []);
}

async function runLines(session: ClusterSession, lines: readonly NodeLine[]): Promise<void> {
  for (const line of lines)
    await runOnNode(session, line.ssh, 'run' in line ? line.run : `until ${line.until.trim()}\ndo sleep 0.3; done`);
}
