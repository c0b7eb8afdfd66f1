import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { afterAll, expect, it, vi } from 'vitest';
import { createNodeFiles, createNodeMachine, type Machine } from '../../../src/tools/shared/index.ts';
import { runWhy } from '../../../src/tools/why/index.ts';
import { startLabInProcess } from '../../support/in-process-lab.ts';
import { runHere } from '../../support/run-here.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

vi.setConfig({ testTimeout: 60_000, hookTimeout: 90_000 });
const home = temporaryFolder();
const lab = await startLabInProcess(path.join(home, 'lab'));
afterAll(() => lab.stop());
await lab.ready;
const kubeconfig = path.join(home, 'kubeconfig');
writeFileSync(kubeconfig, lab.kubeconfig);
const env = { HOME: home, KUBECONFIG: kubeconfig, DRYDOCK_KUBECONFIG: kubeconfig, LANG: 'C' };
const real = createNodeMachine();

/** A folder and a namespace of one name. */
async function createProject(name: string, texts: Readonly<Record<string, string>>) {
  const cwd = path.join(home, name);
  const write = (file: string, text: string): void => {
    mkdirSync(path.dirname(path.join(cwd, file)), { recursive: true });
    writeFileSync(path.join(cwd, file), text);
  };
  const edit = (file: string, from: string, to: string): void =>
    write(file, readFileSync(path.join(cwd, file), 'utf8').replace(from, to));
  const run = async (line: string, wantedExitCode = 0): Promise<string> => {
    const { exitCode, output } = await runHere([...line.split(' '), '-n', name], { cwd, env, startMs: 0 });
    expect(exitCode, output).toBe(wantedExitCode);
    return output;
  };
  async function why(args: readonly string[] = [], more: Machine['environment'] = {}): Promise<string> {
    let text = '';
    const output = { ...real.output, write: async (data: string | Uint8Array) => void (text += data) };
    const place = { homeFolder: home, workingFolder: cwd, files: createNodeFiles(cwd) };
    await runWhy({ ...real, ...place, environment: { ...env, ...more }, output, errors: output }, [
      '-n',
      name,
      ...args,
    ]);
    return text;
  }
  /** The lines about origins, once there is this finding. */
  async function origins(finding: string): Promise<readonly string[]> {
    const hasFinding = (text: string) => text.includes(finding) && text;
    const text = await vi.waitUntil(() => why().then(hasFinding), { timeout: 40_000, interval: 300 });
    return text.match(/(?<=^ {2}).* (?:comes from|belongs at) .*/gm) ?? [];
  }
  for (const [file, text] of Object.entries(texts)) write(file, text);
  await run(`kubectl create namespace ${name}`);
  return { edit, run, why, origins };
}

const deployment = (image: string): string => `apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
spec:
  selector:
    matchLabels: { app: web }
  template:
    metadata:
      labels: { app: web }
    spec:
      containers:
        - name: web
          image: ${image}
`;
const image = 'containers[0].image comes from';

it.concurrent('names the line of a plain file as it is now, and none if the value is another', async () => {
  const { edit, run, why, origins } = await createProject('plain', { 'k8s/web.yaml': deployment('ngnix:1.27') });
  await run('kubectl apply -f k8s');
  expect(await origins('ngnix')).toEqual([`${image} k8s/web.yaml:14`]);
  for (const args of [[], ['-A'], ['--report']])
    expect(await why(args, { DRYDOCK_HIDDEN_NAMESPACES: 'plain' })).not.toMatch('web.yaml:');

  edit(
    'k8s/web.yaml',
    '        - name: web',
    '        - name: first\n          image: ngnix:1.27\n        - name: web',
  );
  expect(await origins('ngnix')).toEqual([`${image} k8s/web.yaml:16`]);
  edit('k8s/web.yaml', 'name: web\n          image: ngnix', 'name: web\n          image: nginx');
  expect(await origins('ngnix')).toEqual([]);
  edit('k8s/web.yaml', 'kind: Deployment', 'kind: [');
  expect(await origins('ngnix')).toEqual([]);
});

const overlay = {
  'base/kustomization.yaml': 'resources: [web.yaml]\n',
  'base/web.yaml': deployment('nginx:1.27'),
  'dev/kustomization.yaml': 'resources: [../base]\nimages:\n  - name: nginx\n    newTag: alpien\n',
};

it.concurrent('names the part of an image that the cause blames', async () => {
  const { edit, run, origins } = await createProject('overlay', overlay);
  await run('kubectl apply -k dev');
  expect(await origins('alpien')).toEqual([`${image} dev/kustomization.yaml:4`]);

  edit('base/web.yaml', 'nginx', 'ngnix');
  edit('dev/kustomization.yaml', 'nginx\n    newTag: alpien', 'ngnix\n    newTag: alpine');
  await run('kubectl apply -k dev');
  expect(await origins('ngnix')).toContain(`${image} base/web.yaml:14`);
});

const chart = {
  'front/Chart.yaml': 'apiVersion: v2\nname: front\nversion: 1.0.0\n',
  'front/values.yaml': 'tag: "1.27"\nrepository: nginx\npassword: kumquat-4711\n',
  'front/templates/web.yaml': `{{- $key := "lychee-4712" }}\n${deployment('"{{ .Values.repository }}:{{ .Values.tag }}"')}          env:
            - name: TOKEN
              value: {{ .Values.token | default "papaya-4713" | trunc 3 }}
`,
  'mine.yaml': '# for the laptop\nrepository: ngnix\n',
};

it.concurrent('names the values file that has won, also after an upgrade that keeps it, and none for --set', async () => {
  const { run, why, origins } = await createProject('chart', chart);
  await run('helm install front front -f mine.yaml');
  expect(await origins('ngnix')).toEqual([`${image} mine.yaml:2`]);
  await run('helm upgrade front front');
  await run('helm upgrade front front --set repository=other --dry-run');
  expect(await origins('ngnix')).toEqual([`${image} mine.yaml:2`]);

  const report = await why(['--report']);
  expect(report).toMatch(/`mine.yaml`.*repository: .*`front\/values.yaml`.*`front\/templates\/web.yaml`/s);
  expect(report).not.toMatch(/kumquat|lychee|papaya/);

  await run('helm upgrade front front -f mine.yaml --set repository=ngnix');
  expect(await origins('ngnix')).toEqual([]);
});

it.concurrent('names the line of an empty value', async () => {
  const { run, origins } = await createProject('empty', { ...chart, 'mine.yaml': 'repository: nginx\ntag: ""\n' });
  await run('helm install front front -f mine.yaml');
  expect(await origins('not a valid image')).toEqual([`${image} mine.yaml:2`]);
});

it('forgets the source of a release at a rollback', async () => {
  const { run, origins } = await createProject('rollback', { ...chart, 'other.yaml': 'repository: ngnix\n' });
  await run('helm install front front -f mine.yaml');
  await run('helm upgrade front front -f other.yaml');
  await run('helm rollback front 1 --dry-run');
  expect(await origins('ngnix')).toEqual([`${image} other.yaml:1`]);
  await run('helm rollback front 1');
  expect(await origins('ngnix')).toEqual([]);

  await run('helm upgrade front front -f mine.yaml');
  await run('helm upgrade front front -f other.yaml --rollback-on-failure --timeout 1ms', 1);
  expect(await origins('ngnix')).toEqual([]);
});

it.concurrent('tells that a tag needs quotes, and helm advises no other cluster for it', async () => {
  const { run, origins } = await createProject('number', { ...chart, 'mine.yaml': 'tag: 20190612073634\n' });
  const output = await run('helm install front front -f mine.yaml');
  expect(output).toMatch(/^WARNING: These images of the chart have invalid names.*\n {2}nginx:2.0190612073634e\+13$/m);
  expect(output).not.toMatch('real cluster');
  await origins('put it in quotes: "20190612073634"\n  This is written at mine.yaml:1\n');
});

it.concurrent('names the key of nginx’s configuration, and no line if no field is blamed', async () => {
  const server = (name: string, spec: string): string => `---
apiVersion: v1
kind: Pod
metadata: { name: ${name}, labels: { app: ${name} } }
spec: { ${spec} }
---
apiVersion: v1
kind: Service
metadata: { name: ${name} }
spec: { selector: { app: ${name} }, ports: [{ port: 80 }] }
`;
  const front = `containers: [{ name: web, image: nginx, volumeMounts: [{ name: conf, mountPath: /etc/nginx/conf.d }] }],
  volumes: [{ name: conf, configMap: { name: front } }]`;
  const { run, why } = await createProject('proxy', {
    'app.yaml': `apiVersion: v1
kind: ConfigMap
metadata: { name: front }
data:
  other.conf: 'server { listen 81; location /api/v2 { return 204; } }'
  default.conf: |
    server { location /api { proxy_pass http://back; } }
${server('back', 'containers: [{ name: web, image: nginx }]')}${server('front', front)}`,
  });
  await run('kubectl apply -f app.yaml');
  const ask = () => why(['http://front/api/index.html', '--from', 'pod/back']);
  const hasBoth = (text: string) => text.includes('location /api') && text.includes('does not exist') && text;
  const text = await vi.waitUntil(() => ask().then(hasBoth), { timeout: 40_000, interval: 500 });
  expect(text.match(/(?<=^ {2}).* comes from .*/gm)).toEqual([
    'configmap/front data.default.conf comes from app.yaml:6',
  ]);
});

it.concurrent('tells of a patch that selects nothing, and of one that adds a rival container', async () => {
  const { edit, run, why, origins } = await createProject('inputs', {
    'kustomization.yaml':
      'resources: [web.yaml]\nnamePrefix: dev-\npatches:\n  - path: newer.yaml\n    target: { kind: Deployment, version: v2 }\n',
    'web.yaml': deployment('nginx:1.26'),
    'newer.yaml': deployment('nginx:1.27').replace('- name: web', '- name: server'),
  });
  await run('kubectl apply -k .');
  for (const args of [[], ['deploy/dev-web']])
    expect(await why(args)).toMatch(
      /^Note: deployment\/dev-web\n.*selects no object.*\n.*version: v2.*\n.*kustomization.yaml:5\n/m,
    );
  expect(await why(['--report'], { DRYDOCK_HIDDEN_NAMESPACES: 'inputs' })).not.toMatch('selects no object');

  edit('kustomization.yaml', 'v2', 'v1');
  await run('kubectl apply -k .');
  await origins('has got it first.\n  A patch adds the container server beside web.');
  expect(await why()).toMatch('The name server is written at newer.yaml:13');
});

it('reports the kustomizations and patches, masked, and no file of a generator', async () => {
  const { run, why } = await createProject('report', {
    ...overlay,
    'dev/kustomization.yaml': `resources: [../base]
secretGenerator:
  - name: login
    literals: [pin=123]
    envs: [login.env]
configMapGenerator:
  - name: settings
    literals: [GREETING=kumquat-4711]
patches:
  - path: three.yaml
    target: { group: apps, version: v2, kind: Deployment }
  - target: { kind: Service }
    patch: |
      - op: add
        path: /stringData/code
        value: "456"
      - op: add
        path: /metadata/annotations/note
        value: lychee-4712
`,
    'dev/login.env': 'user=papaya-4713\n',
    'dev/three.yaml': '- op: add\n  path: /spec/replicas\n  value: 3\n',
  });
  await run('kubectl apply -k dev');
  const sources = /## Their kustomizations.*?\n## /s.exec(await why(['--report']))?.[0];
  expect(sources?.match(/^`.*\.yaml`$/gm)).toEqual([
    '`dev/kustomization.yaml`',
    '`dev/three.yaml`',
    '`base/kustomization.yaml`',
  ]);
  expect(sources).not.toMatch(/123|456|kumquat|lychee|papaya/);
  expect(sources).toMatchSnapshot();
});

it.concurrent('leads from a missing image or its placeholder to its Dockerfile, and in a lesson only to its folder', async () => {
  const { edit, run, why, origins } = await createProject('built', {
    'k8s/web.yaml': deployment('shop-api:dev'),
    'api/Dockerfile': 'FROM busybox\n',
  });
  await run('kubectl apply -f k8s');
  await run('kubectl expose deployment web --port=80');
  await origins('No pod behind this Service is ready');
  const byHand = '“docker build -t shop-api:dev api”, “minikube image load shop-api:dev”.';
  const advice = 'api/Dockerfile builds it. Choose “Run in the Lab”, or type “drydock run api/Dockerfile”.';
  const text = await why();
  for (const line of [advice, `To do it by hand: ${byHand}`, 'The editor offers: Run in the Lab | Open manifest'])
    expect(text).toContain(`  ${line}\n`);
  expect(text).not.toMatch(/placeholder|real cluster/);
  const inLesson = await why([], { DRYDOCK_LESSON_TASK: '{}' });
  expect(inLesson).toContain(byHand);
  expect(inLesson).not.toMatch(/Run in the Lab|drydock run/);

  edit('k8s/web.yaml', 'shop-api', 'lab.drydock.dev/placeholder/shop-api');
  await run('kubectl apply -f k8s');
  await origins('This is only a placeholder for the image shop-api:dev.');
  expect(await why()).toContain(advice);
});

it.concurrent('does not take a misspelled image for that of the only Dockerfile', async () => {
  const { run, why, origins } = await createProject('typo', {
    'web.yaml': deployment('ngnix'),
    Dockerfile: 'FROM busybox\n',
  });
  await run('kubectl apply -f web.yaml');
  await origins('Did you mean nginx?');
  expect(await why()).not.toContain('Dockerfile');
});
