import {
  contextCluster,
  clusterServer,
  isLabCluster,
  isLabServer,
  labUserName,
  loadKubeconfig,
  type Machine,
  noLabError,
  parseFlags,
  readClusterServer,
  readLabAuthority,
} from '../../shared/index.ts';
import { globalFlags, type GlobalValues } from '../command-line/global-flags.ts';

/**
 * The flags for a command that is only for the lab, such as a restore. They replace a current context that leads to
 * another cluster. Rejects if the kubeconfig has no lab.
 */
export async function labFlags(machine: Machine): Promise<GlobalValues> {
  const defaults = parseFlags(globalFlags, []).values as GlobalValues;
  const loaded = await loadKubeconfig(machine, '');
  const { clusters } = loaded.merged;
  const labFolder = machine.environment['DRYDOCK_LAB'];
  // DRYDOCK_KUBECONFIG alone may name a lab whose folder is unknown.
  const written = clusters.find(({ name, cluster }) => isLabCluster(name, cluster.server ?? ''))?.cluster;
  const authorities = machine.guard?.authorities ?? [
    labFolder && readLabAuthority(labFolder),
    clusterServer(written).certificateAuthority,
  ];
  const current = await readClusterServer(machine.files, contextCluster(loaded.merged));
  if (current.url === '' || isLabServer(current, authorities)) return defaults;
  const lab = clusters.find(({ cluster }) => isLabServer(clusterServer(cluster), authorities));
  if (lab === undefined) throw noLabError(loaded, machine.errors.t);
  return { ...defaults, cluster: lab.name, user: labUserName };
}
