import { type Disposable, say, toDisposable, addTo } from '../../../base/index.ts';
import {
  type Event,
  explainStopWait,
  findStopWait,
  type KubernetesObject,
  type Pod,
  stopQuietMs,
} from '../../../kubernetes/api/index.ts';
import type { Kubectl } from '../kubectl.ts';

/** The pods that a command may be waiting for. */
interface PodScope {
  readonly namespace: string;
  readonly query: Readonly<Record<string, string>>;
  readonly isNamespaceDeleted?: boolean;
}

/** The pause between two looks doubles up to this. */
const pauseMsMax = 8000;

/** For each command: the uids of the pods that it has explained. */
const explained = new WeakMap<Kubectl, Set<string>>();

/** Until disposed, says on stderr why pods that hold up an object are still stopping. A short wait sends no request. */
export function hintAtStoppingPods(kubectl: Kubectl, latest: () => KubernetesObject | undefined): Disposable {
  const ended = new AbortController();
  const keepLooking = async (): Promise<void> => {
    for (let pauseMs = stopQuietMs; ; pauseMs = Math.min(2 * pauseMs, pauseMsMax)) {
      await kubectl.machine.clock.sleep(pauseMs, ended.signal);
      if (ended.signal.aborted) return;
      const object = latest();
      const scope = object && podsHoldingUp(object);
      if (scope !== undefined) await hintOnce(kubectl, scope, ended.signal);
    }
  };
  keepLooking().catch(() => undefined); // a user who may not list pods or events gets no hint
  return toDisposable(() => ended.abort());
}

function podsHoldingUp({ kind, metadata, spec }: KubernetesObject & { readonly spec?: unknown }): PodScope | undefined {
  const { name, namespace = '', deletionTimestamp } = metadata;
  const isDeleted = deletionTimestamp !== undefined;
  if (kind === 'Pod') return isDeleted ? { namespace, query: { fieldSelector: `metadata.name=${name}` } } : undefined;
  if (kind === 'Namespace') return isDeleted ? { namespace: name, query: {}, isNamespaceDeleted: true } : undefined;
  const { selector, strategy } = (spec ?? {}) as {
    readonly selector?: { readonly matchLabels?: Readonly<Record<string, string>> };
    readonly strategy?: { readonly type?: string };
  };
  // A rolling update of a Deployment does not wait for its old pods.
  const waitsForOldPods = kind === 'StatefulSet' || kind === 'DaemonSet' || strategy?.type === 'Recreate';
  if (selector?.matchLabels === undefined || !(isDeleted || waitsForOldPods)) return undefined;
  const labelSelector = Object.entries(selector.matchLabels)
    .map((pair) => pair.join('='))
    .join();
  return { namespace, query: { labelSelector } };
}

async function hintOnce(
  kubectl: Kubectl,
  { namespace, query, isNamespaceDeleted = false }: PodScope,
  ended: AbortSignal,
): Promise<void> {
  const { api, machine } = kubectl;
  const known = explained.get(kubectl) ?? new Set<string>();
  explained.set(kubectl, known);
  const path = `/api/v1/namespaces/${namespace}`;
  const { items } = await api.get<{ readonly items: readonly Pod[] }>(`${path}/pods`, { query });
  const pods = items.filter(({ metadata }) => metadata.deletionTimestamp !== undefined && !known.has(metadata.uid));
  if (pods.length === 0) return;
  const events = await api.get<{ readonly items: readonly Event[] }>(`${path}/events`);

  const namesByText = new Map<string, string[]>();
  for (const pod of pods) {
    const own = events.items.filter(({ involvedObject }) => involvedObject.uid === pod.metadata.uid);
    const wait = findStopWait(pod, own, isNamespaceDeleted);
    if (wait === undefined) continue;
    known.add(pod.metadata.uid);
    const { sentence, more } = explainStopWait(wait);
    addTo(namesByText, `${say(sentence, machine.errors.t)} ${say(more, machine.errors.t)}`, `pod/${pod.metadata.name}`);
  }
  for (const [text, names] of namesByText) if (!ended.aborted) await kubectl.tell(`hint: ${names.join(', ')}: ${text}`);
}
