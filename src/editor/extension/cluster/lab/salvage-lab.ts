import { type ClusterProcess, type ClusterProcessOptions, DamagedLabError } from '../../runtime/cluster-process.ts';
import { type OpenLab, openLab } from './open-lab.ts';

/** Opens a lab. If its data is damaged, asks the user, and then opens it with everything that can be read. */
export async function openOrSalvageLab(
  options: ClusterProcessOptions,
  onStart: (started: ClusterProcess) => void,
  askToSalvage: (damage: DamagedLabError) => Promise<boolean>,
): Promise<OpenLab> {
  try {
    return await openLab(options, onStart);
  } catch (error) {
    if (!(error instanceof DamagedLabError) || !(await askToSalvage(error))) throw error;
    return openLab({ ...options, salvage: true }, onStart);
  }
}
