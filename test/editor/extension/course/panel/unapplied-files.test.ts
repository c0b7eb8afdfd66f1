import { expect, it, onTestFinished } from 'vitest';
import { UnappliedFiles } from '../../../../../src/editor/extension/course/panel/unapplied-files.ts';
import { sendManifest } from '../../../../../src/editor/extension/cluster/apply/send-manifest.ts';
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
