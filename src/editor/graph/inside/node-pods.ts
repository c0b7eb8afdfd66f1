import { isSystemNamespace, type ObjectRef } from '../../../kubernetes/api/index.ts';
import type { Census } from '../census.ts';
import type { PodItem } from '../graph-item.ts';
import type { PodLook } from '../pod-set.ts';
import { phaseAt, type ReplayFrame, type ReplayPod } from './replay.ts';

/** A pod in the diagram. */
export interface InsidePod {
  readonly namespace: string;
  readonly name: string;
  /** assigned: it has a node, whose kubelet has not started it yet. */
  readonly look: PodLook | 'assigned';
  /** Undefined for a pod of a replay that the cluster does not have at this moment. */
  readonly item: PodItem | undefined;
  /** In RFC 3339. '' for a pod that is gone, and was there before the replay. */
  readonly createdAt: string;
  /** The replay or the lesson is about it. */
  readonly isChosen: boolean;
  /** The lesson's step is about it, or about its app. */
  readonly isSubject?: boolean;
}

/** The pods of a cluster, as the diagram shows them. */
export interface PodsByNode {
  /** The user's pods. '' is for those without a node. */
  readonly own: ReadonlyMap<string, readonly InsidePod[]>;
  /** The pods of Kubernetes itself. */
  readonly system: readonly PodItem[];
}

/** What decides which pods are shown, and how. */
export interface PodOptions {
  /** Pods are shown as they were at this step. Undefined: as the census has them. */
  readonly frame: ReplayFrame | undefined;
  /** The pods that the replay or the lesson is about, as namespace/name. */
  readonly chosen: ReadonlySet<string>;
  /** The pods that show the step's subject, as namespace/name. They are drawn even if they are Kubernetes' own. */
  readonly subjects: ReadonlySet<string>;
  /** The ids of apps that are left out. */
  readonly hiddenApps?: ReadonlySet<string> | undefined;
}

/** `default/web-x6rvd` */
export const podKeyOf = ({ namespace = '', name }: Pick<ObjectRef, 'namespace' | 'name'>): string =>
  `${namespace}/${name}`;

/** Sorts all pods by their nodes, in one pass. */
export function podsByNode(census: Census, { frame, chosen, subjects, hiddenApps }: PodOptions): PodsByNode {
  const own = new Map<string, InsidePod[]>();
  const system: PodItem[] = [];
  const add = (node: string, pod: InsidePod): void => {
    if (!own.has(node)) own.set(node, []);
    own.get(node)?.push(pod.isChosen && subjects.has(podKeyOf(pod)) ? { ...pod, isSubject: true } : pod);
  };
  const replayed = new Set(frame?.replay.pods.map(podKeyOf));
  for (const { id, sets, namespace } of census.apps) {
    if (hiddenApps?.has(id)) continue;
    const isSystem = isSystemNamespace(namespace);
    for (const { pods } of sets)
      for (const [node, { slots }] of pods.cells)
        for (const pod of slots) {
          if (pod === undefined || pod.isDeleted === true) continue;
          const { item } = pod;
          const key = chosen.size + replayed.size === 0 ? '' : podKeyOf(item);
          if (isSystem) system.push(item);
          if (isSystem && !subjects.has(key)) continue;
          // The replay may not know a new pod yet, so its age decides.
          if (!replayed.has(key) && (frame === undefined || item.createdAt < frame.replay.startedAt))
            add(node, {
              namespace,
              name: item.name,
              look: census.lookOf(pod),
              item,
              createdAt: item.createdAt,
              isChosen: chosen.has(key),
            });
        }
  }
  for (const pod of frame?.replay.pods ?? []) {
    const shown = frame && replayedPod(census, pod, frame);
    if (shown !== undefined) add(...shown);
  }
  return { own, system };
}

function replayedPod(
  census: Census,
  pod: ReplayPod,
  { replay, index }: ReplayFrame,
): readonly [node: string, pod: InsidePod] | undefined {
  const { namespace, name, isNew, node } = pod;
  const phase = phaseAt(pod, index);
  if (phase === 'removed' || (phase === undefined && isNew)) return undefined;
  const live = census.podOf(census.uidOf({ namespace, name }) ?? '');
  const now = live === undefined ? 'ready' : census.lookOf(live);
  // A pod that is deleted later in the replay, or after it, has not ended yet.
  const reported = now === 'ending' || now === 'deleted' ? 'ready' : now;
  const looks = { created: 'waiting', bound: 'assigned', started: 'starting', ending: 'ending', reported } as const;
  const createdAt = live?.item.createdAt ?? (isNew ? replay.startedAt : '');
  const place = phase === 'created' ? '' : (node ?? live?.item.node ?? '');
  return [place, { namespace, name, look: looks[phase ?? 'reported'], item: live?.item, createdAt, isChosen: true }];
}
