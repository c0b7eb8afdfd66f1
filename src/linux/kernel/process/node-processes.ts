import type { Clock } from '../../../platform/index.ts';
import type { Process } from './process.ts';
import type { System, SystemSpec } from './system.ts';
import { rootUser } from './user.ts';

/** A process as ps, top and kill see it. */
export interface ListedProcess extends Pick<Process, 'pid' | 'args' | 'shownArgs' | 'startedAtMs' | 'cpuMs'> {
  readonly parent: ListedProcess | undefined;
  readonly system: Pick<System, 'steadyUse'> & { readonly spec: Pick<SystemSpec, 'user' | 'coresMax'> };
  /** Undefined if the viewer may not signal it. */
  readonly signalFrom?: Process['signalFrom'];
}

/** Daemons are parts of the lab's own process, which is not measured. */
const daemonSystem: ListedProcess['system'] = {
  spec: { user: rootUser, coresMax: 1 },
  steadyUse: () => ({ cores: 0, memoryBytes: 0 }),
};

/** The processes of a whole node: its daemons, containers and shells. Linux: the root PID namespace. */
export class NodeProcesses {
  /** The open shell sessions. */
  readonly shells = new Set<System>();
  readonly shellsMax = 32;
  /** Components such as the kubelet, by name. */
  readonly daemons = new Map<string, ListedProcess>();
  private nextPid = 1;
  private readonly clock: Clock;
  private readonly containerSystems: () => readonly System[];
  private readonly init: ListedProcess;

  constructor(clock: Clock, containerSystems: () => readonly System[]) {
    this.clock = clock;
    this.containerSystems = containerSystems;
    this.init = this.createDaemon(['/sbin/init'], undefined);
  }

  allocatePid(): number {
    return this.nextPid++;
  }

  /** Sets the running daemons' command lines, by name. Those that were running keep their PID. */
  setDaemons(commands: ReadonlyMap<string, readonly string[]>): void {
    for (const name of this.daemons.keys()) if (!commands.has(name)) this.daemons.delete(name);
    for (const [name, args] of commands)
      if (!this.daemons.has(name)) this.daemons.set(name, this.createDaemon(args, this.init));
  }

  /** All processes in the order of their PIDs. Only a node's shell may signal those of other pods. */
  list(viewer: System): readonly ListedProcess[] {
    const tables = new Set([...this.containerSystems(), ...this.shells].map(({ table }) => table));
    const listed = new Map<Process | undefined, ListedProcess>();
    for (const process of [...tables].flatMap((table) => [...table.values()])) {
      const { system, nodePid, args, shownArgs, startedAtMs, cpuMs } = process;
      const maySignal = viewer.spec.profile.signalScope === 'all' || system.spec.kernel === viewer.spec.kernel;
      const outside: ListedProcess = {
        pid: nodePid,
        args,
        shownArgs,
        startedAtMs,
        cpuMs,
        parent: listed.get(process.parent) ?? this.init,
        system: { spec: system.spec, steadyUse: () => system.steadyUse(process.pid) },
        ...(maySignal && { signalFrom: (_sender, signal) => process.signal(signal) }),
      };
      listed.set(process, system.table === viewer.table ? process : outside);
    }
    return [this.init, ...this.daemons.values(), ...listed.values()].sort((a, b) => a.pid - b.pid);
  }

  private createDaemon(args: readonly string[], parent: ListedProcess | undefined): ListedProcess {
    const startedAtMs = this.clock.nowMs();
    return { pid: this.allocatePid(), parent, args, shownArgs: args, startedAtMs, cpuMs: 0, system: daemonSystem };
  }
}
