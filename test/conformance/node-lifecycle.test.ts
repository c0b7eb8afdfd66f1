import { expect, it } from 'vitest';
import { type Loose, strategic } from '../support/resource.ts';
import { agnhost, scene, sh, useScenes } from './pod-scene.ts';

useScenes();

const first = ({ containerStatuses }: Loose) => containerStatuses?.[0] ?? { state: {}, restartCount: 0 };
const conditionOf = ({ conditions }: Loose, type: string) => conditions.find((one: Loose) => one['type'] === type);

/** How often a hook has called a server before and after its pod's deletion, and how many pods are left. */
async function hookCalls(hook: 'postStart' | 'preStop', kind: 'exec' | 'httpGet'): Promise<readonly number[]> {
  const { cluster, start, log, pods } = await scene();
  const { podIP: host } = await start({ image: agnhost, args: ['netexec'] }, {}, 'handler');
  const path = `/echo?msg=${hook}`;
  const handler = {
    [kind]: kind === 'exec' ? { command: ['wget', '-qO-', `${host}:8080${path}`] } : { host, port: 8080, path },
  };
  await start({ command: sh('sleep 1d'), lifecycle: { [hook]: handler } }, { terminationGracePeriodSeconds: 15 });
  const calls = async () => (await log('handler')).split(`GET ${path}`).length - 1;
  const before = await calls();
  await pods.delete('test');
  await cluster.advance(2000);
  return [before, await calls(), (await pods.list()).items.length];
}

it('[sig-node] Container Lifecycle Hook when create a pod with lifecycle hook should execute poststart exec hook properly [NodeConformance] [Conformance]', async () => {
  expect(await hookCalls('postStart', 'exec')).toEqual([1, 1, 1]);
});

it('[sig-node] Container Lifecycle Hook when create a pod with lifecycle hook should execute poststart http hook properly [NodeConformance] [Conformance]', async () => {
  expect(await hookCalls('postStart', 'httpGet')).toEqual([1, 1, 1]);
});

it('[sig-node] Container Lifecycle Hook when create a pod with lifecycle hook should execute prestop exec hook properly [NodeConformance] [Conformance]', async () => {
  expect(await hookCalls('preStop', 'exec')).toEqual([0, 1, 1]);
});

it('[sig-node] Container Lifecycle Hook when create a pod with lifecycle hook should execute prestop http hook properly [NodeConformance] [Conformance]', async () => {
  expect(await hookCalls('preStop', 'httpGet')).toEqual([0, 1, 1]);
});

it('[sig-node] PreStop should call prestop when killing a pod [Conformance]', async () => {
  const { cluster, start, log, pods } = await scene();
  const { podIP } = await start({ image: agnhost, args: ['netexec'] }, {}, 'server');
  const preStop = { exec: { command: sh(`sleep 5; wget -qO- ${podIP}:8080/echo?msg=prestop`) } };
  await start({ command: sh('sleep 1d'), lifecycle: { preStop } }, { terminationGracePeriodSeconds: 30 });
  await pods.delete('test');
  await cluster.advance(4000);
  expect([(await log('server')).includes('prestop'), first((await pods.get('test'))['status']).started]).toEqual([
    false,
    true,
  ]);
  await cluster.advance(2000);
  expect(await log('server')).toMatch(/ GET \/echo\?msg=prestop\n$/);
});

async function terminationMessage(script: string, more: object): Promise<string | undefined> {
  const { output, until } = await scene();
  await output({ command: sh(script), ...more });
  return first(await until(() => true)).state.terminated.message;
}
const fallback = { terminationMessagePolicy: 'FallbackToLogsOnError' };

it('[sig-node] Container Runtime blackbox test on terminated container should report termination message as empty when pod succeeds and TerminationMessagePolicy FallbackToLogsOnError is set [NodeConformance] [Conformance]', async () => {
  expect(await terminationMessage('echo -n DONE', fallback)).toBeUndefined();
});

it('[sig-node] Container Runtime blackbox test on terminated container should report termination message from file when pod succeeds and TerminationMessagePolicy FallbackToLogsOnError is set [NodeConformance] [Conformance]', async () => {
  expect(await terminationMessage('echo -n OK > /dev/termination-log; echo DONE', fallback)).toBe('OK');
});

it('[sig-node] Container Runtime blackbox test on terminated container should report termination message from log output if TerminationMessagePolicy FallbackToLogsOnError is set [NodeConformance] [Conformance]', async () => {
  expect(await terminationMessage('echo -n DONE; false', fallback)).toBe('DONE');
});

it('[sig-node] Container Runtime blackbox test on terminated container should report termination message if TerminationMessagePath is set as non-root user and at a non-default path [NodeConformance] [Conformance]', async () => {
  const more = { terminationMessagePath: '/dev/termination-custom-log', securityContext: { runAsUser: 10000 } };
  expect(await terminationMessage('echo -n DONE > /dev/termination-custom-log', more)).toBe('DONE');
});

it('[sig-node] Container Runtime blackbox test when starting a container that exits should run with the expected status [NodeConformance] [Conformance]', async () => {
  const { cluster, create, pods } = await scene();
  const script = 'echo >> /v/runs; case $(wc -l < /v/runs) in 1) exit 1;; 2) exit 0;; esac; sleep 1d';
  for (const restartPolicy of ['Always', 'OnFailure', 'Never'])
    await create(
      { command: sh(script), volumeMounts: [{ name: 'v', mountPath: '/v' }] },
      { restartPolicy, volumes: [{ name: 'v', emptyDir: {} }] },
      restartPolicy.toLowerCase(),
    );
  await cluster.advance(20_000);
  expect(
    (await pods.list()).items.map(({ status }) => [status.phase, first(status).restartCount, first(status).ready]),
  ).toEqual([
    ['Running', 2, true],
    ['Failed', 0, false],
    ['Succeeded', 1, false],
  ]);
});

const debuggerOf = (name: string) => ({
  name,
  image: 'busybox',
  command: sh('echo polo; sleep 1d'),
  stdin: true,
  tty: true,
});

it('[sig-node] Ephemeral Containers [NodeConformance] will start an ephemeral container in an existing pod [Conformance]', async () => {
  const { start, pods, until, log, exec } = await scene();
  await start({ command: sh('sleep 1d') });
  await pods
    .sub('ephemeralcontainers')
    .patch('test', { spec: { ephemeralContainers: [debuggerOf('debugger')] } }, strategic);
  await until(({ ephemeralContainerStatuses }) => ephemeralContainerStatuses?.[0].state.running);
  expect([await exec('echo marco', 'debugger'), await log('test', 'debugger')]).toEqual(['marco\n', 'polo\r\n']);
});

it('[sig-node] Ephemeral Containers [NodeConformance] should update the ephemeral containers in an existing pod [Conformance]', async () => {
  const { start, pods, until } = await scene();
  await start({ command: sh('sleep 1d') });
  for (const names of [['a'], ['a', 'b']]) {
    const old = await pods.get('test');
    await pods
      .sub('ephemeralcontainers')
      .update({ ...old, spec: { ...old['spec'], ephemeralContainers: names.map(debuggerOf) } });
    await until(({ ephemeralContainerStatuses }) => ephemeralContainerStatuses?.[names.length - 1]?.state.running);
  }
  expect((await pods.get('test'))['spec'].ephemeralContainers).toMatchObject([{ name: 'a' }, { name: 'b' }]);
});

/** The phase, whether the pod is initialized, and the state of each container, 25 seconds after the start. */
async function afterInit(
  restartPolicy: string,
  commands: readonly string[],
  main = 'true',
): Promise<readonly string[]> {
  const { cluster, create, until } = await scene();
  const initContainers = commands.map((command, index) => ({
    name: `i${index}`,
    image: 'busybox',
    command: [command],
  }));
  await create({ command: sh(main) }, { restartPolicy, initContainers });
  await cluster.advance(25_000);
  const status = await until(() => true);
  const states = [...status['initContainerStatuses'], first(status)].map(
    ({ state, restartCount }) => `${(state.waiting ?? state.terminated)?.reason ?? 'running'} ${restartCount}`,
  );
  return [status['phase'], conditionOf(status, 'Initialized').status, ...states];
}

it('[sig-node] InitContainer [NodeConformance] should invoke init containers on a RestartAlways pod [Conformance]', async () => {
  expect(await afterInit('Always', ['true', 'true'], 'sleep 1d')).toEqual([
    'Running',
    'True',
    'Completed 0',
    'Completed 0',
    'running 0',
  ]);
});

it('[sig-node] InitContainer [NodeConformance] should invoke init containers on a RestartNever pod [Conformance]', async () => {
  expect(await afterInit('Never', ['true', 'true'])).toEqual([
    'Succeeded',
    'True',
    'Completed 0',
    'Completed 0',
    'Completed 0',
  ]);
});

it('[sig-node] InitContainer [NodeConformance] should not start app containers and fail the pod if init containers fail on a RestartNever pod [Conformance]', async () => {
  expect(await afterInit('Never', ['true', 'false'])).toEqual([
    'Failed',
    'False',
    'Completed 0',
    'Error 0',
    'PodInitializing 0',
  ]);
});

it('[sig-node] InitContainer [NodeConformance] should not start app containers if init containers fail on a RestartAlways pod [Conformance]', async () => {
  expect(await afterInit('Always', ['false', 'true'])).toEqual([
    'Pending',
    'False',
    'CrashLoopBackOff 2',
    'PodInitializing 0',
    'PodInitializing 0',
  ]);
});

it('[sig-node] Kubelet when scheduling a busybox command in a pod should print the output to logs [NodeConformance] [Conformance]', async () => {
  const { start, log } = await scene();
  await start({ command: sh('echo Hello World; sleep 240') });
  expect(await log()).toBe('Hello World\n');
});

it('[sig-node] Kubelet when scheduling a busybox command that always fails in a pod should be possible to delete [NodeConformance] [Conformance]', async () => {
  const { cluster, output, pods } = await scene();
  await output({ command: ['/bin/false'] }, { terminationGracePeriodSeconds: 30 });
  await pods.delete('test');
  await cluster.advance(1000);
  expect((await pods.list()).items).toEqual([]);
});

it('[sig-node] Kubelet when scheduling a busybox command that always fails in a pod should have an terminated reason [NodeConformance] [Conformance]', async () => {
  const { output, until } = await scene();
  await output({ command: ['/bin/false'] });
  expect(first(await until(() => true)).state.terminated).toMatchObject({ exitCode: 1, reason: 'Error' });
});

/** The restart counts of a container, every 10 seconds. */
async function restarts(container: object, probe: object, seconds = 60): Promise<readonly number[]> {
  const { cluster, start, until, pods } = await scene();
  await start({
    image: agnhost,
    ...container,
    livenessProbe: { ...probe, initialDelaySeconds: 15, failureThreshold: 1 },
  });
  const counts: number[] = [];
  while (counts.length < seconds / 10) {
    await cluster.advance(10_000);
    counts.push(first(await until(() => true)).restartCount);
  }
  await pods.delete('test');
  return counts;
}
const never = [0, 0, 0, 0, 0, 0];
const healthFile = { exec: { command: ['cat', '/tmp/health'] } };
const healthz = { httpGet: { path: '/healthz', port: 8080 } };

it('[sig-node] Probing container should *not* be restarted with a /healthz http liveness probe [NodeConformance] [Conformance]', async () => {
  expect(await restarts({ args: ['test-webserver'] }, { httpGet: { path: '/', port: 80 } })).toEqual(never);
});

it('[sig-node] Probing container should *not* be restarted with a GRPC liveness probe [NodeConformance] [Conformance]', async () => {
  expect(await restarts({ args: ['grpc-health-checking'] }, { grpc: { port: 5000 } })).toEqual(never);
});

it('[sig-node] Probing container should *not* be restarted with a exec "cat /tmp/health" liveness probe [NodeConformance] [Conformance]', async () => {
  expect(await restarts({ command: sh('echo ok > /tmp/health; sleep 600') }, healthFile)).toEqual(never);
});

it('[sig-node] Probing container should *not* be restarted with a tcp:8080 liveness probe [NodeConformance] [Conformance]', async () => {
  expect(await restarts({ args: ['liveness'] }, { tcpSocket: { port: 8080 } })).toEqual(never);
});

it('[sig-node] Probing container should be restarted with a /healthz http liveness probe [NodeConformance] [Conformance]', async () => {
  expect(await restarts({ args: ['liveness'] }, healthz, 30)).toEqual([0, expect.any(Number), 1]);
});

it('[sig-node] Probing container should be restarted with a GRPC liveness probe [NodeConformance] [Conformance]', async () => {
  expect(await restarts({ args: ['grpc-health-checking'] }, { grpc: { port: 2333 } }, 30)).toEqual([
    0,
    expect.any(Number),
    1,
  ]);
});

it('[sig-node] Probing container should be restarted with a exec "cat /tmp/health" liveness probe [NodeConformance] [Conformance]', async () => {
  expect(
    await restarts({ command: sh('echo ok > /tmp/health; sleep 10; rm /tmp/health; sleep 600') }, healthFile, 30),
  ).toEqual([0, expect.any(Number), 1]);
});

it('[sig-node] Probing container should have monotonically increasing restart count [NodeConformance] [Conformance]', async () => {
  const counts = await restarts({ args: ['liveness'] }, healthz, 300);
  expect([counts.toSorted((a, b) => a - b), [...new Set(counts)].slice(0, 6)]).toEqual([counts, [0, 1, 2, 3, 4, 5]]);
});

it('[sig-node] Probing container with readiness probe should not be ready before initial delay and never restart [NodeConformance] [Conformance]', async () => {
  const { start, until } = await scene();
  await start({
    image: agnhost,
    args: ['test-webserver'],
    readinessProbe: { httpGet: { port: 80 }, initialDelaySeconds: 20 },
  });
  const status = await until((now) => first(now).ready);
  const { state, restartCount } = first(status);
  expect(
    Date.parse(conditionOf(status, 'Ready').lastTransitionTime) - Date.parse(state.running.startedAt),
  ).toBeGreaterThanOrEqual(20_000);
  expect(restartCount).toBe(0);
});

it('[sig-node] Probing container with readiness probe that fails should never be ready and never restart [NodeConformance] [Conformance]', async () => {
  const { cluster, start, until } = await scene();
  const before = await start({ image: agnhost, args: ['test-webserver'], readinessProbe: { httpGet: { port: 81 } } });
  await cluster.advance(60_000);
  expect([await until(() => true), first(before).ready]).toEqual([before, false]);
});
