import type { ApiServerOptions, AuditPolicy } from '../../control-plane/apiserver/index.ts';
import type { FileCache, Packages, PortNeighbours, RepoServer, World } from '../../platform/index.ts';
import type { OuterEtcdOptions } from './external-etcd.ts';
import type { Program } from '../../linux/kernel/index.ts';

export interface HostOptions extends OuterEtcdOptions, Pick<ApiServerOptions, 'encryption'> {
  /** Its disk is the lab's folder. */
  readonly world: World;
  /** The place of that folder on this machine. Without it, Docker has no socket. */
  readonly folder?: string;
  /** If false, the state stays in memory, and only keys and certificates are written to the disk. */
  readonly persistent: boolean;
  /** If the store is damaged, opens it with everything that can be read, and logs what is lost. */
  readonly salvage?: boolean;
  /** A snapshot of etcd that replaces what the store has. */
  readonly snapshot?: Uint8Array;
  readonly port: number;
  readonly nodes: number;
  /** Makes a new lab one of empty machines. Its folder remembers that. */
  readonly emptyMachines?: boolean;
  /** 1, 3 or 5. Default: as many as the last time, or one. */
  readonly controlPlanes?: number | undefined;
  /** Whether the default scheduler prefers the fullest node. Default: the emptiest. */
  readonly binPacking?: boolean;
  /** Whether PID 1 ignores signals that it does not handle. Default: true. */
  readonly strictInit?: boolean;
  /** If true, no program of a container starts as a process of this machine. */
  readonly untrusted?: boolean;
  /** If true, the user trusts what untrusted folders have left in the stored lab or in the snapshot. */
  readonly trust?: boolean;
  /** Makes it the temporary lab of a trial: see trial-conditions.ts. */
  readonly isForTrial?: boolean;
  readonly unknownImages: 'error' | 'placeholder';
  readonly preloadPath: string;
  /** The jq of containers. Default: they have none. */
  readonly jq?: Program;
  /** A folder on the real machine for the files of pods' Node.js programs. */
  readonly programsFolder: string;
  /** Where `npm install` and other versions of Node.js come from. Default: nowhere. */
  readonly packages?: Packages;
  /** Shares the results of builds' commands with other labs. Default: they are this lab's own. */
  readonly buildCache?: FileCache | undefined;
  /** Reads git repositories. Default: the cluster has no Applications. */
  readonly repoServer?: RepoServer;
  /** Who else may have a port of the computer. Default: nothing is known. */
  readonly neighbours?: PortNeighbours;
  /** Makes this lab known to the others. It is called when the lab opens its first port. */
  readonly register?: () => Promise<void>;
  readonly log: (line: string) => void;
  /** Users who may log in besides the administrator. Kubernetes: --token-auth-file, --authentication-config. */
  readonly authentication?: Pick<ApiServerOptions, 'tokens' | 'authenticationConfiguration'>;
  /** Which requests to the API server are recorded, and in which file of the machine. Default: none. */
  readonly audit?: { readonly policy: AuditPolicy; readonly file: string };
}
