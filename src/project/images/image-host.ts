import { createMutex } from '../../base/index.ts';
import { EngineClient, findEngine, loadIntoNodesVariable } from '../../tools/docker/index.ts';
import type { Machine } from '../../tools/shared/index.ts';
import { FileDigests } from './file-digests.ts';

/** What the builds of a project use. Keep it between runs, so that unchanged files are not read again. */
export interface ImageHost {
  readonly machine: Machine;
  /** The lab's Docker, whatever the kubeconfig's context is. */
  readonly engine: EngineClient;
  readonly digests: FileDigests;
  /** Keeps a plan from counting on a build that is being removed. */
  readonly mutex: ReturnType<typeof createMutex>;
  /** The notes of the last plan. The next one does not repeat them. */
  lastNotes: ReadonlySet<string>;
  dispose(): void;
}

/** The host connects at its first use. */
export function createImageHost(given: Machine): ImageHost {
  // After `minikube docker-env`, the nodes would get each build at once.
  const machine = { ...given, environment: { ...given.environment, [loadIntoNodesVariable]: undefined } };
  const upgrade = () => Promise.reject(new Error('a build opens no stream'));
  const engine = new EngineClient({ ...machine, upgrade }, () => findEngine(machine));
  return {
    machine,
    engine,
    digests: new FileDigests(machine),
    mutex: createMutex(),
    lastNotes: new Set(),
    dispose: () => engine.disconnect(),
  };
}
