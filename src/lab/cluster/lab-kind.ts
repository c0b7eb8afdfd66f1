import type { HostOptions } from './host-options.ts';

const markFile = 'empty-machines';

/** True for a lab whose cluster the user builds. Marks a new folder as one, and rejects if the folder has another lab. */
export async function hasEmptyMachines(
  { world: { disk }, emptyMachines, folder }: HostOptions,
  hasRun: boolean,
): Promise<boolean> {
  if ((await disk.read(markFile)) !== undefined) return true;
  if (emptyMachines !== true) return false;
  if (hasRun)
    throw new Error(
      `--empty-machines needs a folder of its own, and ${folder} has a cluster. Choose another --data-dir`,
    );
  await disk.writeAtomic(markFile, new Uint8Array());
  return true;
}
