import { afterAll, beforeAll } from 'vitest';
import { createBytePipe } from '../../src/base/index.ts';
import { readText } from '../nodes/containers/lab.ts';
import { type SimulatedLab, startSimulatedLab } from '../support/simulated-lab.ts';
import type { Loose } from '../support/resource.ts';
import { pod } from './objects.ts';

export const agnhost = 'registry.k8s.io/e2e-test-images/agnhost:2.53';
export const sh = (script: string) => ['sh', '-c', script];

let cluster: SimulatedLab;

/** Starts the cluster of one node for the scenes of a test file. */
export function useScenes(): void {
  beforeAll(async () => {
    cluster = await startSimulatedLab({ nodes: 1 });
  });
  afterAll(() => cluster.stop());
}

/** A new namespace, whose pod `test` has the container `c`. Its image is busybox, unless the test names another. */
export async function scene() {
  const namespace = await cluster.namespace();
  const pods = cluster.resource('v1', 'pods', namespace);
  const kubelet = cluster.cluster.kubelets.connect('node-1');
  if (kubelet === undefined) throw new Error('node-1 has no kubelet');
  const create = (container: object, spec: object = {}, name = 'test', metadata: object = {}) =>
    pods.create(pod(name, { container: { image: 'busybox', ...container }, spec, metadata }));
  /** Lets time pass until the pod's status is as wanted, and returns it. */
  const until = (isWanted: (status: Loose) => unknown, name = 'test', limitMs = 60_000): Promise<Loose> =>
    cluster.eventually(
      `${name}: ${String(isWanted)}`,
      async () => {
        const { status } = await pods.get(name);
        return Boolean(isWanted(status)) && status;
      },
      limitMs,
    );
  const log = async (name = 'test', container = 'c') =>
    readText(await kubelet.readLog({ namespace, name }, container, {}));
  return {
    cluster,
    namespace,
    pods,
    create,
    until,
    log,
    /** Resolves when the pod runs. */
    async start(container: object, spec: object = {}, name = 'test', metadata: object = {}) {
      await create(container, spec, name, metadata);
      return until(({ phase }) => phase === 'Running', name);
    },
    /** Runs the pod to its end, and returns its log. */
    async output(container: object, spec: object = {}) {
      await create(container, { restartPolicy: 'Never', ...spec });
      await until(({ phase }) => phase === 'Succeeded' || phase === 'Failed');
      return log();
    },
    async exec(script: string, container = 'c', name = 'test') {
      const { reader, writer } = createBytePipe();
      const ended = kubelet.exec({ namespace, name }, container, sh(script), {
        stdout: writer,
        stderr: writer,
        tty: false,
      });
      await cluster.advance(1000);
      await ended;
      writer.end();
      return readText(reader);
    },
  };
}
