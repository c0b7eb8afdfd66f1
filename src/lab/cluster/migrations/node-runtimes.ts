import { nodes } from '../../../kubernetes/api/index.ts';
import type { StoredObjects } from './stored-objects.ts';

/** True if the nodes last ran in a release before 0.MINOR. Each reports a runtime such as drydock://0.4.0. */
export function ranBefore(objects: StoredObjects, minor: number): boolean {
  const runtimes = objects
    .map(nodes, ({ status }) => String(status?.nodeInfo?.containerRuntimeVersion))
    .filter((runtime) => runtime.startsWith('drydock://'));
  return (
    runtimes.length > 0 && runtimes.every((runtime) => Number(/^drydock:\/\/0\.(\d+)\./.exec(runtime)?.[1]) < minor)
  );
}
