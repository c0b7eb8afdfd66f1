// @module-tag cpu-bound
// Under a crash, Why? shows the last file operation that was refused, and the setting behind that.
import { afterAll, beforeAll, expect, it } from 'vitest';
import type { Reason } from '../../src/why/index.ts';
import { type Clinic, openClinic, say } from './clinic.ts';
import { expectCause } from './expect-cause.ts';

/** The program does not say what has failed. */
const quiet = (script: string, lastWords = 'giving up'): string =>
  `image: busybox, args: [sh, -c, '(${script}) 2>/dev/null; echo "${lastWords}"; exit 3']`;
const context = (fields: string): string => `securityContext: {${fields}}`;
const mount = (fields = ''): string => `volumeMounts: [{name: v, mountPath: /data, ${fields}}]`;
const volume = (source: string): string => `volumes: [{name: v, ${source}}]`;
const [locked, asUser] = [context('readOnlyRootFilesystem: true'), context('runAsUser: 1000')];

/** By name: a pod's container, and the rest of its spec. */
const pods: Readonly<Record<string, readonly [container: string, rest?: string]>> = {
  root: [`${quiet('touch /var/first; mkdir /var/last')}, ${locked}`],
  mount: [`${quiet('date >/data/a')}, ${mount('readOnly: true')}`, volume('emptyDir: {}')],
  'config-map': [`${quiet('rm /data/run')}, ${mount()}`, volume('configMap: {name: files}')],
  user: [quiet('chown 5 /etc/passwd'), asUser],
  mode: [`${quiet('cat /data/run')}, ${mount()}, ${asUser}`, volume('configMap: {name: files, defaultMode: 256}')],
  'host-path': [
    `${quiet('touch /data/a')}, ${mount()}, ${asUser}`,
    volume('hostPath: {path: /mnt/a, type: DirectoryOrCreate}'),
  ],
  capability: [`${quiet('chown 5 /tmp')}, ${context('capabilities: {drop: [ALL]}')}`],
  script: [quiet('echo date >/tmp/run; /tmp/run')],
  'other-call': [`${quiet('touch /var/a', 'db: connection refused')}, ${locked}`],
  'other-file': [`${quiet('touch /var/a', 'cannot parse /etc/app.ini')}, ${locked}`],
  'other-bug': [`${quiet('touch /var/a', 'TypeError: a is no function')}, ${locked}`],
  tolerated: [`${quiet('touch /var/cache || echo warning: no /var/cache')}, ${locked}`],
  served: [`${quiet('touch /var/a; httpd; sleep 1')}, ${locked}`],
  'in-path': [
    'image: busybox, command: [run], volumeMounts: [{name: v, mountPath: /bin/run, subPath: run}]',
    volume('configMap: {name: files}'),
  ],
  padded: ['image: busybox, command: [cat, "/etc/passwd "]'],
  'sub-path': [
    'image: nginx, volumeMounts: [{name: v, mountPath: /etc/nginx/nginx.conf, subPath: nginx.conf}]',
    volume('emptyDir: {}'),
  ],
};

let clinic: Clinic;
beforeAll(async () => {
  clinic = await openClinic();
  await clinic.apply('{apiVersion: v1, kind: ConfigMap, metadata: {name: files}, data: {run: "#!/bin/sh"}}');
  for (const [name, [container, rest = '']] of Object.entries(pods))
    await clinic.apply(
      `{apiVersion: v1, kind: Pod, metadata: {name: ${name}}, spec: {containers: [{name: app, ${container}}], ${rest}}}`,
    );
  await clinic.lab.advance(25_000);
});
afterAll(() => clinic.close());

const crashOf = (name: string): Reason =>
  clinic.keeper.current.find(({ object, health }) => object.name === name && health === 'error') ?? expect.fail(name);
const factsOf = (name: string): string => (crashOf(name).facts ?? []).map(say).join('\n');

it('shows the operation and its setting', () => {
  const names = ['root', 'mount', 'config-map', 'user', 'mode', 'host-path', 'capability', 'script'];
  const valuesOf = (name: string) => crashOf(name).facts?.flatMap(({ values = [] }) => values);
  expect(Object.fromEntries(names.map((name) => [name, valuesOf(name)]))).toStrictEqual({
    root: ['create /var/last', 'readOnlyRootFilesystem: true'],
    mount: ['create /data/a', '/data', 'readOnly: true'],
    'config-map': ['remove /data/run', 'v', '/data'],
    user: ['chown /etc/passwd', 1000, 'runAsUser', '/etc/passwd', 0, 0, '0644'],
    mode: ['read /data/run', 1000, 'runAsUser', '/data/run', 0, 0, '0400', 'v', 'defaultMode', 'fsGroup', 'v'],
    'host-path': ['create /data/a', 1000, 'runAsUser', '/data', 0, 0, '0755', 'fsGroup', 'hostPath'],
    capability: ['chown /tmp', 'capabilities.drop', 'CHOWN', '/tmp', 0, 0, '1777'],
    script: ['execute /tmp/run', '/tmp/run', 0, 0, '0644'],
  });
  expect(names.map((name) => `# ${name}\n${factsOf(name)}`).join('\n')).toMatchSnapshot();
});

it.each(['other-call', 'other-file', 'other-bug', 'tolerated', 'served'])(
  'leaves out a refusal that the program has got over: %s',
  (name) => expect(factsOf(name)).toBe(''),
);

it('finds the file in PATH that the runtime has skipped', () =>
  expectCause(crashOf('in-path'), {
    id: 'script-mode',
    health: 'error',
    object: 'Pod in-path',
    field: 'spec.volumes.0.configMap.defaultMode',
    fixes: [{ change: 'Pod in-path', set: { 'spec.volumes.0.configMap.defaultMode': 493 } }],
  }));

it('finds a space at the end of an argument', () => {
  expectCause(crashOf('padded'), {
    id: 'command-padded',
    health: 'error',
    object: 'Pod padded',
    field: 'spec.containers.0.command.1',
    fixes: [{ change: 'Pod padded', set: { 'spec.containers.0.command.1': '/etc/passwd' } }],
  });
});

it('says that an empty volume has no file for a subPath', () =>
  expectCause(crashOf('sub-path'), {
    id: 'mount-sub-path',
    health: 'error',
    object: 'Pod sub-path',
    field: 'spec.containers.0.volumeMounts.0.subPath',
  }));
