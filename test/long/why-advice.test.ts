// Advice without a button is tested like a button: break an app, do what the text says, and see the app work.
import { afterAll, afterEach, beforeAll, expect, it } from 'vitest';
import { inEnglish, say } from '../../src/base/index.ts';
import { isProblem, type Reason } from '../../src/why/index.ts';
import { tell } from '../why/clinic.ts';
import { adviceOf, apply, commandsOf, openTerminal, type Terminal } from '../why/terminal.ts';
import { sampleOf } from './sample.ts';

interface Case {
  /** A part of the advice. */
  readonly says: string;
  readonly broken: string;
  /** The lines that follow the advice. `values` are those of its message. */
  follow(values: readonly (string | number)[], reason: Reason): string;
  /** Fails before, and succeeds afterwards. Default: the pod app is ready. */
  readonly check?: string;
}

const object = (kind: string, name: string, rest: string, version = 'v1'): string =>
  `${apply(`{apiVersion: ${version}, kind: ${kind}, metadata: {name: ${name}, labels: {app: ${name}}}, ${rest}}`)}\n`;
const podSpec = (container: string, rest = ''): string =>
  `spec: {terminationGracePeriodSeconds: 0, containers: [{name: app, ${container}}], ${rest}}`;
const pod = (container: string, rest = '', name = 'app'): string =>
  `kubectl delete pod ${name} --ignore-not-found\n${object('Pod', name, podSpec(container, rest))}`;
const deployment = (name: string, spec: string, rest = ''): string =>
  object(
    'Deployment',
    name,
    `spec: {selector: {matchLabels: {app: ${name}}}, template: {metadata: {labels: {app: ${name}, tier: all}}, ${spec}}, ${rest}}`,
    'apps/v1',
  );
const service = (spec: string): string => object('Service', 'web', `spec: {ports: [{port: 80}], ${spec}}`);
const size = (mode = 'Once'): string => `accessModes: [ReadWrite${mode}]`;
const claim = (more = '', mode = 'Once'): string =>
  object('PersistentVolumeClaim', 'data', `spec: {${size(mode)}, resources: {requests: {storage: 1Mi}}, ${more}}`);
const hostVolume = (path: string): string =>
  object('PersistentVolume', 'disk', `spec: {${size()}, capacity: {storage: 1Mi}, hostPath: {path: ${path}}}`);
const script = (line: string): string => `image: busybox, command: [sh, -c, '${line}']`;
const mount = (path: string, more = ''): string => `volumeMounts: [{name: v, mountPath: ${path}, ${more}}]`;
const volume = (source: string): string => `volumes: [{name: v, ${source}}]`;
const claimed = volume('persistentVolumeClaim: {claimName: data}');
const scratch = volume('emptyDir: {}');
const html = '/usr/share/nginx/html';
const site = `image: nginx, ${mount(html)}`;
const store = `image: nginx, ${mount('/data')}`;
const filler = `initContainers: [{name: fill, ${script('echo hi >/v/index.html')}, ${mount('/v')}}]`;
const byHand = 'storageClassName: ""';
const get = (host: string): string => `kubectl exec app -- curl -sfm 3 ${host}`;
const servesPage = get('localhost');
const twoPods = pod('image: nginx') + pod('image: nginx', '', 'web');
const writeOnNode: Case['follow'] = ([ssh, file]) => `${ssh} 'echo hi >${file}'`;
const slowProbe = (more = ''): string => pod(`image: nginx, readinessProbe: {exec: {command: [sleep, "2"]}, ${more}}`);
const onNode = (node: number, rest = ''): string =>
  deployment('app', podSpec(store, `${claimed}, nodeSelector: {kubernetes.io/hostname: node-${node}}`), rest);
const movesNode = `${onNode(1)}sleep 10s\n${onNode(2)}`;
const rolledOut = 'kubectl rollout status deployment app --timeout=1s';
const needsToken = script('[ "$TOKEN" ] || { echo TOKEN is not set; exit 1; }; sleep 999');
const fetches = (host: string): string => pod(script(`wget -O- ${host}:8080 && sleep 999`));
const peer = pod(
  `image: nginx, readinessProbe: {periodSeconds: 2, exec: {command: [curl, app.web]}}`,
  'hostname: app, subdomain: web',
);
const headless = 'clusterIP: None, selector: {app: app}';
const config = (name: string, text: string): string => object('ConfigMap', 'files', `data: {${name}: "${text}"}`);
const configured = volume('configMap: {name: files}');
const hostFile = pod(
  `${script('cat /data && sleep 999')}, ${mount('/data')}`,
  volume('hostPath: {path: /root/settings, type: File}'),
);

const cases: readonly Case[] = [
  {
    says: 'create /mnt/a/index.html there',
    broken: hostVolume('/mnt/a') + claim(byHand) + pod(site, claimed),
    follow: writeOnNode,
    check: servesPage,
  },
  {
    says: 'create /mnt/b/www/index.html there',
    broken: pod(`image: nginx, ${mount(html, 'subPath: www')}`, volume('hostPath: {path: /mnt/b/}')),
    follow: writeOnNode,
    check: servesPage,
  },
  {
    says: 'or copy your file',
    broken: claim() + pod(site, claimed),
    follow: (_, reason) => `local-${commandsOf(reason)[0]?.replace('FILE', 'page.txt')}`,
    check: servesPage,
  },
  {
    says: 'Fill it in an init container',
    broken: claim() + pod(site, claimed),
    follow: () => pod(site, `${claimed}, ${filler}`),
    check: servesPage,
  },
  {
    says: 'no other container of this pod has written',
    broken: pod(site, scratch),
    follow: () => pod(site, `${scratch}, ${filler}`),
    check: servesPage,
  },
  {
    says: 'Mount it at another folder',
    broken: pod(`image: nginx, ${mount('/etc/nginx')}`, scratch),
    follow: () => pod(store, scratch),
  },
  {
    says: 'write it in an init container. Then name it in subPath',
    broken: pod(`image: nginx, ${mount(`${html}/index.html`)}`, scratch),
    follow: () => pod(`image: nginx, ${mount(`${html}/index.html`, 'subPath: index.html')}`, `${scratch}, ${filler}`),
    check: servesPage,
  },
  {
    says: 'Create a matching PersistentVolume',
    broken: claim(byHand) + pod(store, claimed),
    follow: () => hostVolume('/mnt/c'),
  },
  {
    says: 'Delete the claim, and apply it again without storageClassName',
    broken:
      object('StorageClass', 'cloud', 'provisioner: example.com/disk', 'storage.k8s.io/v1') +
      claim('storageClassName: cloud') +
      pod(store, claimed),
    follow: () => `kubectl delete pvc data\n${claim()}`,
  },
  {
    says: 'add it to volumes and volumeMounts',
    broken: claim() + pod('image: nginx'),
    follow: () => pod(store, claimed),
    check: 'kubectl wait pvc/data --for=jsonpath={.status.phase}=Bound --timeout=1s',
  },
  {
    says: 'Use a PersistentVolumeClaim of the default class',
    broken: pod(store, volume('csi: {driver: example.com}')),
    follow: () => claim() + pod(store, claimed),
  },
  {
    says: 'the type DirectoryOrCreate',
    broken: pod(store, volume('hostPath: {path: /mnt/d, type: Directory}')),
    follow: () => pod(store, volume('hostPath: {path: /mnt/d, type: DirectoryOrCreate}')),
  },
  { says: 'create /root/settings there', broken: hostFile, follow: writeOnNode },
  {
    says: 'Run one replica with the strategy Recreate',
    broken: claim() + movesNode,
    follow: () => onNode(2, 'strategy: {type: Recreate}'),
    check: rolledOut,
  },
  {
    says: 'use a claim with ReadWriteMany',
    broken: claim() + movesNode,
    follow: () => `kubectl delete deployment/app pvc/data\n${claim('', 'Many')}${movesNode}`,
    check: rolledOut,
  },
  {
    says: 'Give it a command that keeps running',
    broken: pod('image: busybox'),
    follow: () => pod(script('sleep 999')),
  },
  {
    says: 'Run the last program in the foreground',
    broken: pod(script('sleep 999 &')),
    follow: () => pod(script('sleep 999')),
  },
  {
    says: 'Name the program in',
    broken: pod('image: busybox, args: ["999"]'),
    follow: ([, , field]) => pod(`image: busybox, args: ["999"], ${field}: [sleep]`),
  },
  {
    says: 'with the program that reads it',
    broken: config('a.txt', 'hi') + pod(`image: busybox, command: [/c/a.txt], ${mount('/c')}`, configured),
    follow: ([field]) => pod(`image: busybox, ${field}: [tail, -f, /c/a.txt], ${mount('/c')}`, configured),
  },
  {
    says: 'Set it in the container’s env',
    broken: pod(needsToken),
    follow: (_, { sentence }) => pod(`${needsToken}, env: [{name: ${sentence.values?.[1]}, value: x}]`),
  },
  { says: 'If the answer is only slow, raise', broken: slowProbe(), follow: ([, field]) => slowProbe(`${field}: 5`) },
  {
    says: 'use the name of its Service',
    broken: pod('image: nginx', '', 'web') + fetches('localhost'),
    follow: () => `kubectl expose pod web --port=8080 --target-port=80\n${fetches('web')}`,
  },
  {
    says: 'Create it, or correct the name',
    broken:
      config('a.conf', 'server { location / { proxy_pass http://web; } }') +
      pod('image: nginx', '', 'web') +
      pod(`image: nginx, ${mount('/etc/nginx/conf.d')}`, configured),
    follow: () => service('selector: {app: web}'),
    check: servesPage,
  },
  {
    says: 'It has no selector, so it finds no pods by itself. Add one',
    broken: twoPods + service(''),
    follow: () => service('selector: {app: web}'),
    check: get('web'),
  },
  {
    says: 'set publishNotReadyAddresses: true',
    broken: service(headless) + peer,
    follow: () => service(`${headless}, publishNotReadyAddresses: true`),
  },
  {
    says: 'externalName needs the full name',
    broken:
      twoPods +
      service('selector: {app: web}') +
      object('Service', 'alias', 'spec: {type: ExternalName, externalName: web}'),
    follow: ([name]) => object('Service', 'alias', `spec: {type: ExternalName, externalName: ${name}}`),
    check: get('alias'),
  },
  {
    says: 'a label that only its own pods have',
    broken:
      pod('image: nginx') +
      deployment('web', podSpec('image: nginx')) +
      deployment('blog', podSpec('image: httpd')) +
      service('selector: {tier: all}'),
    follow: () => service('selector: {tier: all, app: web}'),
    check: `kubectl exec app -- sh -c 'for n in $(seq 12); do curl -s web | grep -q nginx || exit 1; done'`,
  },
];

let lab: Terminal;
beforeAll(async () => void (lab = await openTerminal()));
afterAll(() => lab.close());
afterEach(() => lab.run('kubectl delete deployments,pods,services,configmaps,pvc,pv -l app'));

it.each(sampleOf('advice', cases, 12))(
  'the advice works: $says',
  async ({ says, broken, follow, check = 'kubectl wait --for=condition=Ready pod/app --timeout=1s' }) => {
    await lab.type(`${broken}sleep 5s`);
    expect(await lab.run(`${check}\nsleep 35s`)).toContain('[exit');
    const reasons = await lab.why();
    const reason = reasons.find((each) => adviceOf(each).includes(says));
    if (reason === undefined) return expect.fail(`other advice was given:\n${reasons.map(tell).join('\n')}`);
    await lab.type(
      `${follow(reason.more?.values?.map((value) => say(value, inEnglish)) ?? [], reason)}\nsleep 45s\n${check}\nsleep 5s`,
    );
    const left = (await lab.why()).filter((each) => isProblem(each) || adviceOf(each).includes(says));
    expect(left.map(tell)).toEqual([]);
  },
);
