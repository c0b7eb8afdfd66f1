import { type Disposable, serverText } from '../../base/index.ts';
import type { Process } from '../../linux/kernel/index.ts';

/** Identifies the pod of a process. */
export interface DaemonPod {
  readonly namespace: string;
  readonly name: string;
  readonly uid: string;
}

interface DaemonOptions {
  /** Whether the part that runs in the lab's own process is needed now. */
  readonly isNeeded: (daemon: NetworkDaemon) => boolean;
  readonly start: () => Disposable;
  readonly replacePod: (pod: DaemonPod) => void;
}

/** The state of CoreDNS, or of one node's kube-proxy: its processes in pods, and its part in the lab's own process. */
export class NetworkDaemon implements Disposable {
  readonly processes: Map<Process, DaemonPod & { readonly node: string }> = new Map();
  /** True while the lab does the work of a pod that has not started yet. */
  isStandingIn = false;
  private readonly options: DaemonOptions;
  private running: Disposable | undefined;
  /** Set while a Fault stops it: the pods that have crashed for that, by uid. */
  private crashed: Map<string, DaemonPod> | undefined;
  private isDisposed = false;

  constructor(options: DaemonOptions) {
    this.options = options;
  }

  standIn(isWanted: boolean): void {
    this.isStandingIn = isWanted;
    this.update();
  }

  /** Hands the work over to a process. Returns false if a Fault has ended it instead. */
  adopt(process: Process, pod: DaemonPod, node: string): boolean {
    this.processes.set(process, { namespace: pod.namespace, name: pod.name, uid: pod.uid, node });
    process.onExit(() => {
      this.processes.delete(process);
      this.update();
    });
    this.standIn(false);
    return process.exitCode === undefined;
  }

  /** After a Fault, new pods replace the crashed ones, whose back-off could last for five minutes. */
  setStopped(isStopped: boolean): void {
    if (isStopped) this.crashed ??= new Map();
    else {
      for (const pod of this.crashed?.values() ?? []) this.options.replacePod(pod);
      this.crashed = undefined;
    }
    this.update();
  }

  dispose(): void {
    this.isDisposed = true;
    this.update();
  }

  private update(): void {
    if (this.crashed !== undefined)
      for (const [process, pod] of this.processes) {
        this.crashed.set(pod.uid, pod);
        process.post(2, serverText('A Fault of the lab has stopped this program. To find it: kubectl get faults\n'));
        process.finish(1);
      }
    if (!this.isDisposed && this.crashed === undefined && this.options.isNeeded(this)) {
      this.running ??= this.options.start();
      return;
    }
    this.running?.dispose();
    this.running = undefined;
  }
}
