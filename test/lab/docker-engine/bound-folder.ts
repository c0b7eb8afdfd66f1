import { openBindAttributes } from '../../../src/lab/docker-engine/files/bind-attributes.ts';
import { createBindVolume } from '../../../src/lab/docker-engine/files/bind-volume.ts';
import type { Mount } from '../../../src/linux/kernel/index.ts';
import type { MachineFolder } from '../../../src/platform/index.ts';
import { openMachineFolder } from '../../../src/platform/real/index.ts';
import { createSimulatedWorld } from '../../../src/platform/simulated/index.ts';

/** Returns a function that mounts a real folder or file. Its mounts share their owners, as those of one lab do. */
export async function createBinder() {
  const attributes = await openBindAttributes({ world: createSimulatedWorld(1), log() {} });
  return async (source: string, containerPath: string, adapt = (given: MachineFolder) => given): Promise<Mount> => {
    const given = adapt(await openMachineFolder(source));
    const part = given.onlyFile === undefined ? {} : { subPath: given.onlyFile };
    return { containerPath, readOnly: false, volume: createBindVolume(given, attributes), ...part };
  };
}
