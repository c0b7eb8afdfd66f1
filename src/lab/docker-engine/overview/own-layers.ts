import { createMutex, shortText } from '../../../base/index.ts';
import type { OwnLayer } from '../../../kubernetes/api/index.ts';
import { diffContainer } from '../containers/container-diff.ts';
import type { DockerContainer } from '../containers/docker-container.ts';
import type { Engine } from '../engine.ts';

const filesMax = 5;
const pathLengthMax = 120;

interface Reading {
  layer?: OwnLayer | undefined;
  /** The state of the container when it was last read. */
  version?: string;
  isQueued?: boolean;
}

/**
 * Returns a function that gives what is known of a container's own layer, and reads it again in the background if it may
 * have changed. `onChange` is called when a reading has found something new.
 */
export function createOwnLayerReader(
  engine: Engine,
  onChange: () => void,
): (container: DockerContainer) => OwnLayer | undefined {
  const readings = new WeakMap<DockerContainer, Reading>();
  // The layer of a stopped container is unpacked in memory, so only one is read at a time.
  const mutex = createMutex();
  const update = async (container: DockerContainer, reading: Reading): Promise<void> => {
    const before = JSON.stringify(reading.layer);
    reading.version = versionOf(container);
    // A removed or damaged layer stays unknown. Docker's commands report the damage.
    reading.layer = await readOwnLayer(engine, container).catch(() => undefined);
    reading.isQueued = false;
    if (JSON.stringify(reading.layer) !== before) onChange();
  };
  return (container) => {
    const reading = readings.get(container) ?? {};
    readings.set(container, reading);
    const mayHaveChanged = container.open !== undefined || reading.version !== versionOf(container);
    if (mayHaveChanged && !reading.isQueued) {
      reading.isQueued = true;
      void mutex(() => update(container, reading));
    }
    return reading.layer;
  };
}

const versionOf = ({ record, fileAccessCount }: DockerContainer): string => `${record.finishedMs}/${fileAccessCount}`;

async function readOwnLayer(engine: Engine, container: DockerContainer): Promise<OwnLayer> {
  const files: OwnLayer['files'][number][] = [];
  const mountPoints = ['/etc/hosts', ...container.record.mounts.map(({ Target }) => Target)];
  for await (const { path, node, change } of diffContainer(engine, container)) {
    const isOnlyParent = node?.kind === 'folder' && (change === 'changed' || node.entries.size > 0);
    const isMadeForMount = change === 'added' && mountPoints.some((point) => `${point}/`.startsWith(`${path}/`));
    if (isOnlyParent || isMadeForMount) continue;
    if (files.length === filesMax) return { files, hasMore: true };
    files.push({ path: shortText(path, pathLengthMax), change });
  }
  return { files, hasMore: false };
}
