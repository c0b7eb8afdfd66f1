import { type Message, message } from '../../base/index.ts';
import { claimNamesOf, type Pod, podCondition } from '../../kubernetes/api/index.ts';
import { changeTo, createObject, openSource } from '../fixes.ts';
import { nearObject } from '../near-miss/live-objects.ts';
import { describeNearReference, meantName } from '../near-miss/references.ts';
import { sourceOf } from '../pod-source.ts';
import { kubernetesSays, wrongName } from '../proofs.ts';
import type { Diagnosis, Reason } from '../reason.ts';
import { type Rule, stateRule } from '../rule.ts';
import { explainUnknownNode, nodeNamesIn } from '../unknown-node.ts';
import { type HealthView, isOlderThan, refOf } from '../viewed-objects.ts';
import { claimQuietMs, claimReason } from './claim.ts';

type Finding = Diagnosis & Partial<Reason>;

/** A pod that waits for a claim or a volume. */
export const podVolumeRule: Rule<'Pod'> = stateRule('Pod', (pod, view) => {
  if (pod.status?.phase !== 'Pending' || pod.spec.volumes === undefined) return undefined;
  const isPlaced = pod.spec.nodeName !== undefined;
  const said = isPlaced ? mountMessage(pod, view) : podCondition(pod, 'PodScheduled')?.message;
  const finding = said === undefined ? undefined : (aboutClaim(said, pod, view) ?? aboutVolume(said, pod, view));
  if (said === undefined || finding === undefined) return undefined;
  const source = sourceOf(pod, view);
  return {
    health: 'warning',
    proof: kubernetesSays(said),
    ...finding,
    fixes: [...(finding.fixes ?? []), ...openSource(source)].slice(0, 2),
  };
});

/** True while a new pod may wait for its claims without a problem: they are often made a moment after it. */
export function waitsBrieflyForClaims(pod: Pod, view: HealthView): boolean {
  const said = podCondition(pod, 'PodScheduled')?.message ?? '';
  return /unbound immediate|waiting for ephemeral volume/.test(said) && !isOlderThan(pod, claimQuietMs, view);
}

/** Once the pod has its sandbox, its volumes are mounted, and older warnings about them are history. */
function mountMessage(pod: Pod, view: HealthView): string | undefined {
  if (podCondition(pod, 'PodReadyToStartContainers')?.status === 'True') return undefined;
  return view.warningsOf(pod).find(({ reason }) => reason === 'FailedMount' || reason === 'FailedAttachVolume')
    ?.message;
}

function aboutClaim(said: string, pod: Pod, view: HealthView): Finding | undefined {
  if (!/persistentvolume|persistent volumes|\bPVC\b/i.test(said)) return undefined;
  const { namespace } = pod.metadata;
  const missing = /persistentvolumeclaims? "([^"]+)" not found/.exec(said)?.[1];
  // The scheduler's words stay until it tries again, also after the claim has come.
  if (missing !== undefined && view.get('PersistentVolumeClaim', namespace, missing) === undefined)
    return missingClaim(missing, pod, view);
  for (const name of claimNamesOf(pod)) {
    const claim = view.get('PersistentVolumeClaim', namespace, name);
    const waits = {
      id: 'pending-claim' as const,
      sentence: message('This pod waits for its claim {0}.', name),
      short: message('waits for its claim'),
    };
    if (claim?.metadata.deletionTimestamp !== undefined)
      return { ...waits, more: message('The claim was deleted, so no new pod may use it.') };
    const cause = claim && claimReason(claim, view);
    if (cause !== undefined) return { ...cause, ...waits, object: refOf(pod, 'Pod'), cause: cause.object };
  }
  return undefined;
}

function missingClaim(name: string, pod: Pod, view: HealthView): Finding {
  const { namespace } = pod.metadata;
  const target = { kind: 'PersistentVolumeClaim', name, namespace } as const;
  const miss = nearObject(target, view, (claim) => view.podsUsing(claim).length === 0);
  const near = meantName(miss);
  const source = sourceOf(pod, view);
  const index =
    pod.spec.volumes?.findIndex(({ persistentVolumeClaim }) => persistentVolumeClaim?.claimName === name) ?? 0;
  const spec = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
  const manifest = { apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata: { name, namespace }, spec };
  const create = createObject(name, manifest);
  const about = {
    id: 'claim-missing' as const,
    sentence: message('There is no {0} called “{1}”.', 'PersistentVolumeClaim', name),
    short: message('no such claim'),
  };
  // A StatefulSet's claims have similar names, and its pods have more volumes than its template.
  if (miss === undefined || source?.ref.kind === 'StatefulSet') return { ...about, fixes: [create] };
  const more = describeNearReference(target, miss);
  if (near === undefined) return { ...about, more, fixes: [create] };
  const path = source && [...source.path, 'volumes', index, 'persistentVolumeClaim', 'claimName'];
  return {
    ...about,
    more,
    proof: wrongName(name, near),
    fixes: [...changeTo(near, source?.ref, path), ...(miss.differs === 'number' ? [create] : [])],
  };
}

/** The advice for a file or folder that a volume of the node lacks. */
export const createOnNode = ({ spec }: Pod, path: string): Message =>
  message(
    'A hostPath or local volume is on the pod’s node, not on your computer or another node. Type “{0}”, and create {1} there.',
    `ssh ${spec.nodeName}`,
    path,
  );

/** Lists the nodes, if each volume that one of the pod's claims has or could get is on an unknown node. */
function explainVolumeNode(pod: Pod, view: HealthView): Message | undefined {
  for (const name of claimNamesOf(pod)) {
    const { volumeName, storageClassName } =
      view.get('PersistentVolumeClaim', pod.metadata.namespace, name)?.spec ?? {};
    const volumes = [...(view.list('PersistentVolume') ?? [])].filter(({ metadata, spec, status }) =>
      volumeName
        ? metadata.name === volumeName
        : status?.phase === 'Available' && spec.storageClassName === storageClassName,
    );
    const names = volumes.map(({ spec }) => nodeNamesIn(spec.nodeAffinity?.required));
    const unknown = names.every((each) => each.length > 0) ? explainUnknownNode(names.flat(), view) : undefined;
    if (unknown !== undefined) return unknown;
  }
  return undefined;
}

function aboutVolume(said: string, pod: Pod, view: HealthView): Finding | undefined {
  const taken = {
    id: 'volume-taken' as const,
    sentence: message('Another pod has the volume that this pod needs.'),
    short: message('volume in use'),
  };
  if (said.includes('Multi-Attach'))
    return {
      ...taken,
      more: message(
        'ReadWriteOnce means one node at a time. Run one replica with the strategy Recreate, or use a claim with ReadWriteMany.',
      ),
    };
  if (said.includes('ReadWriteOncePod'))
    return { ...taken, more: message('ReadWriteOncePod means one pod at a time.') };
  if (
    /PersistentVolume's node affinity|no available volume zone|available persistent volumes to bind|NodeAffinity check/.test(
      said,
    )
  ) {
    const next = explainVolumeNode(pod, view);
    return {
      id: 'volume-elsewhere',
      sentence: message('No node can both run this pod and access its volume.'),
      more: message('Some volumes can be used only on one node, or in one zone.'),
      ...(next && { next }),
      short: message('volume is elsewhere'),
    };
  }
  const failed = { health: 'error', short: message('no volume') } as const;
  if (said.includes('mount.nfs: '))
    return {
      ...failed,
      id: 'volume-nfs',
      sentence: message('The NFS server does not give this pod its folder.'),
      more: message(
        'On the serving node, the folder must exist, and {2} must allow {0}. Then run “{1}” there.',
        pod.spec.nodeName ?? '',
        'systemctl restart nfs-server',
        '/etc/exports',
      ),
    };
  const [, checked, local] = /hostPath type check failed: (.+) is not a|path "(.+)" does not exist/.exec(said) ?? [];
  if ((checked ?? local) !== undefined)
    return {
      ...failed,
      id: 'volume-path',
      sentence: message('The node does not have {0}.', checked ?? local ?? ''),
      more: !said.includes('is not a directory')
        ? createOnNode(pod, checked ?? local ?? '')
        : message(
            'This path is on the node, not on your computer. A hostPath with the type DirectoryOrCreate makes a folder there.',
          ),
    };
  const [, kind, driver] = /volumes of kind (\w+) are not available|driver name (\S+) not found/.exec(said) ?? [];
  if ((kind ?? driver) === undefined) return undefined;
  return {
    ...failed,
    id: 'volume-unavailable',
    sentence: message('This cluster has no storage of the kind {0}.', kind ?? driver ?? ''),
    more: message('Use a PersistentVolumeClaim of the default class instead.'),
  };
}
