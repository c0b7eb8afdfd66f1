import { parse } from 'smol-toml';
import { messageOf, serverText } from '../../../../base/index.ts';
import type { FileSystem } from '../../../../linux/kernel/index.ts';
import { readAsGo } from '../kubelet/read-text.ts';
import { exists } from './config-lines.ts';

/** containerd reads this file when it starts. */
export const containerdConfigPath = '/etc/containerd/config.toml';

/** The output of `containerd config default`: the settings of containerd 2 that guides edit. */
export const defaultContainerdConfig = `# A simulated node acts only on version and disabled_plugins.
version = 3
root = '/var/lib/containerd'
state = '/run/containerd'
disabled_plugins = []

[grpc]
  address = '/run/containerd/containerd.sock'

[plugins]
  [plugins.'io.containerd.cri.v1.images']
    snapshotter = 'overlayfs'

    [plugins.'io.containerd.cri.v1.images'.pinned_images]
      sandbox = 'registry.k8s.io/pause:3.10.1'

  [plugins.'io.containerd.cri.v1.runtime']
    [plugins.'io.containerd.cri.v1.runtime'.containerd]
      default_runtime_name = 'runc'

      [plugins.'io.containerd.cri.v1.runtime'.containerd.runtimes.runc]
        runtime_type = 'io.containerd.runc.v2'

        [plugins.'io.containerd.cri.v1.runtime'.containerd.runtimes.runc.options]
          SystemdCgroup = false

    [plugins.'io.containerd.cri.v1.runtime'.cni]
      bin_dirs = ['/opt/cni/bin']
      conf_dir = '/etc/cni/net.d'
`;

/** The default after the edit that the guides ask for. */
export const preparedContainerdConfig: string = defaultContainerdConfig.replace(
  'SystemdCgroup = false',
  'SystemdCgroup = true',
);

const criPlugin = /^(?:cri|io\.containerd\.(?:grpc\.v1\.cri|cri\.v1\.(?:runtime|images)))$/;

/** What config.toml decides on a simulated node. */
export interface ContainerdConfig {
  readonly servesCri: boolean;
}

/** Reads config.toml, which may be missing. Throws the error with which containerd exits. */
export function readContainerdConfig(files: FileSystem, log: (line: string) => void): ContainerdConfig {
  try {
    const text = exists(files, containerdConfigPath) ? readAsGo(files, containerdConfigPath) : '';
    const { version = 1, disabled_plugins: disabled = [], ...rest } = parse(text);
    if (typeof version !== 'number') throw new Error('version must be a number');
    if (version > 3)
      throw new Error(`expected containerd config version equal to or less than \`3\`, got \`${version}\``);
    if (!Array.isArray(disabled) || !disabled.every((name) => typeof name === 'string'))
      throw new Error('disabled_plugins must be a list of strings');
    const short = disabled.find((name) => version > 1 && name.split('.').length < 4);
    if (short !== undefined) throw new Error(`invalid disabled plugin URI "${short}" expect io.containerd.x.vx`);
    if (Object.keys(rest).length > 0 && text !== preparedContainerdConfig)
      log(serverText('Of config.toml, only version and disabled_plugins have an effect on a simulated node'));
    log(`Starting with SystemdCgroup = ${/^[ \t]*SystemdCgroup[ \t]*=[ \t]*true\b/m.test(text)}`);
    if (disabled.length > 0) log(`Disabled plugins: ${disabled.join(', ')}`);
    return { servesCri: !disabled.some((name) => criPlugin.test(name)) };
  } catch (error) {
    const { line } = error as { line?: number };
    const reason = `${messageOf(error).split('\n')[0]}${line === undefined ? '' : ` (line ${line})`}`;
    throw new Error(`containerd: failed to load TOML from ${containerdConfigPath}: ${reason}`);
  }
}
