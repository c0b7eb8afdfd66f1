import type { Disposable } from '../../../base/index.ts';
import { parseTime, type Pod } from '../../../kubernetes/api/index.ts';
import type { Transport } from '../../../kubernetes/client/index.ts';
import type { Clock } from '../../../platform/index.ts';

/**
 * The service account tokens of pods. A token is requested when the pod starts, and again before it expires.
 * Kubernetes: kubelet/token, Manager.
 */
export interface TokenManager extends Disposable {
  /** Requests a pod's token for an audience, unless it is here already. Rejects with StatusError. */
  request(pod: Pod, audience: string, expirationSeconds: number, onRefresh: () => void): Promise<void>;
  /**
   * Returns the newest token that request() got, or undefined if there is none. The token may be signed only when the
   * function is called.
   */
  token(pod: Pod, audience: string): (() => string) | undefined;
  forget(uid: string): void;
}

interface TokenEntry {
  /** Not the pod itself: its first version would stay in memory. */
  readonly namespace: string;
  readonly podName: string;
  readonly podUid: string;
  readonly account: string;
  readonly audience: string;
  readonly expirationSeconds: number;
  answer: TokenAnswer | undefined;
  /** When to request a new token: after 80 % of its life, but after one day at the latest. */
  refreshAtMs: number;
  onRefresh: () => void;
}

/** The parts of a TokenRequest's status that are used. */
interface TokenAnswer {
  readonly token: string;
  readonly expirationTimestamp: string;
}

const dayMs = 86_400_000;
const retryMs = 60_000;
const lookMs = 60_000;

/** The token manager of one node, with one timer for all tokens. */
export function createTokenManager(transport: Transport, clock: Clock): TokenManager {
  let isDisposed = false;
  const byPod = new Map<string, readonly TokenEntry[]>();
  let timer: Disposable | undefined;
  let timerAtMs = Number.POSITIVE_INFINITY;

  const ask = async (entry: TokenEntry) => {
    const answer = (await transport.request({
      verb: 'create',
      group: '',
      version: 'v1',
      resource: 'serviceaccounts',
      subresource: 'token',
      namespace: entry.namespace,
      name: entry.account,
      body: {
        apiVersion: 'authentication.k8s.io/v1',
        kind: 'TokenRequest',
        metadata: {},
        spec: {
          audiences: entry.audience === '' ? [] : [entry.audience],
          expirationSeconds: entry.expirationSeconds,
          boundObjectRef: { kind: 'Pod', apiVersion: 'v1', name: entry.podName, uid: entry.podUid },
        },
      },
    })) as { readonly status: TokenAnswer };
    entry.answer = answer.status;
    const lifeMs = parseTime(answer.status.expirationTimestamp) - clock.nowMs();
    entry.refreshAtMs = clock.nowMs() + Math.max(retryMs, Math.min(lifeMs * 0.8, dayMs));
    arm(entry.refreshAtMs);
  };
  // Sets the one timer for all pods of the node.
  const arm = (atMs: number) => {
    if (isDisposed || atMs >= timerAtMs) return;
    timer?.dispose();
    timerAtMs = atMs;
    // When a laptop wakes up, its clock has jumped, but timers have not. So look every minute, as upstream's kubelet
    // does.
    timer = clock.schedule(Math.min(lookMs, Math.max(0, atMs - clock.nowMs())), refreshDue);
  };
  const refreshDue = () => {
    const [nowMs, dueMs] = [clock.nowMs(), timerAtMs];
    timerAtMs = Number.POSITIVE_INFINITY;
    if (nowMs < dueMs) return arm(dueMs);
    for (const entries of byPod.values()) {
      for (const entry of entries) {
        if (entry.refreshAtMs > nowMs) {
          arm(entry.refreshAtMs);
          continue;
        }
        ask(entry).then(
          () => entry.onRefresh(),
          () => {
            entry.refreshAtMs = clock.nowMs() + retryMs;
            arm(entry.refreshAtMs);
          },
        );
      }
    }
  };
  const entryOf = ({ metadata }: Pod, audience: string) =>
    byPod.get(metadata.uid)?.find((entry) => entry.audience === audience);
  return {
    async request(pod, audience, expirationSeconds, onRefresh) {
      if (entryOf(pod, audience) !== undefined) return;
      const { namespace = '', name, uid } = pod.metadata;
      if (!byPod.has(uid)) byPod.set(uid, []);
      const entry: TokenEntry = {
        namespace,
        podName: name,
        podUid: uid,
        account: pod.spec.serviceAccountName ?? 'default',
        audience,
        expirationSeconds,
        answer: undefined,
        refreshAtMs: 0,
        onRefresh,
      };
      await ask(entry);
      const others = byPod.get(uid)?.filter((other) => other.audience !== audience); // undefined: the pod has gone
      if (others !== undefined) byPod.set(uid, others.concat(entry));
    },
    token(pod, audience) {
      const answer = entryOf(pod, audience)?.answer;
      return answer === undefined ? undefined : () => answer.token;
    },
    forget(uid) {
      if (!byPod.delete(uid) || byPod.size > 0) return;
      timer?.dispose();
      timerAtMs = Number.POSITIVE_INFINITY;
    },
    dispose() {
      isDisposed = true;
      timer?.dispose();
      byPod.clear();
    },
  };
}
