import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import type { Pod } from '../../src/kubernetes/api/index.ts';
import { manifestContainers } from '../../src/why/container/of-manifest.ts';
import {
  foreseeMistakes,
  type HealthView,
  laterWriteAdvice,
  needsLook,
  type Reason,
  reasonOf,
  withChanges,
} from '../../src/why/index.ts';
import { type ImageDigests, StaleInputs } from '../../src/lab/cluster/stale-inputs.ts';
import { createSimulatedWorld } from '../../src/platform/simulated/index.ts';
import { expectCause } from './expect-cause.ts';

const podOf = (container: string): Pod =>
  parse(`{metadata: {name: web, uid: u}, spec: {containers: [{name: main, ${container}}], volumes: [{name: v, persistentVolumeClaim: {claimName: c}}]},
    status: {phase: Running, conditions: [{type: Ready, status: "True"}], containerStatuses: [{name: main, ready: true, restartCount: 0,
      image: "docker.io/me/site:1", imageID: docker.io/me/site@old, state: {running: {startedAt: "2026-01-02T00:00:00Z"}}}]}}`);
const viewOf = (objects: Readonly<Record<string, object>>): HealthView =>
  ({
    isPast: () => true,
    get: (kind: string) => objects[kind],
    list: () => undefined,
    warningsOf: () => [],
  }) as unknown as HealthView;
const ask = (pod: Pod, objects = {}): Reason | undefined =>
  needsLook(pod, 'Pod') ? reasonOf(pod, 'Pod', viewOf(objects)) : undefined;

describe('a newline at the end of a Secret’s value', () => {
  const pod = podOf('envFrom: [{secretRef: {name: login}, prefix: DB_}], volumeMounts: [{name: v, mountPath: /v}]');
  const withValue = (value: string) =>
    ask(pod, { Secret: { metadata: { name: 'login' }, data: { PASS: btoa(value) } } });
  it('is told without the value', () => {
    expectCause(withValue('hunter2\r\n'), {
      id: 'secret-newline',
      health: 'none',
      object: 'Pod web',
      field: 'Secret login',
    });
  });
  it.each(['hunter2', 'two\nlines\n', '{"a":1}\n'])('is not told for %j', (value) =>
    expect(withValue(value)).toBeUndefined(),
  );
});

describe('a database beside its volume', () => {
  const at = (image: string, path: string, more = '') =>
    podOf(`image: "${image}", volumeMounts: [{name: v, mountPath: ${path}}], ${more}`);
  it('is told where it writes', () => {
    expectCause(ask(at('postgres:16', '/srv')), {
      id: 'data-beside-volume',
      health: 'none',
      object: 'Pod web',
      field: 'spec.containers.0.volumeMounts.0.mountPath',
      fixes: [{ change: 'Pod web', set: { 'spec.containers.0.env.[]': { name: 'PGDATA', value: '/srv/pgdata' } } }],
    });
  });
  it.each(['postgres:16', 'postgres:18', 'mysql', 'mongo'])('%s gets a fix', (image) => {
    const pod = at(image, '/srv');
    const fix = ask(pod)?.fixes[0];
    expect(fix?.kind === 'change' && ask(withChanges(pod, fix.changes))).toBeUndefined();
  });
  it.each([
    ['a volume for backups', at('postgres:16', '/backup')],
    ['a volume for imports', at('mysql', '/var/lib/mysql-files')],
    ['variables that are not known', at('postgres:16', '/srv', 'envFrom: [{configMapRef: {name: c}}]')],
    ['a configuration file', at('mongo', '/srv', 'args: [--config, /srv/c]')],
  ])('is not told for %s', (_, pod) => expect(ask(pod)).toBeUndefined());
});

describe('an image that was built again', () => {
  const adviceFor = (policy: string, digests: ImageDigests): Reason | undefined => {
    const pod = podOf(`image: "me/site:1", imagePullPolicy: ${policy}`);
    const images = new Map([['docker.io/me/site:1', digests]]);
    const pods = [{ pod, volumes: { startInputs: undefined } }];
    const [stale] = new StaleInputs(
      createSimulatedWorld(1).clock,
      () => pods,
      () => images,
    ).list();
    return stale && reasonOf(stale, 'StaleInput', viewOf({ Pod: pod }));
  };
  it('is not pulled by a node that has a copy', () => {
    expectCause(adviceFor('IfNotPresent', { pushed: 'new' }), {
      id: 'stale-image',
      health: 'none',
      object: 'Pod web',
      field: 'spec.containers.0.imagePullPolicy',
      fixes: [{ change: 'Pod web', set: { 'spec.containers.0.imagePullPolicy': 'Always' } }],
    });
  });
  it.each([
    ['Always', { pushed: 'new' }, 'Restart {0}'],
    ['Never', { loaded: 'new' }, 'Restart {0}'],
    ['Always', { pushed: 'old', built: 'new' }, 'docker push me/site:1'],
    ['Never', { loaded: 'old', built: 'new' }, 'minikube image load me/site:1'],
    ['Always', { pushed: 'old', built: 'old', loaded: 'new' }, undefined],
  ])('with %s and %j needs: %s', (policy, digests, step) => {
    const reason = adviceFor(policy, digests);
    expect(reason?.proof?.parts[0]?.text ?? reason?.fixes[0]?.title.text).toBe(step);
  });
});

it.each([
  ['2026-01-03T00:00:00Z', 'f:data', 'stale-config'],
  ['2026-01-01T00:00:00Z', 'f:data', undefined],
  ['2026-01-03T00:00:00Z', 'f:metadata', undefined],
])('in another cluster, a write at %s of %s gives %s', (time, field, id) => {
  const view = viewOf({ ConfigMap: { metadata: { managedFields: [{ time, fieldsV1: { [field]: {} } }] } } });
  expect(laterWriteAdvice(podOf('envFrom: [{configMapRef: {name: c}}]'), view)?.id).toBe(id);
});

it.each(['[sleep, "999"]', '[tail, -f, /dev/null]', '[sh, -c, "while :; do date; done"]'])(
  'a probe’s missing program is foreseen with the command %s',
  (command) => {
    const pod = podOf(`image: alpine, command: ${command}, livenessProbe: {exec: {command: [curl, localhost]}}`);
    const found = manifestContainers(pod, ['spec']).flatMap(foreseeMistakes);
    expect(found.map(({ id, repair }) => [id, repair])).toEqual([['probe-command', undefined]]);
  },
);

it.each([
  ['nginx', ['change', 'open']],
  ['postgres:16', ['open']],
])('a restart is offered for no database: %s gets %j', (image, kinds) => {
  const stale = parse(`{metadata: {name: s}, spec: {pod: {name: web, uid: u}, container: main,
    config: {kind: ConfigMap, name: c, key: TZ, use: variable, target: TZ}}}`);
  expect(
    reasonOf(stale, 'StaleInput', viewOf({ Pod: podOf(`image: "${image}"`) }))?.fixes.map(({ kind }) => kind),
  ).toEqual(kinds);
});
