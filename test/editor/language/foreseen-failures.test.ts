// @module-tag cpu-bound
import { expect, it } from 'vitest';
import { parse } from 'yaml';
import { applyEdits, stringifyObject } from '../../../src/editor/language/index.ts';
import { backend, documentsOf, type WrongManifest, wrongManifests } from '../../why/wrong-manifests.ts';
import { inEditor } from './editor.ts';

const inBlocks = (text: string): string => stringifyObject(parse(text));
const podWith = (parts: Omit<WrongManifest, 'id' | 'sentence'>): readonly string[] =>
  documentsOf('a', { id: '', sentence: '', ...parts }, 'Pod');

it.each(Object.entries(wrongManifests))(
  '%s gets one warning that its fix removes, unless only a run shows it',
  (name, wrong) => {
    const flow = [backend, ...documentsOf(name, wrong, 'Pod')].join('---\n');
    const block = [backend, ...documentsOf(name, wrong, 'Deployment').map(inBlocks)].join('---\n');
    for (const text of [flow, block.replaceAll('\n', '\r\n')]) {
      const problems = inEditor(text).problems();
      const start = wrong.sentence.split('/')[0] ?? ''; // only a run shows the exact file
      expect(problems.map(({ severity, message }) => `${severity} ${message.slice(0, start.length)}`)).toEqual(
        wrong.needsRun ? [] : [`warning ${start}`],
      );
      if (!wrong.needsRun) expect(inEditor(applyEdits(text, problems[0]?.fix?.edits ?? [])).said()).toEqual([]);
    }
  },
);

it.each([
  'image: my/nginx, securityContext: {runAsNonRoot: true, readOnlyRootFilesystem: true}',
  'image: nginx, command: [sleep, "9"], securityContext: {runAsUser: 5, capabilities: {drop: [ALL]}}',
  'image: nginxinc/nginx-unprivileged, securityContext: {runAsUser: 5, capabilities: {drop: [ALL]}}',
  'image: nginx, command: [sh, -c, "nginx && sleep 999"]',
  'image: nginx, command: [sh, -c, "echo nginx"]',
  'image: postgres, envFrom: [{secretRef: {name: elsewhere}}]',
  'image: postgres, args: [psql]',
  'image: busybox, command: [sh, -c, "echo $BACKEND_PORT"]',
  'image: busybox, command: [sh, /s/run.sh], volumeMounts: [{name: v, mountPath: /s}]',
  'image: busybox, volumeMounts: [{name: v, mountPath: /s, subPath: $FILE}]',
  'image: mine, command: [/opt/my app/run]',
  'image: alpine, command: [sh, -c, "apk add curl; sleep 9"], readinessProbe: {exec: {command: [curl, a]}}',
  'image: redis, args: [--bind, 127.0.0.1, --port, "6379"]',
  'image: busybox, command: [sh, -c, null], env: null, securityContext: null',
  'image: nginx, volumeMounts: $MOUNTS',
  'image: nginx, volumeMounts: [null, {name: v}]',
])('no false alarm for %s', (container) => {
  const text = [backend, ...podWith({ container, files: { 'run.sh': 'true' } })].join('---\n');
  expect(
    inEditor(text)
      .problems()
      .filter(({ code, severity }) => code === 'will-fail' && severity === 'warning'),
  ).toEqual([]);
});

it('fixes a ConfigMap in another file, and says nothing if two files have one of that name', () => {
  const [map = '', pod = ''] = podWith(wrongManifests['events'] as WrongManifest).map(inBlocks);
  const { workspace, problems } = inEditor(`${backend}---\n${pod}`);
  workspace.setNeighbours(new Map([['map.yaml', map]]));
  const edits = problems()[0]?.fix?.edits ?? [];
  expect(edits.map(({ file }) => file)).toEqual(['map.yaml']);
  expect(applyEdits(map, edits)).toBe(map.replace('    http', '    events {}\n    http'));
  workspace.setNeighbours(
    new Map([
      ['map.yaml', map],
      ['other.yaml', map],
    ]),
  );
  expect(problems()).toEqual([]);
});

it('marks the later of two Ingresses with one host and path', () => {
  const ingress = (name: string): string =>
    `apiVersion: networking.k8s.io/v1\nkind: Ingress\nmetadata: {name: ${name}}\nspec: {rules: [{host: h, http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: ${name}, port: {number: 80}}}}]}}]}\n`;
  expect(inEditor(`${ingress('web')}---\n${ingress('api')}`).said()).toEqual([
    'warning </> The Ingress web already has h/, and gets its requests. ingress-nginx refuses the second Ingress. Use another host or path, or delete one of the two. [Change to /api]',
  ]);
});

it.each([
  { 'a.conf': 'server { listen 127.0.0.1:80; server_name status; }', 'b.conf': 'server { listen 80; }' },
  { 'a.conf': 'server { location / { proxy_pass http://backend; } location /x { proxy_pass http://backend$uri; } }' },
])('no false alarm for the nginx files %j', (files) => {
  const container =
    'image: nginx, readinessProbe: {tcpSocket: {port: 80}}, volumeMounts: [{name: v, mountPath: /etc/nginx/conf.d}]';
  expect(
    inEditor([backend, ...podWith({ container, files: files as Record<string, string> })].join('---\n')).said(),
  ).toEqual([]);
});

it('keeps the script of sh -c in one piece when it splits a command', () => {
  const text = podWith({ container: 'image: busybox, command: [sh -c sleep 3600]' }).join('---\n');
  const fixed = applyEdits(text, inEditor(text).problems()[0]?.fix?.edits ?? []);
  expect(parse(fixed).spec.containers[0].command).toEqual(['sh', '-c', 'sleep 3600']);
});

it('a probe gets the number of a port whose name is empty', () => {
  const container =
    '{name: a, image: nginx, ports: [{name: "", containerPort: 80}], readinessProbe: {httpGet: {port: h}}}';
  const problems = inEditor(
    `apiVersion: v1\nkind: Pod\nmetadata: {name: a}\nspec: {containers: [${container}]}`,
  ).problems();
  expect(problems.map(({ fix }) => fix?.title)).toEqual(['Change to 80']);
});

const objectOf = (apiVersion: string, kind: string, spec: string): string =>
  inBlocks(`{apiVersion: ${apiVersion}, kind: ${kind}, metadata: {name: a}, spec: {${spec}}}`);
const podOf = (container: string, more = ''): string =>
  objectOf('v1', 'Pod', `containers: [{name: a, ${container}}], ${more}`);
const task = (image: string): string =>
  `template: {spec: {restartPolicy: Never, containers: [{name: a, image: ${image}}]}}`;
const greeting = 'image: busybox, env: [{name: GREETING, value: hi}]';

it.each([
  ['The container a has no variable GRETING.', 'GRETING', podOf(`${greeting}, args: [echo, $(GRETING)]`)],
  ['The variable GREETING is not replaced', '$GREETING', podOf(`${greeting}, args: [echo, $GREETING]`)],
  ['The variable A may not have', 'name: A', podOf(`image: nginx, env: [{name: A, value: '"b"'}]`)],
  [
    'The preStop hook uses up',
    'preStop',
    podOf('image: nginx, lifecycle: {preStop: {exec: {command: [sleep, "40"]}}}'),
  ],
  [
    'No container mounts the volume site.',
    'name: site',
    podOf('image: nginx', 'volumes: [{name: site, configMap: {name: c}}]'),
  ],
  [
    'The database in a loses',
    'emptyDir',
    podOf('image: mongo, volumeMounts: [{name: d, mountPath: /data/db}]', 'volumes: [{name: d, emptyDir: {}}]'),
  ],
  ['i must run to completion', 'redis', podOf('image: nginx', 'initContainers: [{name: i, image: redis}]')],
  ['a must run to completion', 'nginx', objectOf('batch/v1', 'Job', task('nginx'))],
  [
    'This schedule matches no date.',
    'schedule',
    objectOf('batch/v1', 'CronJob', `schedule: 0 0 30 2 *, jobTemplate: {spec: {${task('busybox')}}}`),
  ],
  [
    'This NetworkPolicy allows more',
    'egress',
    objectOf('networking.k8s.io/v1', 'NetworkPolicy', 'podSelector: {}, policyTypes: [Ingress], egress: [{}]'),
  ],
])('says what Why? would note: %s', (start, marked, text) => {
  const foreseen = (source: string) =>
    inEditor(source)
      .problems()
      .filter(({ code }) => code === 'will-fail');
  const [problem, ...others] = foreseen(text);
  expect([problem?.message.slice(0, start.length), others]).toEqual([start, []]);
  const line = text.slice(0, problem?.range.start).split('\n').length - 1;
  expect(text.split('\n')[line]).toContain(marked);
  if (problem?.fix) expect(foreseen(applyEdits(text, problem.fix.edits))).toEqual([]);
});
