import { type Disposable, toDisposable } from '../../../../base/index.ts';
import type { PodNetwork } from '../../../../linux/kernel/net/index.ts';
import { componentManifest } from '../../component-manifests.ts';
import type { ClusterAccess, ConfiguredNode } from '../types.ts';
import { openClientPort } from './client-port.ts';
import { readClientSettings } from './client-settings.ts';
import { dataFolderCheckMs, defaultDataFolder, stateOfDataFolder } from './data-folder.ts';
import { parseEtcdFlags } from './etcd-flags.ts';
import { StartError } from './start-error.ts';

/**
 * While etcd runs without a container, serves it as the default manifest says. Stops it when a restored folder has
 * replaced its own, so that the kubelet starts the manifest.
 */
export function attachBuiltInEtcd(cluster: ClusterAccess, node: ConfiguredNode, network: PodNetwork): Disposable {
  const { holds } = cluster.planes;
  const flags = parseEtcdFlags(componentManifest('etcd', cluster.spec.nodes).spec.containers[0].command.slice(1));
  const isBuiltIn = () => holds.isOn('etcd') && holds.settingsOf('etcd') === undefined;
  let port: Disposable | undefined;
  const updatePort = () => {
    if (!isBuiltIn()) {
      port?.dispose();
      port = undefined;
      return;
    }
    try {
      const place = { files: node.files, ip: node.ip, tls: cluster.world.tls };
      port ??= openClientPort(cluster, network, readClientSettings(flags, place));
    } catch (error) {
      // After a repair, the old container may still have the port. The next check tries again.
      if (!(error instanceof StartError)) throw error;
    }
  };
  const check = () => {
    timer = cluster.machineClock.schedule(dataFolderCheckMs, check);
    if (isBuiltIn() && stateOfDataFolder(node.files, defaultDataFolder) === 'restored') node.stopBuiltIn('etcd');
    updatePort();
  };
  let timer = cluster.machineClock.schedule(dataFolderCheckMs, check);
  const changes = holds.onChange(updatePort);
  updatePort();
  return toDisposable(() => {
    for (const part of [timer, changes, port]) part?.dispose();
  });
}
