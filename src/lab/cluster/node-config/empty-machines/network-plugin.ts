// containerd: the CRI plugin's use of go-cni.
import { type Disposable, toDisposable } from '../../../../base/index.ts';
import { type FileSystem, unlessFileError } from '../../../../linux/kernel/index.ts';
import type { NetworkNode } from '../../../../nodes/network/index.ts';
import type { Clock } from '../../../../platform/index.ts';
import { readText } from '../kubelet/read-text.ts';
import { exists } from '../os/config-lines.ts';
import type { ConfiguredNode } from '../types.ts';

const configFolder = '/etc/cni/net.d';
const binFolder = '/opt/cni/bin';
const checkMs = 500;
const notInitialized = 'cni plugin not initialized';
const notReadyText = `container runtime network not ready: NetworkReady=false reason:NetworkPluginNotReady message:Network plugin returns error: ${notInitialized}`;
/** These come with the kubelet's package. */
const standardPlugins: readonly string[] = ['bridge', 'ptp'];
/** The file that each plugin needs from its daemon. */
const daemonFiles: ReadonlyMap<string, string> = new Map([
  ['flannel', '/run/flannel/subnet.env'],
  ['calico', '/var/lib/calico/nodename'],
]);

/** Keeps a node NotReady while it has no network configuration, and its pods without an address while the plugin fails. */
export function followNetworkPlugin(
  clock: Clock,
  { files, kubelet }: ConfiguredNode,
  network: NetworkNode,
): Disposable {
  let timer: Disposable;
  const check = (): void => {
    timer = clock.schedule(checkMs, check);
    kubelet.setNetworkProblem(configuredPlugin(files) === undefined ? notReadyText : undefined);
  };
  check();
  network.pluginProblem = () => pluginProblem(files);
  return toDisposable(() => timer.dispose());
}

function pluginProblem(files: FileSystem): string | undefined {
  const type = configuredPlugin(files);
  if (type === undefined) return notInitialized;
  const failed = `plugin type="${type}" failed (add)`;
  if (!standardPlugins.includes(type) && !exists(files, `${binFolder}/${type}`))
    return `${failed}: failed to find plugin "${type}" in path [${binFolder}]`;
  const needed = daemonFiles.get(type);
  return needed === undefined || exists(files, needed)
    ? undefined
    : `${failed}: open ${needed}: no such file or directory`;
}

/** The type of the first plugin in the first file by name. Undefined if there is no such file, or it is invalid. */
function configuredPlugin(files: FileSystem): string | undefined {
  const names = unlessFileError(() => files.list(configFolder)) ?? [];
  const name = names.toSorted().find((each) => /\.(?:conf|conflist|json)$/.test(each));
  if (name === undefined) return undefined;
  try {
    const config = JSON.parse(readText(files, `${configFolder}/${name}`)) as {
      type?: unknown;
      plugins?: { type?: unknown }[];
    };
    const type = name.endsWith('.conflist') ? config.plugins?.[0]?.type : config.type;
    return typeof type === 'string' && /^[\w.-]{1,64}$/.test(type) ? type : undefined;
  } catch {
    return undefined;
  }
}
