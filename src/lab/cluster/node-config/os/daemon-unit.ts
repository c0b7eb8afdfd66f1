import { messageOf } from '../../../../base/index.ts';
import type { FileSystem } from '../../../../linux/kernel/index.ts';
import type { KubeletVerb, ServiceUnit, UnitState } from '../../../../nodes/containers/index.ts';
import type { BootedMachine } from '../../boot-machine.ts';
import { exists } from './config-lines.ts';
import { enabledLinkOf } from './default-files.ts';

/** A service that is built into the lab. */
export interface DaemonSpec<Config> {
  readonly name: string;
  readonly description: string;
  readonly command: string;
  /** Reads its configuration. Throws the error with which it exits. */
  load(log: (line: string) => void): Config;
  /** Called when systemctl has stopped or started it. */
  onChanged?(): Promise<void>;
}

/** A service without unit files, on a node that is on. After a failure it waits for the next `systemctl start`. */
export class DaemonUnit<Config> implements ServiceUnit {
  readonly description: string;
  readonly enabledLink: string;
  /** What it read at its start. Undefined while it does not run. */
  config: Config | undefined;
  hasFailed = false;
  private readonly spec: DaemonSpec<Config>;
  private readonly files: FileSystem;
  private readonly machine: BootedMachine;

  constructor(spec: DaemonSpec<Config>, files: FileSystem, machine: BootedMachine) {
    this.spec = spec;
    this.files = files;
    this.machine = machine;
    this.description = spec.description;
    this.enabledLink = enabledLinkOf(spec.name);
  }

  /** Starts it if it is enabled. */
  boot(): void {
    if (this.state().isEnabled) this.start();
    else this.stop();
  }

  state(): UnitState {
    const failure = this.hasFailed ? { command: this.spec.command, status: '1/FAILURE', restarts: false } : undefined;
    return { load: 'loaded', paths: [], isEnabled: exists(this.files, this.enabledLink), needsReload: false, failure };
  }

  async control(verb: KubeletVerb): Promise<void> {
    if (verb !== 'start') this.stop();
    if (verb !== 'stop' && this.config === undefined) this.start();
    await this.spec.onChanged?.();
    if (this.hasFailed)
      throw new Error(`the control process exited with error code. See: journalctl -xeu ${this.spec.name}`);
  }

  private start(): void {
    const { name, command, load } = this.spec;
    this.machine.service.setDaemon(name, [command]);
    const pid = this.machine.runtimeAccess.processes.daemons.get(name)?.pid;
    try {
      this.config = load((line) => this.log(line, pid));
      this.hasFailed = false;
      this.log(`Started ${name}.service.`);
    } catch (error) {
      this.log(messageOf(error), pid);
      this.stop();
      this.hasFailed = true;
      this.log(`${name}.service: Failed with result 'exit-code'.`);
    }
  }

  private stop(): void {
    if (this.config !== undefined) this.log(`Stopped ${this.spec.name}.service.`);
    this.config = undefined;
    this.hasFailed = false;
    this.machine.service.setDaemon(this.spec.name, undefined);
  }

  /** Without a PID, it logs as systemd. */
  private log(message: string, pid = 1): void {
    const { journal, options } = this.machine.service;
    journal.append({ timeMs: options.world.clock.nowMs(), unit: this.spec.name, pid, message });
  }
}
