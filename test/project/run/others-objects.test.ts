import { renameSync, rmSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it, vi } from 'vitest';
import { appliedFilesPath } from '../../../src/formats/messages/index.ts';
import { openSession } from '../../../src/project/clusters/session.ts';
import { chart, configMap, deployment, documents, image, service, startRunLab } from './run-fixture.ts';

vi.setConfig({ testTimeout: 120_000, hookTimeout: 90_000 });
const createProject = await startRunLab();

const definition = `apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: { name: services.serving.example.dev }
spec:
  group: serving.example.dev
  scope: Namespaced
  names: { kind: Service, plural: services }
  versions: [{ name: v1, served: true, storage: true, schema: { openAPIV3Schema: { type: object } } }]
`;
const customService = 'apiVersion: serving.example.dev/v1\nkind: Service\nmetadata: { name: web }\n';
const namespace = (name: string): string => `apiVersion: v1\nkind: Namespace\nmetadata: { name: ${name} }\n`;
const claimSpec = '{ accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Mi } } }';
const claim = (place: string): string =>
  `apiVersion: v1\nkind: PersistentVolumeClaim\nmetadata: { name: data, namespace: ${place} }\nspec: ${claimSpec}\n`;
const statefulSet = (place: string): string =>
  `${deployment('db').replace('Deployment', 'StatefulSet').replace('name: db', `name: db, namespace: ${place}`)}  volumeClaimTemplates: [{ metadata: { name: data }, spec: ${claimSpec} }]\n`;

describe.concurrent('--prune', () => {
  it('tells API groups apart, and spares what a record without one leaves unclear', async () => {
    const { run, remove, tool, host, root } = createProject('groups', {
      'k8s/a.yaml': definition,
      'k8s/b.yaml': customService,
      'mine.yaml': documents(service('web'), configMap('old')),
    });
    const services = () => tool('kubectl get services,services.serving.example.dev -o name');
    await run(['k8s']);
    await tool('kubectl apply -f mine.yaml');
    await run(['k8s']);
    remove('k8s/b.yaml');
    expect((await run(['k8s'], ['--prune'])).end).toBe('ready');
    expect(await services()).toBe('service/web');

    // As earlier releases have recorded it.
    const folder = path.join(root, 'k8s');
    const source = { type: 'manifests', folder, files: [path.join(folder, 'b.yaml')], namespace: 'groups' };
    const objects = [
      { kind: 'Service', name: 'web', namespace: 'groups' },
      { kind: 'ConfigMap', name: 'old', namespace: 'groups' },
    ];
    const file = { id: 'b', name: 'b', namespace: 'groups', error: '', appliedAtMs: 1, objects, source };
    const { kubectl } = openSession(await host.cluster.connect(), () => undefined);
    await kubectl.api.text('POST', appliedFilesPath, { body: [file] });
    expect((await run(['k8s'], ['--prune'])).steps).toEqual(['kubectl delete configmap/old -n groups']);
  });

  it.each(['Run', 'kubectl'])('spares what another tool has created or applied again after %s', async (writer) => {
    const name = `again-${writer.toLowerCase()}`;
    const { run, remove, tool, host } = createProject(name, {
      'k8s/a.yaml': configMap('stays'),
      'k8s/b.yaml': documents(configMap('goes'), configMap('remade'), configMap('reapplied')),
    });
    await run(['k8s']);
    if (writer === 'kubectl') await tool('kubectl apply -f k8s/b.yaml');
    const lab = openSession(await host.cluster.connect(), () => undefined);
    const ref = { apiVersion: 'v1', kind: 'ConfigMap', namespace: name, name: 'remade' };
    const { annotations } = (await lab.get(ref)).metadata;
    await tool('kubectl delete configmap remade');
    const body = { metadata: { name: 'remade', annotations } };
    await lab.kubectl.api.text('POST', `/api/v1/namespaces/${name}/configmaps`, { body });
    await tool('kubectl annotate --overwrite configmap reapplied kubectl.kubernetes.io/last-applied-configuration={}');
    remove('k8s/b.yaml');
    expect((await run(['k8s'], ['--prune'])).steps).toEqual([`kubectl delete configmap/goes -n ${name}`]);
  });

  it('spares a Namespace with a claim of the user, of a StatefulSet, or one that was kept', async () => {
    const places = ['of-user', 'of-set', 'of-kept'];
    const { run, remove, shell } = createProject('claims', {
      'k8s/a.yaml': configMap('stays'),
      'k8s/b.yaml': documents(...places.map(namespace), statefulSet('of-set')),
      'k8s/c.yaml': claim('of-kept'),
      'mine.yaml': claim('of-user'),
    });
    expect((await run(['k8s'])).end).toBe('ready');
    await shell(['kubectl', 'apply', '-f', 'mine.yaml']);
    remove('k8s/c.yaml');
    await run(['k8s'], ['--prune=false']);
    remove('k8s/b.yaml');
    expect((await run(['k8s'], ['--prune'])).steps).toEqual(['kubectl delete statefulset/db -n of-set']);
  });

  it('lets no upgrade take a Namespace with other objects', async () => {
    const { run, write, shell } = createProject('dropped', {
      ...chart('shop', documents(configMap('stays'), namespace('of-chart'), namespace('empty'))),
      'mine.yaml': claim('of-chart'),
    });
    await run(['shop']);
    await shell(['kubectl', 'apply', '-f', 'mine.yaml']);
    write('shop/templates/all.yaml', configMap('stays'));
    const { end } = await run(['shop'], ['--prune']);
    expect(end).toMatch(/^failed: The upgrade of shop would delete Namespace of-chart, /);
    await shell(end.slice(end.indexOf('kubectl')).split(' '));
    expect((await run(['shop'], ['--prune'])).questions.join()).toMatch(/no longer has them: Namespace empty\n/);
  });
});

it.concurrent('asks before it replaces an object of another project, but not of another overlay', async () => {
  const first = createProject('first', {
    'k8s/base/kustomization.yaml': 'resources: [all.yaml]',
    'k8s/base/all.yaml': configMap('words'),
    'k8s/dev/kustomization.yaml': 'resources: [../base]\ncommonAnnotations: { stage: dev }',
  });
  const second = createProject('second', { 'k8s/all.yaml': configMap('words, namespace: first', 'two') });
  await first.run(['k8s/base']);
  expect(await first.run(['k8s/dev'])).toMatchObject({ end: 'ready', questions: [] });
  expect(await second.run(['k8s'])).toMatchObject({
    end: 'cancelled',
    questions: ['This run replaces objects of another project.\nApplied from ../first/k8s/dev: ConfigMap words'],
  });
  expect((await second.run(['k8s'], ['--yes'])).end).toBe('ready');
  second.edit('k8s/all.yaml', 'two', 'three');
  expect(await second.run(['k8s'])).toMatchObject({ end: 'ready', questions: [] });
});

it.concurrent('does not replace a build whose Dockerfile is gone, unless --pull says so', async () => {
  const { run, root } = createProject('unbuilt', { ...image, 'k8s/all.yaml': deployment('api', 'shop-api:1') });
  await run(['k8s']);
  rmSync(path.join(root, 'api'), { recursive: true });
  const { questions, writes } = await run(['k8s']);
  expect(questions).toEqual([
    expect.stringContaining('shop-api:1: The lab does not have this image, and no Dockerfile'),
  ]);
  expect(writes).toEqual([]);

  // The lab has this image, so only the running build tells that the Dockerfile is missed.
  const known = createProject('unbuilt-known', { ...image, 'k8s/all.yaml': deployment('api', 'luksa/kubia') });
  await known.run(['k8s'], [], {
    images: [{ image: 'luksa/kubia', dockerfile: path.join(known.root, 'api/Dockerfile') }],
  });
  rmSync(path.join(known.root, 'api'), { recursive: true });
  const lost = await known.run(['k8s']);
  expect(lost.end).toMatch(
    /^failed at k8s\/all.yaml:1: Deployment api runs a build of luksa\/kubia, but no Dockerfile/,
  );
  expect(lost.writes).toEqual(['PATCH deployments/api (dry)']);
  const pulled = await known.run(['k8s'], [], { images: [{ image: 'luksa/kubia' }] });
  expect(pulled.writes).toContain('PATCH deployments/api');
});

it.concurrent('suggests another local port for each Service', async () => {
  const { command } = createProject('ports', {
    'k8s/all.yaml': documents(
      deployment('a'),
      service('a'),
      ...['b', 'c'].map((name) =>
        service(name).replace(`app: ${name}`, 'app: a').replace('80', '8080, targetPort: 80'),
      ),
    ),
  });
  expect(new Set((await command('k8s -n ports')).match(/localhost:\d+/g))).toEqual(
    new Set([8080, 8081, 8082].map((port) => `localhost:${port}`)),
  );
});

it.concurrent('keeps a generated ConfigMap that a PodTemplate names', async () => {
  const generator = (word: string) => `configMapGenerator: [{ name: settings, literals: [WORD=${word}] }]\n`;
  const { run, write, tool } = createProject('named', { 'k8s/kustomization.yaml': generator('a') });
  await run(['k8s']);
  const name = await tool('kubectl get configmap -o jsonpath={.items[1].metadata.name}');
  write(
    'mine.yaml',
    `apiVersion: v1\nkind: PodTemplate\nmetadata: { name: mine }\ntemplate: { spec: { containers: [{ name: a, image: nginx, envFrom: [{ configMapRef: { name: ${name} } }] }] } }\n`,
  );
  await tool('kubectl apply -f mine.yaml');
  write('k8s/kustomization.yaml', generator('b'));
  await run(['k8s']);
  expect((await tool('kubectl get configmap -o jsonpath={..WORD}')).split(' ').sort()).toEqual(['a', 'b']);
});

describe.concurrent('a release of the same name', () => {
  const shared = configMap('words');

  it('that another folder has made is replaced only after a question, and loses no object', async () => {
    const first = createProject('made', chart('app', documents(shared, claim('made'))));
    const second = createProject('later', chart('app', shared.replace('one', 'two')));
    const given = { paths: [{ path: path.join(second.root, 'app') }], namespace: 'made', valuesFiles: [] };
    await first.run(['app']);

    const refused = await second.run([], ['--yes', '--prune'], { given });
    expect(refused.end).toMatch(
      /^failed: The release app was made from \.\.\/made\/app\. .* PersistentVolumeClaim data\. /,
    );
    expect(refused.writes.filter((write) => !write.endsWith('(dry)'))).toEqual([]);

    second.write('app/templates/claim.yaml', claim('made'));
    expect(await second.run([], [], { given })).toMatchObject({
      end: 'cancelled',
      questions: ['The release app may be another project’s.\nIt was made from ../made/app.'],
    });
    expect((await second.run([], ['--yes'], { given })).end).toBe('ready');
    second.remove('app/templates/claim.yaml');
    expect((await second.run([], ['--prune'], { given })).end).toBe('ready');
  });

  it('whose folder the lab does not know loses objects only with --yes', async () => {
    const { run, write, host } = createProject('unknown', chart('app', documents(shared, claim('unknown'))));
    await run(['app']);
    const objects = [
      { kind: 'ConfigMap', name: 'words', namespace: 'unknown', group: '' },
      { kind: 'PersistentVolumeClaim', name: 'data', namespace: 'unknown', group: '' },
    ];
    const withoutSource = { id: 'a', name: 'a', namespace: 'unknown', error: '', appliedAtMs: 1, objects };
    const { kubectl } = openSession(await host.cluster.connect(), () => undefined);
    await kubectl.api.text('POST', appliedFilesPath, { body: [withoutSource] });

    write('app/templates/all.yaml', shared);
    expect(await run(['app'], ['--prune'])).toMatchObject({
      end: 'cancelled',
      questions: [expect.stringMatching(/^The release app may be another project’s\.\nThe lab does not know /)],
    });
    expect((await run(['app'], ['--prune', '--yes'])).end).toBe('ready');
  });

  it('loses no object if the terminal can’t see its folder', async () => {
    const first = createProject('unseen', chart('app', documents(shared, claim('unseen'))));
    const second = createProject('seeing', chart('app', shared));
    await first.run(['app']);
    rmSync(first.root, { recursive: true });
    const mountedPath = async (place: string) => (place.startsWith(second.root) ? place : undefined);
    Object.assign(second.machine.files, { mountedPath });
    const given = { paths: [{ path: path.join(second.root, 'app') }], namespace: 'unseen', valuesFiles: [] };
    expect((await second.run([], ['--prune'], { given })).end).toMatch(/^failed: The release app was made from /);
  });

  it('follows a chart that was moved', async () => {
    const { run, root } = createProject('moved', chart('app', shared));
    await run(['app']);
    renameSync(path.join(root, 'app'), path.join(root, 'chart'));
    expect((await run(['chart'])).questions).toEqual([]);
  });
});
