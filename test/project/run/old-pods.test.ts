import { describe, expect, it, vi } from 'vitest';
import { configMap, deployment, documents, startRunLab } from './run-fixture.ts';

vi.setConfig({ testTimeout: 120_000, hookTimeout: 90_000 });
const createProject = await startRunLab();

const workload = (kind: string, spec: string): string =>
  deployment('api', 'nginx', 'env: [{ name: A, value: one }]', spec).replace('Deployment', kind);
const values = 'kubectl get pods -o jsonpath={..env..value},{..ready}';

describe.concurrent('a run whose pods keep the old template', () => {
  const onDelete = 'updateStrategy: { type: OnDelete }';
  it.each([
    ['paused', 'Deployment', 'minReadySeconds: 0'],
    ['stateful', 'StatefulSet', onDelete],
    ['daemon', 'DaemonSet', onDelete],
  ])('names them and the command that replaces them: %s', async (name, kind, spec) => {
    const { run, edit, tool, shell } = createProject(name, { 'k8s/all.yaml': workload(kind, spec) });
    expect([(await run(['k8s'])).end, await tool(values)]).toEqual(['ready', 'one,true']);
    if (name === 'paused') await tool('kubectl rollout pause deployment/api');
    const pod = await tool('kubectl get pods -o jsonpath={.items[0].metadata.name}');
    for (const [from, to, end] of [
      ['one', 'six', /^not-ready/],
      ['six', 'one', /^ready$/],
      ['one', 'two', /^not-ready/],
    ] as const) {
      edit('k8s/all.yaml', `value: ${from}`, `value: ${to}`);
      expect((await run(['k8s'])).end).toMatch(end);
    }

    const { end } = await run(['k8s']);
    expect(end).toContain(`These pods keep the old template: ${pod}\n`);
    await shell(end.slice(end.indexOf('kubectl')).split(' '));
    expect((await run(['k8s'])).end).toBe('unchanged');
    expect(await tool(values)).toContain('two');
  });

  it('waits for those above a partition', async () => {
    const spec = 'replicas: 2\n  updateStrategy: { rollingUpdate: { partition: 1 } }';
    const { run, edit, tool } = createProject('partition', { 'k8s/all.yaml': workload('StatefulSet', spec) });
    expect((await run(['k8s'])).end).toBe('ready');
    edit('k8s/all.yaml', 'value: one', 'value: two');
    expect((await run(['k8s'])).end).toMatch(/^not-ready at k8s\/all.yaml:6: .*template: api-0\n.*partition to 0/s);
    expect(await tool(values)).toBe('one two,true true');
  });

  it('is no success for a Deployment that starts paused', async () => {
    const { run } = createProject('unborn', { 'k8s/all.yaml': workload('Deployment', 'paused: true') });
    expect((await run(['k8s'])).end).toMatch(/^not-ready at k8s\/all.yaml:5: Deployment api is paused/);
  });
});

describe.concurrent('a note', () => {
  it('tells of a workload that was scaled to 0', async () => {
    const { run, tool } = createProject('zero', { 'k8s/all.yaml': deployment('api') });
    expect((await run(['k8s'])).notes).toEqual([]);
    await tool('kubectl scale deployment api --replicas=0');
    expect((await run(['k8s'])).notes.at(-1)).toContain('kubectl scale deployment/api --replicas=1 -n zero');
  });

  it('tells of the pods that keep an old value', async () => {
    const mounting = (name: string, more: string): string =>
      `${deployment(name, 'nginx', `volumeMounts: [{ name: v, mountPath: /v${more} }]`)}      volumes: [{ name: v, configMap: { name: words } }]\n`;
    const all = documents(
      configMap('words').replace('{ value', '{ fixed: a, value'),
      'apiVersion: v1\nkind: Secret\nmetadata: { name: words }\nstringData: { value: "one" }\n',
      deployment('all', 'nginx', 'envFrom: [{ secretRef: { name: words } }]'),
      ...['value', 'fixed'].map((key) =>
        deployment(key, 'nginx', `env: [{ name: A, valueFrom: { configMapKeyRef: { name: words, key: ${key} } } }]`),
      ),
      deployment('rolled', 'nginx', 'envFrom: [{ configMapRef: { name: words }, prefix: "one" }]'),
      mounting('file', ', subPath: value'),
      mounting('folder', ''),
    );
    const { run, write } = createProject('values', { 'k8s/all.yaml': all });
    await run(['k8s']);
    write('k8s/all.yaml', all.replaceAll('"one"', '"two"'));
    const { end, notes } = await run(['k8s']);
    const note = (name: string, kind: string): string =>
      `Deployment ${name} keeps the old values of ${kind} words until its pods restart: kubectl rollout restart deployment/${name} -n values`;
    expect([end, ...notes.filter((text) => text.includes('old values'))]).toEqual([
      'ready',
      note('all', 'Secret'),
      note('value', 'ConfigMap'),
      note('file', 'ConfigMap'),
    ]);
  });
});
