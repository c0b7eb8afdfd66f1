import { createHash } from 'node:crypto';
import { cpSync, globSync, renameSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it, vi } from 'vitest';
import { startLabServer } from '../../editor/extension/cluster/other-cluster/lab-server.ts';
import { freePorts } from '../../long/etcd-members.ts';
import { chart, configMap, deployment, documents, service } from '../run/run-fixture.ts';
import { cronJob, startLocalCluster } from './local-fixture.ts';

vi.setConfig({ testTimeout: 120_000, hookTimeout: 90_000 });
const { createProject, admin } = await startLocalCluster();
const recreated = await startLabServer();

const settings = { 'k8s/all.yaml': configMap('a') };
const claim = `apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: data }
spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Mi } } }
`;
const valueOf = 'kubectl get configmap a -o jsonpath={.data.value}';

describe('a context', () => {
  it('must be local, and is never the current one', async () => {
    const { typeBare, home, tool, namespace } = createProject(settings);
    home.setContexts({ production: admin, 'kind-study': { ...admin, namespace } });
    expect(await typeBare('--context production')).toBe(
      'error: production is not recognized as a cluster of this computer, so Run does not use it.\nThe clusters of this computer are: kind-study\n[exit 2]',
    );
    expect(await typeBare('--context=')).toBe('error: --context needs NAME\n[exit 2]');
    expect(await typeBare('k8s')).toMatch(/No lab was found.*\[exit 2\]$/s);
    expect(await tool(`kubectl get namespace ${namespace}`)).toContain('not found');
  });

  it('that is stopped gets the command that starts it', async () => {
    const { type, home } = createProject(settings, { context: 'minikube' });
    const server = `https://127.0.0.1:${(await freePorts(1))[0]}`;
    home.setContexts({ minikube: { ...admin, cluster: { ...admin.cluster, server } } });
    expect(await type()).toMatch(
      /^error: Cannot connect to minikube\. Nothing was changed\.\n.*minikube start -p minikube\n.*refused.*\[exit 2\]$/s,
    );
  });

  it('gets the objects without what belongs to the lab, and keeps its kubeconfig', async () => {
    const fault = 'apiVersion: lab.drydock.dev/v1alpha1\nkind: Fault\nmetadata: { name: slow }\n';
    const { type, tool, home } = createProject({
      'k8s/all.yaml': documents(cronJob('web', 'lab.drydock.dev/placeholder/kong:3'), fault),
    });
    const before = home.read('.kube/config');
    expect(await type()).toMatch(/\[exit 0\]$/);
    expect(await tool('kubectl get cronjob web -o jsonpath={..image}')).toBe('kong:3');
    expect([await tool('kubectl get faults -o name'), home.read('.kube/config')]).toEqual(['', before]);
  });

  it('has an app that is not ready while its program listens only on the loopback', async () => {
    const command = (address: string) => `command: [httpd, -f, -p, "${address}:80"]`;
    const { type, edit } = createProject({
      'k8s/all.yaml': documents(deployment('web', 'busybox', command('127.0.0.1')), service('web')),
    });
    expect(await type('--timeout 8s')).toMatch(/where its pod does not listen after .*\[exit 1\]$/s);
    edit('k8s/all.yaml', '127.0.0.1', '0.0.0.0');
    expect(await type()).toMatch(/The app is ready\./);
  });
});

describe('the consent', () => {
  it('is asked once, and again for another Docker or a new cluster of the same name', async () => {
    const { run, environment, home, namespace, tool } = createProject(settings);
    const refused = await run();
    expect(refused).toEqual({
      end: 'cancelled',
      questions: [expect.stringMatching(/^Run shop on kind-study\?\n.*https:.*\n.*docker\.sock|docker_engine/)],
    });
    expect(await tool(`kubectl get namespace ${namespace}`)).toContain('not found');
    await run(['--context']);
    expect(await run()).toEqual({ end: 'unchanged', questions: [] });

    const meta = `.docker/contexts/meta/${createHash('sha256').update('far').digest('hex')}/meta.json`;
    home.write(meta, JSON.stringify({ Endpoints: { docker: { Host: 'ssh://builder' } } }));
    environment['DOCKER_CONTEXT'] = 'far';
    expect(await run(['--context'])).toEqual({
      end: 'cancelled',
      questions: [expect.stringContaining('Docker at ssh://builder')],
    });
    await run(['--yes']);

    home.setContexts({ 'kind-study': { ...recreated.admin, namespace } });
    expect(await run()).toMatchObject({ end: 'cancelled', questions: [expect.stringMatching(/^Run shop on/)] });
  });

  it('is not replaced if its file is damaged', async () => {
    const { type, home } = createProject(settings);
    await type();
    for (const file of globSync(path.join(home.folder, '.drydock/clusters/*/*.json'))) writeFileSync(file, '{');
    expect(await type()).toMatch(/\.json is damaged, or a newer Drydock has written it.*\[exit 2\]$/s);
  });
});

describe('a run', () => {
  it('asks before it takes over an object, whatever --yes says', async () => {
    const { type, tool, edit, namespace } = createProject(settings);
    await tool(`kubectl create namespace ${namespace}`);
    await tool('kubectl apply -f k8s/all.yaml');
    edit('k8s/all.yaml', '"one"', '"two"');
    expect(await type('--yes --force --force-conflicts --prune')).toMatch(
      /ConfigMap a\n.*--take-ownership: .*\[exit 2\]$/s,
    );
    expect(await tool(valueOf)).toBe('one');
    await type('--take-ownership');
    edit('k8s/all.yaml', '"two"', '"three"');
    await type();
    expect(await tool(valueOf)).toBe('three');

    await tool('kubectl delete configmap a');
    await tool('kubectl create configmap a --from-literal=value=mine');
    expect(await type('--yes --force-conflicts')).toContain('--take-ownership');
    expect(await tool(valueOf)).toBe('mine');
  });

  it('makes a release of a chart’s objects that were applied without one', async () => {
    const { type, tool, namespace } = createProject(chart('shop', configMap('a')));
    await tool(`kubectl create namespace ${namespace}`);
    await tool('kubectl apply -f shop/templates/all.yaml');
    const uid = await tool('kubectl get configmap a -o jsonpath={.metadata.uid}');
    expect(await type('--yes')).toMatch(/--take-ownership: .*\[exit 2\]$/s);
    expect(await type('--take-ownership')).toMatch(
      /--take-ownership --kube-context kind-study\n.*Release shop installed.*\[exit 0\]$/s,
    );
    expect(await tool('kubectl get configmap a -o jsonpath={.metadata.uid}')).toBe(uid);
  });

  it('never writes over a release that it has not made, also one that has replaced its own', async () => {
    const { type, tool, edit, write } = createProject(chart('shop', configMap('a')));
    await type();
    edit('shop/templates/all.yaml', '"one"', '"two"');
    expect(await type()).toContain('Release shop upgraded to revision 2');
    await tool('helm uninstall shop');
    await tool('helm install shop shop');

    edit('shop/templates/all.yaml', '"two"', '"three"');
    const all = '--yes --force --force-conflicts --prune --take-ownership';
    expect(await type(all)).toMatch(/has a release shop .* which Run has not made from this chart.*\[exit 1\]$/s);
    write('plain/a.yaml', configMap('a', 'plain'));
    expect(await type(`plain ${all}`)).toMatch(/ConfigMap a belongs to the release shop.*\[exit 1\]$/s);
    expect(await tool(valueOf)).toBe('two');
  });

  it('does not take the release of another project that has a chart of the same name', async () => {
    const { type, root } = createProject(chart('shop', configMap('a')));
    await type();
    cpSync(root, `${root}-copy`, { recursive: true });
    expect(await type(`${root}-copy/shop --yes --take-ownership`)).toMatch(/which Run has not made from this chart/);
  });

  it('does not take an object for its own that has the name of one of an uninstalled release', async () => {
    const { type, tool } = createProject(chart('shop', configMap('a')));
    await type();
    await tool('helm uninstall shop');
    await tool('kubectl create configmap a --from-literal=mine=yes');
    expect(await type('--yes --force-conflicts')).toMatch(/--take-ownership: .*\[exit 2\]$/s);
    expect(await tool(valueOf)).toBe('');
  });

  it.each([
    ['manifests', settings, 'k8s'],
    ['a chart', chart('shop', configMap('a')), 'shop'],
  ])('asks once before it takes what %s of a folder that is gone have written', async (_, files, folder) => {
    const { type, root } = createProject(files);
    await type();
    renameSync(path.join(root, folder), path.join(root, 'other'));
    expect(await type('other --yes')).toMatch(/--take-ownership: .*\[exit 2\]$/s);
    expect(await type('other --take-ownership')).toMatch(/\[exit 0\]$/);
    expect(await type('other')).toMatch(/\[exit 0\]$/);
  });

  it('scales a StatefulSet that deletes its claims down only after a person’s answer', async () => {
    const template =
      '{ metadata: { name: data }, spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Mi } } } }';
    const spec = `replicas: 2\n  persistentVolumeClaimRetentionPolicy: { whenScaled: Delete }\n  volumeClaimTemplates: [${template}]`;
    const { type, run, tool, edit } = createProject({
      'k8s/all.yaml': deployment('db', 'nginx', '', spec).replace('Deployment', 'StatefulSet'),
    });
    await type();
    edit('k8s/all.yaml', 'replicas: 2', 'minReadySeconds: 0'); // the default is 1
    expect((await run(['--prune'], { isAfterSave: true })).end).toMatch(/data-db-1.*A save deletes no data/s);
    expect(await type('--prune --yes')).toMatch(/No flag answers .*\[exit 2\]$/s);
    expect(await tool('kubectl get pvc -o name')).toContain('persistentvolumeclaim/data-db-1');
  });

  it('asks about an object that somebody has created during its build', async ({ skip }) => {
    skip(process.platform === 'win32', 'needs /bin/sh for its stubs');
    const script = `[ $1 != build ] || until [ -f "\${0%/*}/go" ]; do /bin/sleep 0.1; done`;
    const files = {
      'api/Dockerfile': 'FROM nginx\n',
      'k8s/all.yaml': documents(configMap('a'), cronJob('api', 'shop-api')),
    };
    const { type, tool, calls, bin, namespace } = createProject(files, { script });
    await tool(`kubectl create namespace ${namespace}`);
    const printed = type('--yes --force-conflicts');
    await expect.poll(calls, { timeout: 30_000 }).toContainEqual(expect.stringContaining('docker|build'));
    await tool('kubectl create configmap a --from-literal=value=mine');
    writeFileSync(path.join(bin, 'go'), '');
    expect(await printed).toMatch(/--take-ownership: .*\[exit 2\]$/s);
    expect(await tool(valueOf)).toBe('mine');
  });

  it('says that a chart’s object is deleted because it is left out', async () => {
    const { type } = createProject(chart('shop', documents(configMap('a'), configMap('b'))));
    await type();
    expect(await type('--skip configmap/b')).toMatch(/because they are left out: ConfigMap b.*\[exit 2\]$/s);
  });

  it.each([
    ['manifests', (text: string) => ({ 'k8s/all.yaml': text }), 'unchanged'],
    ['a chart', (text: string) => chart('shop', text), expect.stringMatching(/^failed: .*A save deletes no data/s)],
  ])(
    'deletes a claim that has left %s only after a person’s answer, and never after a save',
    async (_, filesOf, end) => {
      const { type, run, tool, write } = createProject(filesOf(documents(configMap('a'), claim)));
      await type();
      for (const [file, text] of Object.entries(filesOf(configMap('a')))) write(file, text);
      expect(await type('--prune --yes')).toMatch(/Claims that are deleted.*No flag answers .*\[exit 2\]$/s);
      expect(await run(['--prune'], { isAfterSave: true })).toEqual({ end, questions: [] });
      expect(await tool('kubectl get pvc -o name')).toBe('persistentvolumeclaim/data');
      expect((await run(['--prune'])).questions).toEqual([expect.stringContaining('Claims that are deleted')]);
      await expect.poll(() => tool('kubectl get pvc -o name'), { timeout: 30_000 }).toBe('');
    },
  );
});
