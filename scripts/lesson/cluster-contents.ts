import { gatewayApiLabel } from '../../src/base/index.ts';
import { setSpeed } from '../../src/editor/extension/cluster/break/break-choices.ts';
import type { LabSession } from '../../src/editor/extension/cluster/connection/session.ts';
import { valueAt } from '../../src/editor/lessons/index.ts';
import { unlessGone } from '../../src/kubernetes/client/index.ts';
import { inquiryMs } from './learner.ts';
import { until } from './until.ts';

/** What a cluster writes down about itself, and images that were pulled. A reset leaves it. */
const records = [
  'events',
  'leases',
  'requesttraces',
  'moments',
  'schedulingdecisions',
  'trafficflows',
  'trafficgenerators',
  'controlplanes',
  'raftmembers',
  'raftentries',
  'restores',
  'packettraces',
  'failedcalls',
  'staleinputs',
  'usedsecrets',
  'podchanges',
  'accessreports',
  'csinodes',
  'nodeconfigs',
  'dockerimages',
  'dockeroverviews',
];
/** The Gateway API stays installed after a lesson, because the learner's own objects may use it by then. */
const gatewayApiObject =
  /^(?:(?:CustomResourceDefinition|APIService) \S+\.gateway\.networking\.k8s\.io|GatewayClass \/nginx)$/;
/** What `kubeadm init` makes in a real cluster. A lab gets it with its first bootstrap token, and keeps it. */
const bootstrapObject = /^(?:\w*Role\w* \S*\/kubeadm:\S+|ConfigMap kube-public\/cluster-info)$/;
/** After a drain or a Fault, these come back under other names. */
const replaceablePod = /^Pod kube-system\/(?:coredns|kube-proxy)-/;

/** The contents of a new cluster, once it has made its own objects. */
export async function restingContents(session: LabSession): Promise<readonly string[]> {
  let contents: readonly string[] = [];
  const isResting = async () => {
    const before = contents;
    contents = await contentsOf(session);
    return before.join() === contents.join();
  };
  await until(() => 'the new cluster keeps changing', isResting, inquiryMs);
  return contents;
}

/** Waits until the cluster has the contents that it had before. */
export async function assertContents(session: LabSession, before: readonly string[]): Promise<void> {
  let changed: readonly string[] = [];
  const isAsBefore = async () => {
    const now = await contentsOf(session);
    changed = [...now.filter((line) => !before.includes(line)), ...before.filter((line) => !now.includes(line))];
    if (changed.length > 0 && changed.every((line) => line.startsWith('Pod '))) {
      // Kubernetes takes up to a minute to collect the pods of a node that was removed.
      await setSpeed(session.client, 20);
      await session.clock.sleep(1000);
      await setSpeed(session.client, 1);
    }
    return changed.length === 0;
  };
  await until(
    () =>
      `the clean-up does not put the cluster back. List what the lesson makes in "resources":\n${changed.join('\n')}`,
    isAsBefore,
    inquiryMs,
  );
}

/** Every object of a cluster, with its labels and its spec. */
async function contentsOf({ client, discovery }: LabSession): Promise<readonly string[]> {
  const contents: string[] = [];
  for (const served of discovery.resources) {
    if (!served.verbs.has('watch') || records.includes(served.resource)) continue;
    // The kind Application goes with the lesson that has asked for it.
    const list = await unlessGone(client.resource(served).list());
    for (const object of list?.items ?? []) {
      const { namespace = '', name, labels } = object.metadata;
      const key = `${served.kind} ${namespace}/${name}`;
      const compared = [{ ...labels, [gatewayApiLabel]: undefined }, valueAt(object, 'spec')];
      if (replaceablePod.test(key)) contents.push(key.slice(0, key.lastIndexOf('-')));
      else if (!gatewayApiObject.test(key) && !bootstrapObject.test(key))
        contents.push(`${key} ${JSON.stringify(compared)}`);
    }
  }
  return contents;
}
