import type { ByteReader } from '../../../base/index.ts';
import type { Cni } from '../../network/index.ts';
import type { ExecStreams, ImageState, RuntimeService } from '../cri.ts';
import type { LabDisk } from '../disks/disks.ts';
import type { NodeProcesses, PodKernel, Program, SystemHost, Volume } from '../../../linux/kernel/index.ts';
import type { SystemJournal } from '../logs/system-journal.ts';
import type { Sandbox } from '../sandbox.ts';

/** What a node's shell needs from the container runtime. */
export interface RuntimeAccess {
  readonly nodeName: string;
  readonly host: SystemHost;
  readonly runtime: RuntimeService;
  readonly cni: Cni;
  readonly processes: NodeProcesses;
  readonly sandboxes: ReadonlyMap<string, Sandbox>;
  /** The containers' log files. */
  openLogs(): Volume;
}

/** What a node's shell can read and control. */
export interface NodeAccess extends RuntimeAccess {
  readonly disk: LabDisk;
  readonly journal: SystemJournal;
  /** The lines of the node's /etc/resolv.conf. */
  readonly resolvConf: readonly string[];
  images(): readonly ImageState[];
  staticContainers(): readonly StaticContainer[];
  /** More programs for /usr/bin, such as kubeadm. */
  readonly commands: ReadonlyMap<string, Program>;
  /** The installed services, by name. */
  units(): ReadonlyMap<string, ServiceUnit>;
  readonly kernel: KernelAccess;
  /** Why a client can't use the container runtime. */
  runtimeProblem(): string | undefined;
  /** The address that a name in lower case has without DNS. */
  resolveHost(name: string): string | undefined;
  /** Undefined if the address is no node's. The session resolves with its exit code, and rejects if it is refused or cut off. */
  shellAt(
    ip: string,
  ): ((command: string | Program, io: ExecStreams, signal: AbortSignal) => Promise<number>) | undefined;
}

/** The kernel that all sessions of a node share. */
export interface KernelAccess extends PodKernel {
  /** Returns the error code if it refuses. */
  writeSysctl(name: string, value: string): 'ENOENT' | 'EINVAL' | undefined;
  swapKiB(): number;
  /** The text of /proc/swaps. */
  procSwaps(): string;
}

/** What systemd knows of a service. */
export interface UnitState {
  readonly load: 'loaded' | 'not-found' | 'bad-setting';
  /** The unit file, and then its drop-ins. A service that is built into the lab has none. */
  readonly paths: readonly string[];
  readonly isEnabled: boolean;
  readonly needsReload: boolean;
  /** Set if its last start has failed. The status is `resources`, or like `203/EXEC`. */
  readonly failure?: { readonly command: string; readonly status: string; readonly restarts: boolean } | undefined;
}

/** A service of systemd. */
export interface ServiceUnit {
  readonly description: string;
  /** While this link exists, the service starts at boot. */
  readonly enabledLink: string;
  state(): UnitState;
  /** Reads the unit files again. */
  reload?(): void;
  /** Resolves when it has stopped, started or failed. Rejects with the reason if it does not get there. */
  control(verb: KubeletVerb): Promise<void>;
}

/** What systemctl can do to a service. */
export type KubeletVerb = 'start' | 'stop' | 'restart';

/** A component that is shown as a container in kube-system, but runs in the lab's own process. */
export interface StaticContainer {
  readonly id: string;
  readonly name: string;
  readonly image: string;
  readonly command: readonly string[];
  readonly labels?: Readonly<Record<string, string>>;
  /** Undefined if it can't be stopped. */
  readonly stop?: (() => void | Promise<void>) | undefined;
  readLog(options: { follow: boolean; timestamps: boolean; tailLines?: number; sinceTime?: string }): ByteReader;
}
