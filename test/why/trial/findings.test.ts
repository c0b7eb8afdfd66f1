// @module-tag also-long
// @module-tag cpu-bound
import { expect, it } from 'vitest';
import { createTranslate } from '../../../src/base/index.ts';
import { korean } from '../../../src/base/korean.ts';
import type { Finding } from '../../../src/formats/messages/index.ts';
import { itIfLong } from '../../support/gate-sample.ts';
import { claimOf, shop, store, type Variation } from './apps.ts';
import { createProject } from './try-project.ts';

const idsOf = (findings: readonly Finding[]) => findings.map(({ cause }) => cause?.id);
const one = { start: 'sleep 9', spec: 'replicas: 1', budget: '' };
const ingress = `apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: { name: shop }
spec:
  ingressClassName: nginx
  rules:
    - host: shop.localhost
      http:
        paths: [{ path: /, pathType: Prefix, backend: { service: { name: shop, port: { number: 80 } } } }]
`;

it('shares the losses between two causes, whose fixes work one after the other', async () => {
  const project = createProject({ 'app.yaml': shop({ start: 'sleep 3', probe: '', preStop: '', more: [ingress] }) });
  const { findings, lost } = await project.run('rollout');
  expect(idsOf(findings).sort()).toEqual(['no-pre-stop', 'no-readiness-probe']);
  const shares = findings.map(({ weakness }) => (weakness.type === 'lost-requests' ? weakness.lost : 0));
  expect(shares.reduce((sum, share) => sum + share)).toBe(lost);
  expect(findings.map((each) => project.tell(each, createTranslate(korean))).sort()).toMatchInlineSnapshot(`
    [
      "no-pre-stop (rollout/zero-downtime): 이전 파드들이 응답을 멈춘 뒤에도 N초 동안 요청을 받았습니다.
    app.yaml at “- name: shop”: 컨테이너 shop에 preStop 훅이 없어서, 파드가 빠진다는 것을 노드가 알기 전에 종료 시그널을 받습니다. 5초 동안 기다리는 preStop 훅을 추가하세요.
    [종료 전에 5초 기다리기]
    app.yaml
    +          lifecycle:
    +            preStop:
    +              sleep:
    +                seconds: 5",
      "no-readiness-probe (rollout/zero-downtime): 새 파드들이 포트를 열기 N초 전부터 요청을 받았습니다.
    app.yaml at “- name: shop”: 컨테이너 shop에 readinessProbe가 없어서, 시작하자마자 준비된 것으로 간주됩니다. 포트 8080의 / 경로를 요청하는 readinessProbe를 추가하세요. /healthz 같은 가벼운 전용 경로가 더 좋습니다.
    [readinessProbe 추가]
    app.yaml
    +          readinessProbe:
    +            httpGet:
    +              path: /
    +              port: 8080
    +            periodSeconds: 2
    +            timeoutSeconds: 5",
    ]
  `);

  expect((await project.fixUntilPassed('rollout')).match(/^\[.*\]$/gm)?.sort()).toEqual([
    '[Add a readinessProbe]',
    '[Sleep for 5 s before stopping]',
  ]);
});

it('blames the only replica for what a readiness probe would not have saved in a drain', async () => {
  const causesIn = async (scenario: 'drain' | 'rollout', variation: Variation) => {
    const project = createProject({ 'app.yaml': shop({ ...one, probe: '', ...variation }) });
    return idsOf((await project.run(scenario)).findings).sort();
  };
  expect(await causesIn('drain', { preStop: '' })).toEqual(['one-replica']);
  // The Service would have used the old pod for as long as its hook sleeps.
  expect(await causesIn('drain', {})).toEqual(['no-readiness-probe', 'one-replica']);
  // Here the old pod has stopped only because the new one counted as ready.
  expect(await causesIn('rollout', {})).toEqual(['no-readiness-probe']);
});

itIfLong('blames the only replica in a drain also while the new pod warms up', async () => {
  const warmingUp = { start: '(sleep 9; touch /w/ok) &', answer: 'try_files /ok =503;' };
  const project = createProject({ 'app.yaml': shop({ ...one, ...warmingUp, probe: '' }) });
  expect(idsOf((await project.run('drain')).findings).sort()).toEqual(['no-readiness-probe', 'one-replica']);
  await project.fixUntilPassed('drain');
});

itIfLong('does not count on a stopping pod behind an Ingress', async () => {
  const manifest = shop({ ...one, start: 'sleep 4', probe: '', more: [ingress] });
  const { findings } = await createProject({ 'app.yaml': manifest }).run('drain');
  expect(idsOf(findings).sort()).toEqual(['no-readiness-probe', 'one-replica']);
});

it('notes two servers on the same data, until the strategy is Recreate', async () => {
  const notesWith = async (spec: string): Promise<string[]> => {
    const pod = 'volumes: [{ name: data, persistentVolumeClaim: { claimName: files } }]';
    // In virtual time, a server starts and stops in no time.
    const container =
      'volumeMounts: [{ name: data, mountPath: /data }]\nlifecycle: { preStop: { sleep: { seconds: 1 } } }';
    const manifest = store({ spec, pod, container });
    const project = createProject({ 'app.yaml': `${manifest}---\n${claimOf('files')}` });
    return (await project.run('rollout', 'store')).summary.split('\n');
  };
  const usual = [
    'Rollout of store: passed',
    'The trial sent no requests to store. A loss there shows only if a caller fails.',
    'With one replica, a gap is expected while store moves.',
  ];
  expect(await notesWith('')).toEqual([
    ...usual,
    'The old and the new pod of store ran at once with the claim files. Two servers on the same data can damage it. Use the strategy Recreate, which stops the old pod first.',
  ]);
  expect(await notesWith('strategy: { type: Recreate }')).toEqual(usual);
});

it('edits an overlay and its base, and names the other overlay', async () => {
  const project = createProject(
    {
      'base/kustomization.yaml': 'resources: [app.yaml]\n',
      'base/app.yaml': shop({ ...one, spec: 'replicas: 3' }),
      'dev/kustomization.yaml': `resources: [../base]
namePrefix: dev-
labels: [{ pairs: { stage: dev }, includeSelectors: true }]
replicas:
  - name: shop
    count: 1 # enough here
`,
      'prod/kustomization.yaml': 'resources: [../base]\nnamespace: prod\n',
    },
    'dev',
  );
  expect(await project.fixUntilPassed('drain')).toMatchInlineSnapshot(`
    "one-replica (node-down/maintenance): The only pod was evicted before a new one was ready.
    dev/kustomization.yaml at “count: 1 # enough here”: With replicas: 1, dev-shop has no other pod that could answer. Set replicas: 2. Add a PodDisruptionBudget with maxUnavailable: 1, so that a drain takes one pod at a time.
    [Run 2 replicas, and evict one at a time]
    prod uses the same file, and changes too.
    dev/kustomization.yaml
    -    count: 1 # enough here
    +    count: 2 # enough here
    base/app.yaml
    +---
    +apiVersion: policy/v1
    +kind: PodDisruptionBudget
    +metadata:
    +  name: shop
    +spec:
    +  maxUnavailable: 1
    +  selector:
    +    matchLabels:
    +      app: shop"
  `);
});

const chartOf = (template: string, values: string) => ({
  'web/Chart.yaml': 'apiVersion: v2\nname: web\nversion: 1.0.0\n',
  'web/values.yaml': values,
  'web/templates/app.yaml': template
    .replace('name: shop # the front end', 'name: {{ .Release.Name }}-shop')
    .replace('matchLabels: { app: shop }', 'matchLabels:\n      {{- toYaml .Values.labels | nindent 6 }}'),
});
const counted = 'replicas: {{ .Values.replicaCount }}';

it('edits a chart’s values, and adds to its template with the template’s own lines', async () => {
  const template = shop({ ...one, spec: counted, preStop: '' });
  const project = createProject(chartOf(template, '# How many\nreplicaCount: 1\nlabels: { app: shop }\n'), 'web');
  expect(await project.fixUntilPassed('drain')).toMatchInlineSnapshot(`
    "one-replica (node-down/maintenance): The only pod was evicted before a new one was ready.
    web/values.yaml at “replicaCount: 1”: With replicas: 1, my-shop has no other pod that could answer. Set replicas: 2. Add a PodDisruptionBudget with maxUnavailable: 1, so that a drain takes one pod at a time.
    [Run 2 replicas, and evict one at a time]
    web/values.yaml
    -replicaCount: 1
    +replicaCount: 2
    web/templates/app.yaml
    +---
    +apiVersion: policy/v1
    +kind: PodDisruptionBudget
    +metadata:
    +  name: {{ .Release.Name }}-shop
    +spec:
    +  maxUnavailable: 1
    +  selector:
    +    matchLabels:
    +      {{- toYaml .Values.labels | nindent 6 }}
    no-pre-stop (rollout/zero-downtime): Old pods still got requests for N s after they had stopped answering.
    web/templates/app.yaml at “- name: shop”: The container shop has no preStop hook, so it is told to stop before the nodes know that it is leaving. Add a preStop hook that sleeps for 5 s.
    [Sleep for 5 s before stopping]
    web/templates/app.yaml
    +          lifecycle:
    +            preStop:
    +              sleep:
    +                seconds: 5"
  `);
});

itIfLong('offers no edit of a value that would scale a database too', async () => {
  const template = shop({ ...one, spec: counted, more: [store({ spec: counted })] });
  const project = createProject(chartOf(template, 'replicaCount: 1\nlabels: { app: shop }\n'), 'web');
  const { findings } = await project.run('drain');
  expect(findings.map(({ cause }) => [cause?.id, cause?.fix])).toEqual([['one-replica', undefined]]);
});

it('quotes a crash without its Secret, and leads to the line of the user’s code', async () => {
  const secret = 'apiVersion: v1\nkind: Secret\nmetadata: { name: login }\nstringData: { password: hunter22 }\n';
  const stack = [
    'Error: lost redis://app:$PASSWORD@store',
    '    at fail (/app/node_modules/redis/client.js:9:1)',
    '    at /app/src/db.js:12:5',
  ];
  const manifest = shop({
    start: 'until nc -z store 6379; do sleep 1; done',
    last: `while nc -z -w 1 store 6379; do sleep 1; done; ${stack.map((line) => `echo "${line}"`).join('; ')}; exit 1`,
    container: 'env: [{ name: PASSWORD, valueFrom: { secretKeyRef: { name: login, key: password } } }]',
    more: [store(), secret],
  });
  const project = createProject({ 'app.yaml': manifest, 'src/db.js': '' });
  const { findings } = await project.run('outage');
  expect(idsOf(findings)).toEqual(['crash']);
  expect(JSON.stringify(findings)).not.toContain('hunter22');
  expect(findings.map((each) => project.tell(each)).join('\n')).toMatchInlineSnapshot(`
    "crash (debugging/crashes): The program exited when it could not reach store.
    Its log says: Error: lost redis://app:***@store
    app.yaml at “- name: shop”: The container shop ended with exit code 1. Its stack leads to src/db.js:12. Catch that error in the program, and let it connect again later."
  `);
});

itIfLong('blames the container that has stopped, and not its proxy', async () => {
  const proxy = `        - name: proxy
          image: nginx
          command: [sh, -c, "echo 'events {} http { server { listen 8000; location / { proxy_pass http://127.0.0.1:8080; } } }' >/conf; exec nginx -c /conf -g 'daemon off;'"]
          ports: [{ containerPort: 8000 }]
          readinessProbe: { httpGet: { path: /, port: 8000 }, periodSeconds: 1 }
          lifecycle: { preStop: { sleep: { seconds: 5 } } }
`;
  const manifest = shop({ preStop: '' })
    .replace('      containers:\n', `$&${proxy}`)
    .replace('targetPort: 8080', 'targetPort: 8000');
  const project = createProject({ 'app.yaml': manifest });
  expect((await project.fixUntilPassed('rollout')).match(/The container .*? has no preStop/g)).toEqual([
    'The container shop has no preStop',
  ]);
});

itIfLong('leaves a loss alone if the manifest has all that would be advised', async () => {
  const manifest = shop({
    start: 'touch /w/ok; (sleep 2; rm /w/ok; sleep 1; touch /w/ok) &',
    answer: 'try_files /ok =503;',
    probe: 'httpGet: { path: /, port: 8080 }',
  });
  const { findings } = await createProject({ 'app.yaml': manifest }).run('rollout');
  expect(idsOf(findings)).toEqual([undefined]);
});
