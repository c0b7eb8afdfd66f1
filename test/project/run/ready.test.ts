import { describe, it, vi } from 'vitest';
import { message } from '../../../src/base/index.ts';
import { historyOf, saveRevision } from '../../../src/tools/helm/index.ts';
import { chart, configMap, deployment, documents, job, service, startRunLab } from './run-fixture.ts';

vi.setConfig({ testTimeout: 120_000, hookTimeout: 90_000 });
const createProject = await startRunLab();

const withoutProbe = (manifest: string) => manifest.replace(/ +readinessProbe.*\n/, '');
const program = (name: string, script: string) =>
  withoutProbe(deployment(name, 'busybox', `command: [sh, -c, '${script}']`));

describe.concurrent('an app is not ready', () => {
  it.for([
    ['without a probe', program('api', 'sleep 3; echo Error: no luck; exit 1')],
    ['with a probe', deployment('api', 'busybox', `command: [sh, -c, 'sleep 3; echo Error: no luck; exit 1']`)],
  ])('if its program crashes seconds after its start, %s', async ([name = '', manifest = ''], { expect }) => {
    const { run } = createProject(`late-${name.split(' ')[0]}`, { 'k8s/all.yaml': manifest });
    expect((await run(['k8s'], [], { inRealTime: true })).end).toMatch(/^not-ready.*Error: no luck/s);
  });

  it.for([
    ['probed', deployment('api'), 22],
    ['plain', withoutProbe(deployment('api')), 21],
  ] as const)('if a Service leads to a port on which no %s pod listens', async ([name, manifest, line], { expect }) => {
    const wrong = service('api').replace('port: 80 ', 'port: 80, targetPort: 8080 ');
    const { run } = createProject(`closed-${name}`, { 'k8s/all.yaml': documents(manifest, wrong) });
    expect((await run(['k8s'], [], { timeoutMs: 8000 })).end).toBe(
      `not-ready at k8s/all.yaml:${line}: Service api sends requests to port 8080, but its pod listens only on 80.`,
    );
  });

  it('if a Service has no pods', async ({ expect }) => {
    const { run } = createProject('lonely', { 'k8s/all.yaml': service('api') });
    const { outcome } = await run(['k8s']);
    expect(outcome).toMatchObject({ type: 'not-ready', object: { kind: 'Service', name: 'api' } });
  });

  it('if nothing serves its Ingress', async ({ expect }) => {
    const ingress = `apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: { name: front }
spec:
  ingressClassName: traefik
  defaultBackend: { service: { name: api, port: { number: 80 } } }
`;
    const { run } = createProject('unserved', {
      'k8s/all.yaml': documents(deployment('api'), service('api'), ingress),
    });
    expect((await run(['k8s'])).end).toMatch(/^not-ready at k8s\/all.yaml:28: .*traefik/s);
  });
});

describe.concurrent('a run', () => {
  it('calls a public image ready that has neither settings nor a probe', async ({ expect }) => {
    const { run } = createProject('plain', {
      'k8s/all.yaml': documents(withoutProbe(deployment('api')), service('api')),
    });
    expect((await run(['k8s'])).outcome).toMatchObject({ type: 'ready', warnings: [] });
  });

  it('says that a project without a workload is only applied', async ({ expect }) => {
    const { outcome } = await createProject('idle', { 'k8s/all.yaml': configMap('settings') }).run(['k8s']);
    expect(outcome).toMatchObject({
      type: 'applied',
      warnings: [message('The project has no workload, so nothing runs.')],
    });
  });

  it('does not call a Service ready that only the labels of a Job fit', async ({ expect }) => {
    const labelled = job('migrate', 'true').replace(
      '  template:\n',
      '  template:\n    metadata: { labels: { app: shop } }\n',
    );
    const { run } = createProject('excused', {
      'k8s/all.yaml': documents(deployment('api'), labelled, service('shop')),
    });
    expect((await run(['k8s'])).outcome).toMatchObject({
      type: 'applied',
      warnings: [message('Whether {0} accepts connections could not be seen.', 'Service shop')],
    });
  });

  it('does not call a suspended Job ready', async ({ expect }) => {
    const { run } = createProject('held', {
      'k8s/all.yaml': job('later', 'true').replace('\nspec:\n', '\nspec:\n  suspend: true\n'),
    });
    expect((await run(['k8s'])).outcome).toMatchObject({
      type: 'applied',
      warnings: [message('{0} is suspended, so it has not run.', 'Job later')],
    });
  });

  it('calls an app ready whose Service has no pods on purpose', async ({ expect }) => {
    const { run } = createProject('at-zero', {
      'k8s/all.yaml': documents(deployment('api', 'nginx', '', 'replicas: 0'), service('api')),
    });
    expect((await run(['k8s'])).outcome.type).toBe('ready');
  });

  it('notes a crash from which the app has recovered', async ({ expect }) => {
    const once = program('api', 'test -e /data/ran || { touch /data/ran; exit 1; }; sleep 1000');
    const volume =
      '          volumeMounts: [{ name: data, mountPath: /data }]\n      volumes: [{ name: data, emptyDir: {} }]\n';
    const { run } = createProject('recovered', { 'k8s/all.yaml': once + volume });
    const { outcome, notes } = await run(['k8s'], [], { inRealTime: true });
    expect(outcome.type).toBe('ready');
    expect(notes).toContain('Deployment api has crashed before it became ready.');
  });

  it('is ready again once the cause of a failed request is fixed', async ({ expect }) => {
    const caller = program('caller', 'while true; do wget -T 1 -qO- http://api; sleep 1; done');
    const wrong = service('api').replace('port: 80 ', 'port: 80, targetPort: 8080 ');
    const { run, edit } = createProject('fixed', { 'k8s/all.yaml': documents(deployment('api'), caller, wrong) });
    expect((await run(['k8s'])).outcome.type).toBe('not-ready');
    edit('k8s/all.yaml', '8080', '80');
    expect((await run(['k8s'])).end).toBe('ready');
  });

  it('asks before a new targetPort takes a serving app down', async ({ expect }) => {
    const { run, edit } = createProject('moved', { 'k8s/all.yaml': documents(deployment('api'), service('api')) });
    await run(['k8s']);
    edit('k8s/all.yaml', 'port: 80 ', 'port: 80, targetPort: 8080 ');
    expect(await run(['k8s'])).toMatchObject({
      end: 'cancelled',
      questions: [expect.stringMatching(/stop serving\.\n.* listen on port 80, and not on its new target port 8080/)],
    });
  });

  it('says what taking a field back does to the pods', async ({ expect }) => {
    const { run, tool } = createProject('scaled', { 'k8s/all.yaml': deployment('api', 'nginx', '', 'replicas: 1') });
    await run(['k8s']);
    await tool('kubectl scale deployment/api --replicas=2');
    expect((await run(['k8s'])).questions).toEqual([expect.stringContaining('Deployment api: 2 pods become 1.')]);
  });

  it('offers to close a revision that a killed run has left pending', async ({ expect }) => {
    const { run, edit, tool, host } = createProject('pending', chart('shop', configMap('a')));
    await run(['shop']);
    const helm = (await host.cluster.open(() => undefined, new AbortController().signal)).helm('pending');
    for (const revision of await historyOf(helm, 'shop')) await saveRevision(helm, revision, 'pending-install');
    edit('shop/templates/all.yaml', '"one"', '"two"');
    expect((await run(['shop'])).questions).toEqual([
      expect.stringMatching(/^Revision 1 of shop is still pending-install/),
    ]);
    expect((await run(['shop'], ['--force', '--yes'])).end).toBe('ready');
    expect(await tool('kubectl get configmap a -o jsonpath={.data.value}')).toBe('two');
  });
});
