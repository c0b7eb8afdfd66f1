import type { ScenarioKey } from '../../../src/formats/messages/index.ts';
import type { CauseId } from '../../../src/why/index.ts';
import type { RemedyId } from '../../../src/why/trial/remedies.ts';
import { autoscaler, budgetOf, claimOf, quotaOf, server, shop, store, type Variation } from './apps.ts';

/** A weak app, and what a scenario must find in it. */
export interface RemedyCase {
  readonly name: string;
  readonly manifest: string;
  readonly scenario: ScenarioKey['kind'];
  /** The one that the scenario disturbs. Default: `shop`, and for an outage and data `store`. */
  readonly workload?: string;
  readonly cause: CauseId;
  /** The manifest after a person has followed advice that has no button. */
  readonly followed?: string;
}

type Row = readonly [RemedyCase, ...RemedyCase[]];

/** `change` is what a person does. */
const caseOf =
  (scenario: RemedyCase['scenario']) =>
  (name: string, cause: CauseId, weak: Variation, change?: Variation): RemedyCase => ({
    name,
    scenario,
    cause,
    manifest: shop(weak),
    ...(change && { followed: shop({ ...weak, ...change }) }),
  });
const rollout = caseOf('rollout');
const drain = caseOf('drain');
const outage = caseOf('outage');
const data = (name: string, cause: CauseId, manifest: string): RemedyCase => ({
  name,
  cause,
  manifest,
  scenario: 'data',
});

const slowStart = { start: 'sleep 3' };
const slowerThanHook = { start: 'sleep 9' };
const warmingUp = { start: '(sleep 3; touch /w/ok) &', answer: 'try_files /ok =503;' };
/** Each answer waits for the timeout of a silent server. */
const slowAnswers = {
  start: 'nc -lk -p 9000 -e sleep 9999 &',
  answer: 'proxy_pass http://127.0.0.1:9000; proxy_read_timeout 3s; error_page 504 =200 /alive;',
};
const one = { spec: 'replicas: 1', budget: '' };
const strategy = (replicas: number, limits: string): string =>
  `replicas: ${replicas}\nstrategy:\n  rollingUpdate: { ${limits} }`;
const term = 'topologyKey: kubernetes.io/hostname, labelSelector: { matchLabels: { app: shop } }';
const required = (side: string): string =>
  `affinity:\n  ${side}:\n    requiredDuringSchedulingIgnoredDuringExecution:\n      - { ${term} }`;
const together = `affinity:
  nodeAffinity:
    preferredDuringSchedulingIgnoredDuringExecution:
      - weight: 100
        preference: { matchExpressions: [{ key: kubernetes.io/hostname, operator: In, values: [node-1] }] }`;
const pinned = 'nodeSelector: { kubernetes.io/hostname: node-1 }';
const hostPort = 'ports: [{ containerPort: 8080, hostPort: 8080 }]';
const large = 'resources:\n  requests: { cpu: 2500m }';
const claimed = {
  pod: 'volumes:\n  - name: files\n    persistentVolumeClaim: { claimName: files }',
  container: 'volumeMounts: [{ name: files, mountPath: /files }]',
};
const mounted = 'volumeMounts:\n  - name: data\n    mountPath: /data';
const emptyDir = 'volumes:\n  - name: data\n    emptyDir: {}';
const template = `serviceName: store
volumeClaimTemplates:
  - metadata: { name: data }
    spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }`;
const set = { kind: 'StatefulSet', spec: template };
const kept = store({ ...set, container: mounted });
const reaches = 'nc -z -w 1 store 6379';
const caller = { more: [kept], start: `until ${reaches}; do sleep 1; done` };
const liveness = (handler: string): string => `livenessProbe:\n  ${handler}\n  periodSeconds: 2\n  timeoutSeconds: 2`;

/** Each remedy needs a row, and each case must pass its scenario once the remedy is followed. */
export const remedyCases: Readonly<Record<RemedyId, Row>> = {
  'add-readiness-probe': [
    rollout('pods that listen late', 'no-readiness-probe', { ...slowStart, probe: '' }),
    rollout('pods that answer with errors at first', 'no-readiness-probe', { ...warmingUp, probe: '' }),
    rollout('slow answers', 'no-readiness-probe', { ...slowAnswers, start: `${slowAnswers.start} sleep 3`, probe: '' }),
    rollout('a port with a name', 'no-readiness-probe', {
      ...slowStart,
      probe: '',
      container: 'ports: [{ name: web, containerPort: 8080 }]',
    }),
  ],
  'sharpen-readiness-probe': [
    rollout('a probe that runs true', 'early-readiness-probe', { ...slowStart, probe: 'exec: { command: ["true"] }' }),
    rollout('an open port', 'early-readiness-probe', { ...warmingUp, probe: 'tcpSocket: { port: 8080 }' }),
    rollout('another path', 'early-readiness-probe', warmingUp),
    rollout('another port', 'early-readiness-probe', {
      start: 'nc -lk -p 9090 -e true & sleep 3',
      probe: 'tcpSocket: { port: 9090 }',
    }),
  ],
  'probe-a-working-path': [
    rollout(
      'a home page that ends as a 404',
      'early-readiness-probe',
      { ...warmingUp, answer: 'if (-f /w/ok) { return 404; } return 503; } location = /ok {' },
      { probe: 'httpGet: { path: /ok, port: 8080 }' },
    ),
  ],
  'publish-only-ready': [
    rollout('a Service for all pods', 'unready-published', { ...slowStart, service: 'publishNotReadyAddresses: true' }),
  ],
  'add-pre-stop': [
    rollout('no hook', 'no-pre-stop', { preStop: '' }),
    drain('no hook in a drain', 'no-pre-stop', { preStop: '' }),
    rollout('no hook and no time', 'no-pre-stop', { preStop: '', pod: 'terminationGracePeriodSeconds: 0' }),
    rollout('no hook and slow answers', 'no-pre-stop', { preStop: '', ...slowAnswers }),
  ],
  'lengthen-pre-stop': [
    rollout('a short sleep', 'short-pre-stop', { preStop: 'sleep: { seconds: 1 }' }),
    rollout('a short command', 'short-pre-stop', { preStop: 'exec: { command: [sleep, "1"] }' }),
    rollout('a short script', 'short-pre-stop', { preStop: 'exec: { command: [sh, -c, "sleep 1 && echo bye"] }' }),
    rollout('answers that outlast the hook', 'requests-cut', { preStop: 'sleep: { seconds: 3 }', ...slowAnswers }),
  ],
  'replace-pre-stop': [
    rollout('a program that the image lacks', 'short-pre-stop', { preStop: 'exec: { command: [/opt/sleep, "5"] }' }),
  ],
  'sleep-first-in-hook': [
    rollout(
      'a hook that does not wait',
      'short-pre-stop',
      { preStop: 'exec: { command: [sh, -c, "echo bye"] }' },
      { preStop: 'exec: { command: [sh, -c, "sleep 5; echo bye"] }' },
    ),
  ],
  'raise-grace-period': [
    rollout('a grace period below the hook', 'hook-too-long', {
      preStop: 'exec: { command: [sleep, "5"] }',
      pod: 'terminationGracePeriodSeconds: 1',
    }),
    rollout('a hook that leaves no time', 'hook-too-long', {
      preStop: 'exec: { command: [sleep, "40"] }',
      stop: 'sleep 4; exit 0',
    }),
  ],
  'shorten-hook': [
    rollout(
      'a hook that never ends',
      'hook-too-long',
      { preStop: 'exec: { command: [tail, -f, /dev/null] }', stop: 'sleep 4; exit 0' },
      { preStop: 'exec: { command: [timeout, "5", tail, -f, /dev/null] }' },
    ),
  ],
  'handle-signal': [
    rollout(
      'PID 1 without a handler',
      'stop-ignored',
      { stop: '', last: 'exec tail -f /dev/null' },
      { stop: 'exit 0', last: 'wait' },
    ),
  ],
  'start-directly': [
    rollout(
      'a shell before the program',
      'stop-not-forwarded',
      { stop: '', serve: server, last: 'echo ended' },
      { serve: `exec ${server}` },
    ),
    rollout(
      'a loop in a file',
      'stop-not-forwarded',
      { stop: '', start: "echo 'while true; do sleep 60; done' >/w/loop.sh", last: 'sh /w/loop.sh' },
      {
        start: `echo "trap 'exit 0' TERM INT QUIT;" 'while true; do sleep 60 & wait $!; done' >/w/loop.sh`,
        last: 'exec sh /w/loop.sh',
      },
    ),
  ],
  'trap-signal': [
    rollout(
      'a shell that loops',
      'stop-ignored',
      { stop: '', last: 'while true; do sleep 60; done' },
      { start: "trap 'exit 0' TERM INT QUIT", last: 'while true; do sleep 60 & wait $!; done' },
    ),
  ],
  'end-handler': [
    rollout('a handler that never ends', 'stop-slow', { stop: 'sleep 1000' }, { stop: 'exit 0' }),
    rollout(
      'a handler that needs longer',
      'stop-slow',
      { stop: 'sleep 40; exit 0' },
      { pod: 'terminationGracePeriodSeconds: 60' },
    ),
  ],
  'roll-gradually': [
    rollout('Recreate', 'recreate', { ...slowStart, spec: 'replicas: 2\nstrategy: { type: Recreate }' }),
    rollout('Recreate with a pod on each node', 'recreate', {
      ...slowStart,
      spec: 'replicas: 3\nstrategy:\n  type: Recreate',
      pod: required('podAntiAffinity'),
    }),
  ],
  'limit-unavailable': [
    rollout('all may be missing', 'all-unavailable', { ...slowerThanHook, spec: strategy(2, 'maxUnavailable: 100%') }),
    rollout('one replica and no surge', 'all-unavailable', { ...slowerThanHook, spec: strategy(1, 'maxSurge: 0') }),
    rollout('a DaemonSet', 'all-unavailable', {
      ...slowStart,
      kind: 'DaemonSet',
      spec: 'updateStrategy:\n  rollingUpdate: { maxUnavailable: 3 }',
      budget: '',
    }),
    rollout('a DaemonSet on one node', 'all-unavailable', {
      ...slowStart,
      kind: 'DaemonSet',
      spec: '',
      pod: pinned,
      budget: '',
    }),
  ],
  'stop-one-first': [
    rollout('anti-affinity, and 25% of 3', 'rollout-no-room', {
      spec: 'replicas: 3',
      pod: required('podAntiAffinity'),
    }),
    rollout('a host port', 'rollout-no-room', { spec: strategy(3, 'maxUnavailable: 0'), container: hostPort }),
    rollout('full nodes', 'rollout-no-room', { spec: 'replicas: 3', container: large }),
    rollout('a full quota', 'rollout-no-room', { more: [quotaOf(2)] }),
  ],
  'add-replica': [
    drain('one replica', 'one-replica', { ...slowerThanHook, ...one }),
    drain('the default of replicas', 'one-replica', { ...slowerThanHook, spec: '' }),
    drain('an autoscaler’s minimum', 'one-replica', { ...slowerThanHook, spec: '', more: [autoscaler] }),
    rollout('a StatefulSet with one pod', 'one-replica', { ...slowStart, ...one, kind: 'StatefulSet' }),
    drain('a budget for the only pod', 'budget-blocks', { ...one, budget: 'minAvailable: 1' }),
    drain('no eviction of the only pod', 'budget-blocks', { ...one, budget: 'maxUnavailable: 0' }),
  ],
  'add-budget': [drain('pods on one node', 'no-budget', { ...slowerThanHook, pod: together, budget: '' })],
  'set-budget': [
    drain('minAvailable', 'budget-blocks', { budget: 'minAvailable: 2' }),
    drain('a percentage that is rounded up', 'budget-blocks', { budget: 'minAvailable: 80%' }),
    drain('maxUnavailable', 'budget-blocks', { budget: 'maxUnavailable: 0' }),
    drain('a budget that allows all', 'budget-allows-all', {
      ...slowerThanHook,
      pod: together,
      budget: 'maxUnavailable: 2',
    }),
    drain('a database’s budget', 'budget-blocks', { more: [kept, budgetOf('store', 'minAvailable: 1', 'store')] }),
  ],
  'keep-one-budget': [
    drain('two budgets', 'budgets-overlap', { more: [budgetOf('all', 'minAvailable: 1')] }, { more: [] }),
  ],
  'allow-other-nodes': [
    drain('a selector for one node', 'one-node', { pod: pinned, budget: '' }, { pod: '' }),
    drain('a selector and a budget', 'one-node', { pod: pinned }, { pod: '' }),
    drain('an affinity to each other', 'one-node', { pod: required('podAffinity') }, { pod: '' }),
  ],
  'share-data': [
    drain(
      'one replica with a claim',
      'one-replica',
      { ...slowerThanHook, ...one, ...claimed, more: [claimOf('files')] },
      { spec: 'replicas: 2', more: [claimOf('files', 'ReadWriteMany')] },
    ),
    rollout(
      'Recreate with a claim',
      'recreate',
      { ...slowStart, ...claimed, spec: 'strategy: { type: Recreate }', more: [claimOf('files')] },
      { spec: 'replicas: 2', more: [claimOf('files', 'ReadWriteMany')] },
    ),
    rollout(
      'a server with a claim for one pod',
      'volume-taken',
      { ...one, ...claimed, more: [claimOf('files', 'ReadWriteOncePod')] },
      { spec: 'replicas: 2', more: [claimOf('files', 'ReadWriteMany')] },
    ),
  ],
  recreate: [
    {
      name: 'a database with a claim for one pod',
      scenario: 'rollout',
      workload: 'store',
      cause: 'volume-taken',
      manifest: [
        store({ ...claimed, container: mounted.replace('data', 'files') }),
        claimOf('files', 'ReadWriteOncePod'),
      ].join('---\n'),
    },
  ],
  'prefer-apart': [
    rollout('anti-affinity on one node', 'pending-anti-affinity', {
      ...one,
      pod: `${pinned}\n${required('podAntiAffinity')}`,
    }),
  ],
  'remove-host-port': [
    rollout('a host port on one node', 'pending-port', { ...one, pod: pinned, container: hostPort }, { container: '' }),
  ],
  'request-less': [
    rollout(
      'one full node',
      'pending-cpu',
      { ...one, pod: pinned, container: large },
      { container: large.replace('2500', '500') },
    ),
  ],
  'raise-quota': [
    rollout('a quota for one pod', 'refused-quota', { ...one, more: [quotaOf(1)] }, { more: [quotaOf(2)] }),
  ],
  'catch-error': [
    outage(
      'a program that exits',
      'crash',
      { ...caller, last: `while ${reaches}; do sleep 1; done; echo Error: read ECONNRESET; exit 1` },
      { last: `while true; do ${reaches} || echo trying again; sleep 1; done` },
    ),
  ],
  reconnect: [
    outage(
      'a program that gives up',
      'no-reconnect',
      {
        ...caller,
        answer: 'if (-f /lost) { return 503; } return 200;',
        last: `while ${reaches}; do sleep 1; done; echo The client is closed; touch /lost; wait`,
      },
      { last: `while true; do if ${reaches}; then rm -f /lost; else touch /lost; fi; sleep 1; done` },
    ),
  ],
  'probe-only-the-port': [
    outage('a page that needs the store', 'liveness-needs-backing', {
      ...caller,
      answer: 'try_files /ok =503;',
      last: `while true; do if ${reaches}; then touch /w/ok; else rm -f /w/ok; fi; sleep 1; done`,
      container: liveness('httpGet: { path: /, port: 8080 }'),
    }),
  ],
  'probe-only-the-app': [
    outage(
      'a command that needs the store',
      'liveness-needs-backing',
      { ...caller, container: liveness(`exec: { command: [sh, -c, "${reaches}"] }`) },
      { container: liveness('exec: { command: [test, -e, /w/alive] }') },
    ),
  ],
  'add-claim': [
    data(
      'a StatefulSet without a volume',
      'data-ephemeral',
      store({ kind: 'StatefulSet', spec: 'serviceName: store' }),
    ),
    data('a Deployment without a volume', 'data-ephemeral', store()),
    data(
      'an emptyDir of a StatefulSet',
      'data-ephemeral',
      store({ kind: 'StatefulSet', pod: emptyDir, container: mounted }),
    ),
    data('an emptyDir of a Deployment', 'data-ephemeral', store({ pod: emptyDir, container: mounted })),
  ],
  'mount-claim': [data('a claim without a mount', 'volume-unmounted', store(set))],
  'move-mount': [
    data(
      'a claim at another path',
      'data-beside-volume',
      store({ ...set, container: mounted.replace('/data', '/var/lib/redis') }),
    ),
  ],
};
