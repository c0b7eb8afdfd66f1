import { expect, it, onTestFinished } from 'vitest';
import { UnappliedFiles } from '../../../../../src/editor/extension/course/panel/unapplied-files.ts';
import { sendManifest } from '../../../../../src/project/apply/send/send-manifest.ts';
import type { LessonState } from '../../../../../src/editor/lessons/index.ts';
import { resourceRefs } from '../../../../../src/kubernetes/api/index.ts';
import { startNodeLab } from '../../../../lab/cluster/node-config/harness.ts';
import { simulatedSession } from '../../simulated-session.ts';

const namespace = 'default';
const manifest = (mode: string) => ({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'app' }, data: { mode } });

it('names a file from its save until its apply', async () => {
  const lab = await startNodeLab({ nodes: 1 });
  const session = simulatedSession(lab);
  const command = { run: 'kubectl apply -f files/app.yaml' };
  const step = { id: 'edit', files: ['files/app.yaml'], commands: [command] };
  const doneSteps: string[] = [];
  let saved = '';
  const files = new UnappliedFiles({
    session,
    state: () => ({ lesson: { namespace }, step, progress: { doneSteps }, scene: 'set' }) as unknown as LessonState,
    readSaved: async () => saved,
    readOriginal: async () => JSON.stringify(manifest('shipped')),
    onChange: () => undefined,
  });
  onTestFinished(() => files.dispose());
  const save = async (mode: string, text = JSON.stringify(manifest(mode))) => {
    saved = text;
    await lab.passUntil(session.clock.sleep(4000));
    return files.names;
  };
  expect(await save('shipped')).toEqual([]);
  expect(await save('', 'kind: [')).toEqual([]);
  expect(await save('new')).toEqual(['app.yaml']);

  await lab.passUntil(
    sendManifest(session, { resource: resourceRefs.ConfigMap, namespace, body: manifest('new') as never }, {}),
  );
  expect(await save('new')).toEqual([]);
  await lab.passUntil(
    lab.client.resource(resourceRefs.ConfigMap).patch({ namespace, name: 'app' }, { data: { mode: 'patched' } }),
  );
  expect(await save('new')).toEqual([]);
  expect(files.drifted).toEqual([]);
  expect(await save('edited')).toEqual(['app.yaml']);

  for (const run of [
    'kubectl apply -k files',
    'kubectl apply -n other -f files',
    'helm install a b -f files/app.yaml',
  ]) {
    command.run = run;
    expect(files.names, run).toEqual([]);
  }
  command.run = 'kubectl apply -f files/';
  expect(files.names).toEqual(['app.yaml']);
  doneSteps.push(step.id);
  expect(files.names).toEqual([]);
  await lab.stop();
});

it('names a milestone’s file whose object was changed only in the cluster, also after the step', async () => {
  const lab = await startNodeLab({ nodes: 1 });
  const session = simulatedSession(lab);
  const step = { id: 'api', files: ['files/api.yaml'] };
  const progress = { doneSteps: [] as string[], isCleanedUp: false };
  const state = { lesson: { namespace, milestone: 2, steps: [step] }, step, progress, scene: 'set' };
  const metadata = { namespace, name: 'api' };
  const labels = { app: 'api' };
  const template = (image: string) => ({ metadata: { labels }, spec: { containers: [{ name: 'api', image }] } });
  const port = { port: 80, targetPort: 8080 };
  const spec = { replicas: 0, selector: { matchLabels: labels }, template: template('guestbook-api:1') };
  const bodies = [
    { apiVersion: 'v1', kind: 'Service', metadata, spec: { type: 'NodePort', ports: [port] } },
    { apiVersion: 'v1', kind: 'Secret', metadata, stringData: { key: 'a' } },
    { apiVersion: 'apps/v1', kind: 'Deployment', metadata, spec },
  ] as const;
  for (const body of bodies)
    await lab.passUntil(
      sendManifest(session, { resource: resourceRefs[body.kind], namespace, body: body as never }, {}),
    );
  const files = new UnappliedFiles({
    session,
    state: () => state as unknown as LessonState,
    readSaved: async () => bodies.map((body) => JSON.stringify(body)).join('\n---\n'),
    readOriginal: async () => '',
    onChange: () => undefined,
  });
  onTestFinished(() => files.dispose());
  const drifted = async () => {
    await lab.passUntil(session.clock.sleep(8000));
    return files.drifted.map(({ file, object, field }) => `${file} ${object} ${field}`);
  };
  const patch = async (kind: (typeof bodies)[number]['kind'], change: object) => {
    await lab.passUntil(lab.client.resource(resourceRefs[kind] as never).patch(metadata, change as never));
    return drifted();
  };
  expect(await drifted()).toEqual([]);
  const wrongPort = ['api.yaml Service api spec.ports[0].targetPort'];
  expect(await patch('Service', { spec: { ports: [{ port: 80, targetPort: 80 }] } })).toEqual(wrongPort);
  progress.doneSteps.push(step.id);
  expect(await drifted()).toEqual(wrongPort);
  port.targetPort = 80;
  expect(await drifted()).toEqual([]);

  expect(await patch('Deployment', { spec: { template: template('nginx') } })).toHaveLength(1);
  expect(await patch('Deployment', { spec: { template: template('guestbook-api:2') } })).toEqual([]);
  expect(await patch('Deployment', { spec: { replicas: 1 } })).toEqual(['api.yaml Deployment api spec.replicas']);
  const scaleTargetRef = { apiVersion: 'apps/v1', kind: 'Deployment', name: 'api' };
  const autoscalers = lab.client.resource(resourceRefs.HorizontalPodAutoscaler);
  await lab.passUntil(autoscalers.create({ metadata, spec: { scaleTargetRef, maxReplicas: 2 } }));
  expect(await drifted()).toEqual([]);
  expect(await patch('Deployment', { spec: { template: template('nginx') } })).toHaveLength(1);

  expect(await patch('Secret', { stringData: { key: 'b' } })).toEqual(['api.yaml Secret api data.key']);
  progress.isCleanedUp = true;
  expect(files.drifted).toEqual([]);
  await lab.stop();
});

it('names the object whose immutable field a saved file changes, and whether it holds data', async () => {
  const lab = await startNodeLab({ nodes: 1 });
  const direct = simulatedSession(lab);
  // An apply sends its patch as text, which only the HTTP server parses.
  const request: typeof direct.transport.request = (sent) =>
    direct.transport.request(typeof sent.body === 'string' ? { ...sent, body: JSON.parse(sent.body) } : sent);
  const session = { ...direct, transport: { ...direct.transport, request } };
  const step = { id: 'edit', files: ['files/a.yaml'], commands: [{ run: 'kubectl apply -f files/a.yaml' }] };
  const state = { lesson: { namespace }, step, progress: { doneSteps: [] }, scene: 'set' };
  const metadata = { name: 'a' };
  const podSpec = { restartPolicy: 'Never', containers: [{ name: 'a', image: 'nginx' }] };
  const object = (kind: string, spec: object, apiVersion = 'v1') => ({ apiVersion, kind, metadata, spec });
  const job = (spec: object) =>
    object('Job', { completions: 2, parallelism: 0, template: { spec: podSpec }, ...spec }, 'batch/v1');
  const pod = (spec: object) => object('Pod', { ...podSpec, ...spec });
  const claim = (mode: string) =>
    object('PersistentVolumeClaim', { accessModes: [mode], resources: { requests: { storage: '1Gi' } } });
  for (const body of [job({}), pod({}), claim('ReadWriteOnce')])
    await lab.passUntil(
      sendManifest(session, { resource: resourceRefs[body.kind as 'Job'], namespace, body: body as never }, {}),
    );
  let saved = '';
  const files = new UnappliedFiles({
    session,
    state: () => state as unknown as LessonState,
    readSaved: async () => saved,
    readOriginal: async () => '',
    onChange: () => undefined,
  });
  onTestFinished(() => files.dispose());
  const save = async (...bodies: readonly object[]) => {
    saved = bodies.map((body) => JSON.stringify(body)).join('\n---\n');
    await lab.passUntil(session.clock.sleep(5000));
    expect(files.names).toEqual(['a.yaml']);
    return files.immutableChanges;
  };
  const change = (kind: string, holdsData: boolean) => [{ file: 'a.yaml', kind, name: 'a', holdsData }];

  expect(await save(job({ parallelism: 2 }))).toEqual([]);
  expect(await save(job({ completions: 6, parallelism: -1 }))).toEqual([]);
  expect(await save(pod({ restartPolicy: 'Always' }))).toEqual(change('Pod', false));
  expect(await save(claim('ReadWriteMany'))).toEqual(change('PersistentVolumeClaim', true));
  expect(await save(manifest('new'), job({ completions: 6 }))).toEqual(change('Job', false));
  await lab.passUntil(lab.client.resource(resourceRefs.Job).delete({ namespace, name: 'a' }));
  expect(await save(job({ completions: 6 }))).toEqual([]);
  await lab.stop();
});
