import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { builtinResources, type Event, resourceRefs } from '../../src/kubernetes/api/index.ts';
import { createClient, createInformerFactory } from '../../src/kubernetes/client/index.ts';
import { logFacts, type Reason, stateOf } from '../../src/why/index.ts';
import { findReasons } from '../../src/why/keeper/index.ts';
import { realClock } from '../../src/platform/real/index.ts';
import { formatFindings } from '../../src/tools/why/findings.ts';
import { apps } from '../long/real-node/apps.ts';
import { type Recording, recordingFile } from '../long/real-node/check-app.ts';
import { say, tell } from './clinic.ts';
import { type CauseFacts, factsOf } from './expect-cause.ts';

/* Why? on what a real kubelet has reported. `UPDATE=1 npm run test:long walks/real-node` records it again. */

const load = (name: string): Recording => JSON.parse(readFileSync(recordingFile(name), 'utf8'));
const find = ({ objects }: Recording, kind: string, reason?: string): any =>
  objects.find((each) => each.kind === kind && (each as Event).reason === reason);
const adding = (recording: Recording, event: Event): Recording => ({
  ...recording,
  objects: [...recording.objects, { ...event, metadata: { ...event.metadata, name: 'added', uid: 'added' } }],
});
const idsOf = async (recording: Recording): Promise<string[]> => (await why(recording)).map(({ id }) => id);

async function why({ time, log, objects }: Recording): Promise<readonly Reason[]> {
  const client = createClient({
    async request({ resource, query }) {
      const kind = builtinResources.find((each) => each.resource === resource)?.kind;
      const [field = '', value] = query?.fieldSelector?.split('=') ?? [];
      const items = objects.filter((each: any) => each.kind === kind && each[field] === value);
      return { metadata: { resourceVersion: '' }, items: structuredClone(items) };
    },
    watch: () => ({ dispose: () => undefined }),
  });
  const informers = createInformerFactory({ client, clock: realClock });
  informers.start();
  return findReasons({
    isOtherCluster: true,
    namespace: objects[0]?.metadata.namespace,
    informer: informers.informer,
    events: (fieldSelector) => informers.informer<Event>(resourceRefs.Event, { fieldSelector }),
    nowMs: () => Date.parse(time),
    readLog: async () => log,
    wantsLogOf: () => true,
  }).finally(() => informers.dispose());
}

const causes: Readonly<Record<string, readonly CauseFacts[]>> = {
  good: [],
  'long-pull': [
    {
      id: 'image-pulling',
      health: 'warning',
      object: 'Pod app-…',
      field: 'Deployment app: spec.template.spec.containers.0.image',
    },
    { id: 'service-not-ready', health: 'warning', object: 'Service app' },
  ],
  'load-balancer': [{ id: 'service-pending', health: 'warning', object: 'Service app', field: 'spec.type' }],
  completed: [{ id: 'crash-done', health: 'error', object: 'Pod app-…' }],
  crash: [
    {
      id: 'crash',
      health: 'error',
      object: 'Pod app-…',
      field: 'Deployment app: spec.template.spec.containers.0.command',
    },
  ],
  'no-image': [
    {
      id: 'image-name',
      health: 'error',
      object: 'Pod app-…',
      field: 'Deployment app: spec.template.spec.containers.0.image',
    },
  ],
  'no-config': [
    {
      id: 'config-missing',
      health: 'error',
      object: 'Pod app-…',
      field: 'Deployment app: spec.template.spec.containers.0.envFrom.0.configMapRef.name',
      fixes: [
        {
          create: {
            apiVersion: 'v1',
            kind: 'ConfigMap',
            metadata: { name: 'settings', namespace: 'no-config' },
            data: {},
          },
        },
      ],
    },
  ],
  'no-secret': [
    {
      id: 'config-missing',
      health: 'error',
      object: 'Pod app-…',
      field: 'Deployment app: spec.template.spec.volumes.0.secret.secretName',
    },
  ],
  'probe-port': [
    {
      id: 'probe-port',
      health: 'warning',
      object: 'Pod app-…',
      field: 'Deployment app: spec.template.spec.containers.0.readinessProbe.httpGet.port',
      fixes: [
        { change: 'Deployment app', set: { 'spec.template.spec.containers.0.readinessProbe.httpGet.port': 8080 } },
      ],
    },
  ],
  memory: [
    {
      id: 'crash-memory',
      health: 'error',
      object: 'Pod app-…',
      field: 'Deployment app: spec.template.spec.containers.0.resources.limits.memory',
      fixes: [{ change: 'Deployment app', set: { 'spec.template.spec.containers.0.resources.limits.memory': '64Mi' } }],
    },
  ],
  'bad-command': [
    {
      id: 'command-one-string',
      health: 'error',
      object: 'Pod app-…',
      field: 'Deployment app: spec.template.spec.containers.0.command.0',
      fixes: [{ change: 'Deployment app', set: { 'spec.template.spec.containers.0.command': ['sleep', '3600'] } }],
    },
  ],
  'non-root': [
    {
      id: 'runs-as-root',
      health: 'error',
      object: 'Pod app-…',
      field: 'Deployment app: spec.template.spec.containers.0.securityContext.runAsNonRoot',
      fixes: [{ change: 'Deployment app', set: { 'spec.template.spec.containers.0.securityContext.runAsUser': 1000 } }],
    },
  ],
  'removed-log': [{ id: 'crash', health: 'error', object: 'Pod app', field: 'spec.containers.0.command' }],
  'removed-container': [{ id: 'crash', health: 'error', object: 'Pod app', field: 'spec.containers.0.command' }],
};

it.each(Object.entries(apps))('explains the recorded app %s', async (namespace, app) => {
  const reasons = await why(load(namespace));
  expect(reasons.map(factsOf)).toStrictEqual(causes[namespace]);
  const report = formatFindings({ reasons, unexplained: [], gaps: new Map(), namespace, subject: undefined }, say);
  expect(report).toContain(app.why);
  await expect(report.replace(/app-\w+-\w{5}|[\da-f-]{36,}/g, '…')).toMatchFileSnapshot(
    `testdata/real-node/${namespace}.txt`,
  );
});

describe('a long pull', () => {
  it('is not blamed on a postStart hook', async () => {
    const recording = load('long-pull');
    find(recording, 'Pod').spec.containers[0].lifecycle = { postStart: { exec: { command: ['true'] } } };
    expect((await why(recording))[0]).toMatchObject({
      id: 'image-pulling',
      sentence: { text: 'The node is still pulling the image {0}.' },
    });
  });

  it('has no reason at its start, nor after its end', async () => {
    const recording = load('long-pull');
    const pulling = find(recording, 'Event', 'Pulling');
    expect(await idsOf(adding(recording, { ...pulling, lastTimestamp: recording.time }))).toEqual([]);
    expect(await idsOf(adding(recording, { ...pulling, reason: 'Pulled' }))).toEqual([]);
  });

  it('does not end with the pull of another container', async () => {
    const recording = load('long-pull');
    const pulling = find(recording, 'Event', 'Pulling');
    const involvedObject = { ...pulling.involvedObject, fieldPath: 'spec.initContainers{setup}' };
    expect(await idsOf(adding(recording, { ...pulling, involvedObject, reason: 'Pulled' }))).toContain('image-pulling');
  });
});

describe('a pending LoadBalancer', () => {
  it('has no reason while it is new, nor with an address', async () => {
    const recording = load('load-balancer');
    const service = find(recording, 'Service');
    expect(await idsOf({ ...recording, time: service.metadata.creationTimestamp })).toEqual([]);
    service.status.loadBalancer.ingress = [{ hostname: 'localhost' }];
    expect(await idsOf(recording)).toEqual([]);
  });

  it('quotes the error of a cloud in place of the usual causes', async () => {
    const recording = load('load-balancer');
    const failure = { type: 'Warning', reason: 'SyncLoadBalancerFailed', message: 'quota exceeded' };
    const event = {
      ...find(recording, 'Event', 'Started'),
      ...failure,
      involvedObject: find(recording, 'Service').metadata,
    };
    expect((await why(adding(recording, event))).flatMap((reason) => [reason.id, ...tell(reason).split('\n')])).toEqual(
      [
        'service-pending',
        'warning Service app (no external IP)',
        'No load balancer has given this Service an external IP.',
        'The controller says: quota exceeded',
        '(Open manifest) manifest of Service at spec.type',
      ],
    );
  });
});

it.each<[string, (pod: any, status: any) => unknown, string, string[]]>([
  ['restarts', () => undefined, 'error', ['crash-done']],
  ['has lost its last state', (_, status) => (status.lastState = {}), 'error', ['crash-done']],
  ['has ended for the first time', (_, status) => (status.restartCount = 0), 'busy', []],
  ['has run for long', (_, status) => (status.state.terminated.startedAt = '2020-01-01T00:00:00Z'), 'busy', []],
  ['has succeeded after retries', (pod) => (pod.spec.restartPolicy = 'OnFailure'), 'ok', []],
  ['has ended with its pod', (pod) => (pod.status.phase = 'Succeeded'), 'ok', []],
])('judges a Completed container that %s', async (_, change, health, ids) => {
  const recording = load('completed');
  const pod = find(recording, 'Pod');
  change(pod, pod.status.containerStatuses[0]);
  expect(stateOf(pod, 'Pod')).toEqual({ health, text: 'Completed' });
  expect(await idsOf(recording)).toEqual(ids);
});

it('keeps a program’s own line about the logs of pods', () => {
  const line = 'failed to open log file "/var/log/pods/web": permission denied';
  expect(logFacts(`${line}\n`).line).toBe(line);
});
