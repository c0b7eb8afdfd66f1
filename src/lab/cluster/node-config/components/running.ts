import type { Process } from '../../../../linux/kernel/index.ts';
import { componentManifest } from '../../component-manifests.ts';
import type { ComponentName } from '../../control-planes/index.ts';
import type { ClusterAccess } from '../types.ts';

/** The names of the flags that were added to the default manifest, changed or removed. */
export function changedFlags(
  { spec, emptyMachines }: ClusterAccess,
  name: ComponentName,
  flags: ReadonlyMap<string, string>,
): readonly string[] {
  const defaults = componentManifest(name, spec.nodes, emptyMachines?.podSubnet).spec.containers[0].command.slice(1);
  const names = new Set([...flags.keys(), ...defaults.map((arg) => arg.slice(2, arg.indexOf('=')))]);
  return [...names].filter((flag) => !defaults.includes(`--${flag}=${flags.get(flag)}`));
}

/** Copies what the component logs from now on to the standard error of the process, until that ends. */
export function relayLog({ planes }: ClusterAccess, name: ComponentName, process: Process): void {
  const subscription = planes.planes[0]?.logs[name].onLine((line) => process.post(2, `${line}\n`));
  process.onExit(() => subscription?.dispose());
}
