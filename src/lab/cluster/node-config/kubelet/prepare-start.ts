import type { ByteDuplex } from '../../../../base/index.ts';
import type { KubeletOptions } from '../../../../nodes/kubelet/index.ts';
import type { BootedMachine } from '../../boot-machine.ts';
import type { ClusterAccess, ConfiguredNode } from '../types.ts';
import { configFile, manifestsFolder } from './default-files.ts';
import { readText } from './read-text.ts';
import { commandOfUnit, type Unit } from './unit-file.ts';

/** What a node's files make of its next kubelet. */
export interface KubeletStart {
  readonly command: readonly string[];
  readonly options: Partial<KubeletOptions>;
  /** Lines for the journal. */
  readonly notes: readonly string[];
  /** Empty if there is none. */
  readonly staticPodPath: string;
  readonly urlSource?: {
    readonly url: string;
    readonly headers: readonly { readonly name: string; readonly value: string }[];
    connect(host: string, port: number): Promise<ByteDuplex>;
  };
  /** Why the running kubelet can't use the API server. */
  problem(): { readonly message: string; readonly file: string | undefined } | undefined;
}

/** Reads the files in the order of systemd and the kubelet. Rejects with StartError. */
export async function prepareStart(
  _cluster: ClusterAccess,
  node: ConfiguredNode,
  _machine: BootedMachine,
  unit: Unit,
): Promise<KubeletStart> {
  const command = commandOfUnit(unit, node.files);
  readText(node.files, configFile);
  return { command, options: {}, notes: [], staticPodPath: manifestsFolder, problem: () => undefined };
}
