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
  expect(findings.map(project.factsOf).sort((a, b) => `${a.id}`.localeCompare(`${b.id}`))).toStrictEqual([
    {
      id: 'no-pre-stop',
      at: 'app.yaml at “- name: shop”',
      edits: {
        'app.yaml': [
          '+          lifecycle:',
          '+            preStop:',
          '+              sleep:',
          '+                seconds: 5',
        ],
      },
    },
    {
      id: 'no-readiness-probe',
      at: 'app.yaml at “- name: shop”',
      edits: {
        'app.yaml': [
          '+          readinessProbe:',
          '+            httpGet:',
          '+              path: /',
          '+              port: 8080',
          '+            periodSeconds: 2',
          '+            timeoutSeconds: 5',
        ],
      },
    },
  ]);
  expect(findings.map((each) => project.tell(each, createTranslate(korean))).sort()).toMatchSnapshot();

  const titles = (await project.fixUntilPassed('rollout')).match(/^\[.*\]$/gm);
  expect(project.fixed.map(({ id }) => id).sort()).toEqual(['no-pre-stop', 'no-readiness-probe']);
  expect(titles?.sort()).toMatchSnapshot();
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
  const told = await project.fixUntilPassed('drain');
  expect(project.fixed).toStrictEqual([
    {
      id: 'one-replica',
      at: 'dev/kustomization.yaml at “count: 1 # enough here”',
      edits: {
        'dev/kustomization.yaml': ['-    count: 1 # enough here', '+    count: 2 # enough here'],
        'base/app.yaml': [
          '+---',
          '+apiVersion: policy/v1',
          '+kind: PodDisruptionBudget',
          '+metadata:',
          '+  name: shop',
          '+spec:',
          '+  maxUnavailable: 1',
          '+  selector:',
          '+    matchLabels:',
          '+      app: shop',
        ],
      },
    },
  ]);
  expect(told).toMatchSnapshot();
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
  const told = await project.fixUntilPassed('drain');
  expect(project.fixed).toStrictEqual([
    {
      id: 'one-replica',
      at: 'web/values.yaml at “replicaCount: 1”',
      edits: {
        'web/values.yaml': ['-replicaCount: 1', '+replicaCount: 2'],
        'web/templates/app.yaml': [
          '+---',
          '+apiVersion: policy/v1',
          '+kind: PodDisruptionBudget',
          '+metadata:',
          '+  name: {{ .Release.Name }}-shop',
          '+spec:',
          '+  maxUnavailable: 1',
          '+  selector:',
          '+    matchLabels:',
          '+      {{- toYaml .Values.labels | nindent 6 }}',
        ],
      },
    },
    {
      id: 'no-pre-stop',
      at: 'web/templates/app.yaml at “- name: shop”',
      edits: {
        'web/templates/app.yaml': [
          '+          lifecycle:',
          '+            preStop:',
          '+              sleep:',
          '+                seconds: 5',
        ],
      },
    },
  ]);
  expect(told).toMatchSnapshot();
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
  expect(findings.map(project.factsOf)).toStrictEqual([{ id: 'crash', at: 'app.yaml at “- name: shop”', edits: {} }]);
  expect(JSON.stringify(findings)).not.toContain('hunter22');
  const told = findings.map((each) => project.tell(each)).join('\n');
  expect(told).toContain('src/db.js:12');
  expect(told).toMatchSnapshot();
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
