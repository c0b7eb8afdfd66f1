import { readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it, vi } from 'vitest';
import { chart, configMap, deployment, documents, job, service, startRunLab } from './run-fixture.ts';

vi.setConfig({ testTimeout: 120_000, hookTimeout: 90_000 });
const createProject = await startRunLab();

/** Without a probe. Its command is on line 14. */
const program = (name: string, script: string): string =>
  deployment(name, 'busybox', `command: [sh, -c, '${script}']`).replace(/ +readinessProbe.*\n/, '');
const neverReady = deployment('api').replace('"true"', '"false"');

describe.concurrent('the wait', () => {
  it('ends at the line of a wrong tag, although another workload is on its way', async () => {
    const { run, edit } = createProject('tag', {
      'k8s/kustomization.yaml': 'resources: [all.yaml]\nimages:\n  - name: redis\n    newTag: 7-alpien\n',
      'k8s/all.yaml': documents(deployment('cache', 'redis'), job('slow', 'sleep 1000')),
    });
    expect((await run(['k8s'])).end).toMatch(
      /^not-ready at k8s\/kustomization.yaml:4: The image redis has no tag “7-alpien”/,
    );
    // The broken pod is still there, and is not the new run's.
    edit('k8s/kustomization.yaml', 'alpien', 'alpine');
    edit('k8s/all.yaml', 'sleep 1000', 'true');
    expect((await run(['k8s'])).end).toBe('ready');
  });

  it('names no line of the manifest for a crash that no field has caused', async () => {
    const { run } = createProject('code', {
      'api/Dockerfile': 'FROM busybox\nCOPY start .\nCMD ["sh", "start"]\n',
      'api/start': 'echo Error: no luck; exit 1',
      'k8s/all.yaml': deployment('api', 'shop-api'),
    });
    expect((await run(['k8s'])).end).toMatch(/^not-ready: .*Error: no luck/s);
  });

  it('outlasts an API that crashes until its database is up', async () => {
    const database = deployment('db').replace('periodSeconds: 1', 'periodSeconds: 1, initialDelaySeconds: 6');
    const { run, tool } = createProject('patient', {
      'k8s/all.yaml': documents(program('api', 'wget -T 1 -qO- db && sleep 1000'), database, service('db')),
    });
    expect((await run(['k8s'])).end).toBe('ready');
    expect(Number(await tool('kubectl get pods -l app=api -o jsonpath={..restartCount}'))).toBeGreaterThan(1);
  });

  it('ends for a missing Secret, a pod that no node takes, and pods that are refused', async ({ expect }) => {
    const broken = {
      secret: deployment('api', 'nginx', 'envFrom: [{ secretRef: { name: nope } }]'),
      room: deployment('api', 'nginx', 'resources: { requests: { cpu: 900 } }'),
      account: deployment('api').replace('terminationGracePeriodSeconds: 0', 'serviceAccountName: nope'),
    };
    const ends = Object.entries(broken).map(
      async ([name, text]) => (await createProject(name, { 'k8s/all.yaml': text }).run(['k8s'])).end,
    );
    const lines = (await Promise.all(ends)).map((end) => end.split('\n')[0]);
    expect(lines.map((line) => line?.split(': ')[0])).toEqual(
      [15, 15, 10].map((line) => `not-ready at k8s/all.yaml:${line}`),
    );
    expect(lines).toMatchSnapshot();
  });

  it('ends for a failed Job, which does not run again by itself', async () => {
    const { run } = createProject('job', { 'k8s/all.yaml': job('seed', 'echo Error: no table; exit 3') });
    expect((await run(['k8s'])).end).toMatch(/^not-ready at k8s\/all.yaml:12: .*Error: no table/s);
    expect((await run(['k8s'])).end).toContain('To repeat it, delete it first: kubectl delete job/seed -n job');
  });

  it('ends for a hook that can’t start, and the next run asks about that revision', async () => {
    const hook = job('hook', 'true', {
      image: 'busybox:nope',
      metadata: ', annotations: { helm.sh/hook: pre-install }',
    });
    const { run, edit, tool } = createProject('hook', chart('shop', documents(hook, configMap('words'))));
    expect((await run(['shop'])).end).toMatch(
      /^not-ready at shop\/templates\/all.yaml:11: This lab does not have the image busybox:nope/,
    );
    expect(await tool('helm list')).toContain('failed');
    edit('shop/templates/all.yaml', ':nope', '');
    const { end, questions } = await run(['shop'], ['--yes']);
    expect([end, questions.join().split('\n')[0]]).toEqual(['ready', 'The last revision of shop has failed.']);
  });

  it('covers StatefulSets, DaemonSets and pods', async () => {
    const ofKind = (kind: string): string =>
      deployment(kind.toLowerCase(), 'nginx', 'env: [{ name: A, value: one }]').replace('Deployment', kind);
    const pod =
      'apiVersion: v1\nkind: Pod\nmetadata: { name: lone }\nspec: { containers: [{ name: main, image: nginx }] }\n';
    const { run, write, tool } = createProject('kinds', {
      'k8s/all.yaml': documents(ofKind('StatefulSet'), ofKind('DaemonSet'), pod),
    });
    expect((await run(['k8s'])).end).toBe('ready');
    write(
      'k8s/all.yaml',
      documents(ofKind('StatefulSet'), ofKind('DaemonSet'), pod).replaceAll('value: one', 'value: two'),
    );
    expect((await run(['k8s'])).end).toBe('ready');
    expect(await tool('kubectl get pods -o jsonpath={..env..value},{..ready}')).toBe('two two,true true true');
  });

  it('never ends in success at its timeout', async () => {
    const { run } = createProject('late', { 'k8s/all.yaml': neverReady });
    expect((await run(['k8s'], [], { timeoutMs: 3000 })).end).toMatch(
      /^not-ready(?! at k8s\/all.yaml:1:).*The wait has ended after 3s\.$/s,
    );
  });

  it('gives way to the next run, after the writes', async () => {
    const { run, tool } = createProject('outdated', { 'k8s/all.yaml': neverReady });
    expect((await run(['k8s'], [], { outdated: AbortSignal.abort() })).end).toBe('cancelled');
    expect(await tool('kubectl get deployment -o name')).toBe('deployment.apps/api');
  });
});

describe.concurrent('drydock run', () => {
  it('prints its steps and the way to the app', async ({ expect }) => {
    const { command } = createProject('plain', { 'k8s/all.yaml': documents(deployment('api'), service('api')) });
    expect(await command('k8s -n plain')).toMatchInlineSnapshot(`
      "$ kubectl create namespace plain
      $ kubectl apply -f k8s/all.yaml -n plain
      deployment.apps/api created
      service/api created
      $ kubectl rollout status deployment/api -n plain
        To reach api at localhost:8080: kubectl port-forward service/api 8080:80 -n plain
      Checking that nothing crashes in the next five seconds
      The app is ready.
        To reach api at localhost:8080: kubectl port-forward service/api 8080:80 -n plain
      [exit 0]"
    `);
  });

  it('names the flag of a question that it can’t ask, and asks at a terminal', async ({ expect }) => {
    const { command, write, tool } = createProject('question', {
      'k8s/all.yaml': documents(configMap('a'), configMap('b')),
    });
    expect(await command('k8s -n question', { lines: ['n'] })).toMatch(
      /There is no namespace question\..*\[y\/N\] .*\[exit 2\]$/s,
    );
    expect(await command('k8s -n question', { lines: ['y'] })).toMatch(/\[exit 0\]$/);
    write('k8s/all.yaml', configMap('a'));
    expect(await command('k8s -n question')).toMatchInlineSnapshot(`
      "Delete the objects that are no longer in the sources?
        ConfigMap question/b
      To answer, run it again with:
        --prune=false: Keep
        --prune: Delete
      The run has stopped.
      [exit 2]"
    `);
    expect(await command('k8s -n question --prune=false')).toMatch(/\[exit 0\]$/);
    expect(await command('k8s -n question', { lines: ['7', '2'] })).toMatch(/\[exit 0\]$/);
    expect(await tool('kubectl get configmap b --ignore-not-found')).toBe('');
  });

  it('stops at Ctrl-C, in a question and in the wait', async () => {
    const { command } = createProject('interrupt', { 'k8s/all.yaml': neverReady });
    expect(await command('k8s -n interrupt', { lines: [], interruptAt: '[y/N]' })).toMatch(
      /The run has stopped\.\n\[exit 130\]$/,
    );
    expect(await command('k8s -n interrupt', { interruptAt: 'rollout status' })).toMatch(
      /The run has stopped\.\n\[exit 130\]$/,
    );
  });

  it('ends with 1 for a mistake of the project, and with 2 for one of the command line', async () => {
    const { command } = createProject('codes', { 'k8s/all.yaml': `${configMap('a')}dta: {}\n` });
    expect(await command('k8s')).toMatch(/unknown field "dta".*\nLocation: k8s\/all.yaml:5\n\[exit 1\]$/);
    expect(await command('k8s --wait')).toBe('error: unknown flag: --wait\n[exit 2]');
    expect(await command('nope')).toBe('error: nope does not exist.\n[exit 2]');
  });

  it('completes flags and namespaces', async () => {
    const { command } = createProject('complete', {});
    expect(await command('__complete --for')).toBe('--force\n--force-conflicts\n[exit 0]');
    expect(await command('__complete -n kube-s')).toBe('kube-system\n[exit 0]');
  });

  it('uses the lab whatever the context is, and says so if it is not running', async () => {
    const { command, machine, root, write, shell } = createProject('context', {
      'k8s/all.yaml': configMap('of-context'),
    });
    const own = readFileSync(machine.environment['KUBECONFIG'] ?? '', 'utf8');
    const runWith = (text: string): Promise<string> => {
      write('kubeconfig', text);
      return command('k8s', { kubeconfig: path.join(root, 'kubeconfig') });
    };
    expect(await runWith(own.replace(/current-context: .*/, 'current-context: elsewhere'))).toMatch(/\[exit 0\]$/);
    expect((await shell(['kubectl', 'get', 'configmap', 'of-context'])).exitCode).toBe(0);

    const closed = await machine.listen('127.0.0.1', 0, () => undefined);
    closed.dispose();
    expect(await runWith(own.replace(/127\.0\.0\.1:\d+/, `127.0.0.1:${closed.port}`))).toMatch(
      /^error: The lab is not running.*drydock up\n\[exit 2\]$/s,
    );
  });
});

it('asks a terminal for the sources, and remembers the answer', async () => {
  const { command } = createProject('sources', {
    ...chart('first', configMap('first')),
    ...chart('second', configMap('second')),
  });
  expect(await command('-n default')).toMatch(
    /drydock run first=first -n default\n.*second=second.*go into one command.*\[exit 2\]$/s,
  );
  expect(await command('-n default', { lines: ['2'] })).toMatch(
    /2\) second=second.*Release second installed.*\[exit 0\]$/s,
  );
  expect(await command('-n default')).toContain('Nothing has changed.');
});
