/** Invented scenarios of a trial, as the panel gets them. */
import { message } from '../../src/base/index.ts';
import type {
  FindingView,
  PodEventType,
  PodRecord,
  RequestRecord,
  ScenarioView,
  TrialTarget,
  Weakness,
} from '../../src/editor/protocol/index.ts';
import { describeWeakness } from '../../src/why/index.ts';

type Times = Partial<Record<PodEventType, number>>;
type Outcome = Pick<RequestRecord, 'result' | 'pod'>;

const workloadOf = (name: string) => ({ kind: 'Deployment', name, namespace: 'default' });
export const shop = workloadOf('shop');
const store = workloadOf('store');
const targetOf = (workload = shop): TrialTarget => ({ url: `http://${workload.name}.default/`, workloads: [workload] });

const up: Times = { created: 0, started: 0, listening: 0, ready: 0, routed: 0 };
const stopsAt = (s: number): Times => ({ deleting: s, unrouted: s + 2, closed: s + 5, gone: s + 5.2 });
const startsAt = (s: number, readyAfter = 3): Times => ({
  created: s,
  started: s + 0.2,
  listening: s + 3,
  ready: s + readyAfter,
  routed: s + readyAfter,
});

/** Its times are seconds. */
function podOf(name: string, times: Times, workload = shop, node = 'node-1'): PodRecord {
  const events = Object.entries(times).map(([type, s]) => ({ type: type as PodEventType, atMs: Math.round(s * 1000) }));
  return { uid: name, name, workload, node, events: events.toSorted((a, b) => a.atMs - b.atMs) };
}

const isBetween = ({ events }: PodRecord, on: PodEventType, off: PodEventType, ms: number): boolean =>
  events.findLast(({ type, atMs }) => (type === on || type === off) && atMs <= ms)?.type === on;

interface Scene {
  readonly key: ScenarioView['key'];
  readonly seconds: number;
  readonly pods: readonly PodRecord[];
  readonly actions: Readonly<Record<string, number>>;
  readonly targets?: readonly TrialTarget[];
  /** In place of that of a pod that listens. */
  readonly resultAt?: (ms: number) => RequestRecord['result'] | undefined;
  /** Default: one for the losses of each target. */
  readonly weaknesses?: readonly Weakness[];
}

/** Sends 20 requests a second to each target, in turn to the pods that are routed. */
function play({ key, seconds, pods, actions, targets = [targetOf()], resultAt, weaknesses }: Scene): ScenarioView {
  const requests = Array.from({ length: seconds * 20 }, (_, count) =>
    targets.map(({ workloads }, target): RequestRecord => {
      const atMs = count * 50;
      const routed = pods.filter(
        (pod) => workloads.includes(pod.workload) && isBetween(pod, 'routed', 'unrouted', atMs),
      );
      const pod = routed[count % routed.length];
      const listens = pod !== undefined && isBetween(pod, 'listening', 'closed', atMs);
      const outcome: Outcome = { pod: pod?.uid, result: listens ? (resultAt?.(atMs) ?? 200) : 'refused' };
      return { ...outcome, target, atMs, durationMs: 2, isLost: outcome.result !== 200 };
    }),
  ).flat();
  const losses = targets.flatMap(({ workloads: [workload = shop] }, index): Weakness[] => {
    const lost = requests.filter(({ target, isLost }) => isLost && target === index).length;
    return lost === 0 ? [] : [{ type: 'lost-requests', workload, lost, sent: seconds * 20, durationMs: lost * 50 }];
  });
  const findings = (weaknesses ?? losses).map((weakness) => ({
    weakness,
    measurement: describeWeakness(key, weakness),
  }));
  const titles = Object.entries(actions).map(([title, s]) => ({ atMs: s * 1000, title: message('{0}', title) }));
  const record = {
    key,
    durationMs: seconds * 1000,
    requests,
    pods,
    actions: titles,
    expectedSinceMs: key.kind === 'outage' ? 0 : undefined,
  };
  return { key, state: findings.length > 0 ? 'failed' : 'passed', targets, record, findings, notes: [], before: [] };
}

const cause: Partial<FindingView> = {
  sentence: message('{0}', 'New pods got requests 3 s before they listened.'),
  advice: message(
    '{0}',
    'The container <b>shop</b> has no readinessProbe, so it counts as ready as soon as it starts.',
  ),
  place: 'k8s/app.yaml:14',
  lessonTitle: 'Probes',
  fix: {
    title: message('{0}', 'Add a readinessProbe'),
    hunks: [
      {
        place: 'k8s/app.yaml:22',
        lines: [
          '+          readinessProbe:',
          '+            httpGet:',
          '+              path: /',
          '+              port: 8080',
          '+            periodSeconds: 2',
          '+            timeoutSeconds: 3',
        ],
      },
    ],
    sideEffects: [],
  },
};
const withCause = (view: ScenarioView): ScenarioView => ({
  ...view,
  findings: view.findings.map((finding) => ({ ...finding, ...cause })),
});

const rollout = (...pods: readonly PodRecord[]): Scene => ({
  key: { kind: 'rollout', workload: shop },
  seconds: 14,
  pods,
  actions: { 'Roll out shop': 1 },
});

const many = ['checkout-and-payment-gateway-of-the-european-region', 'cart', 'search', 'front'].map(workloadOf);

const outage: Scene = {
  key: { kind: 'outage', workload: store },
  seconds: 30,
  pods: [
    podOf('shop-a', up),
    podOf('store-0', { ...up, deleting: 1, unrouted: 1, closed: 1, gone: 1.5 }, store),
    podOf('store-1', startsAt(21), store),
  ],
  actions: { 'Take store away': 1, 'Bring store back': 21 },
  resultAt: (ms) => (ms >= 1000 && ms < 24_000 ? 503 : undefined),
  weaknesses: [],
};

export const scenes = {
  sound: play(rollout(podOf('shop-a', { ...up, ...stopsAt(4) }), podOf('shop-b', startsAt(1)))),
  noReadiness: withCause(
    play(
      rollout(
        podOf('shop-7d9c6b5f4-x7k2p', { ...up, ...stopsAt(1.3) }),
        podOf('shop-7d9c6b5f4-m4qzt', { ...up, ...stopsAt(1.7) }),
        podOf('shop-5f8b7c9d6-b2nrw', startsAt(1, 0.3)),
        podOf('shop-5f8b7c9d6-h8vcd', startsAt(1.4, 0.3)),
      ),
    ),
  ),
  noPreStop: play(
    rollout(podOf('shop-a', { ...up, deleting: 4, closed: 4, gone: 4.1, unrouted: 6 }), podOf('shop-b', startsAt(1))),
  ),
  recreate: play(rollout(podOf('shop-a', { ...up, ...stopsAt(1) }), podOf('shop-b', startsAt(6.2)))),
  outage: play(outage),
  crash: play({
    ...outage,
    pods: [podOf('shop-a', { ...up, exited: 2 }), ...outage.pods.slice(1)],
    weaknesses: [{ type: 'crashed', workload: shop, pods: ['shop-a'] }],
  }),
  noRecovery: play({
    ...outage,
    resultAt: (ms) => (ms >= 1000 ? 503 : undefined),
    weaknesses: [{ type: 'no-recovery', workload: shop, pods: ['shop-a'] }],
  }),
  /** 20 pods, 4 targets and 4,800 requests. */
  crowded: withCause(
    play({
      key: { kind: 'drain' },
      seconds: 60,
      targets: many.map(targetOf),
      pods: many.flatMap((workload, index) => {
        const pod = (end: string, times: Times, node: number) =>
          podOf(`${workload.name}-7d9c6b5f4-${end}`, times, workload, `node-${node}`);
        const readyAfter = index % 2 === 0 ? 0.3 : 3;
        return [
          pod('aaaaa', { ...up, ...stopsAt(1) }, 1),
          pod('bbbbb', { ...up, ...stopsAt(25) }, 2),
          pod('ccccc', up, 3),
          pod('ddddd', startsAt(1, readyAfter), 3),
          pod('eeeee', startsAt(25, readyAfter), 1),
        ];
      }),
      actions: { 'Drain node-1': 1, 'Uncordon node-1': 24.8, 'Drain node-2': 25, 'Uncordon node-2': 59 },
    }),
  ),
} satisfies Record<string, ScenarioView>;
