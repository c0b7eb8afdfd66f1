import { createDeferred, messageOf } from '../../base/index.ts';
import { SystemJournal } from '../../nodes/containers/index.ts';
import type { NodeProcesses } from '../../linux/kernel/index.ts';
import {
  type Kubelet,
  type KubeletOptions,
  type Pressure,
  type StaticPod,
  startKubelet,
} from '../../nodes/kubelet/index.ts';
import { withoutOutageAdvice } from './control-planes/index.ts';

const hairpinMode = 'hairpin-veth';
const systemdPid = 1;

/** The command line that a node's default files give. */
const defaultCommand = ({ name, internalIp }: KubeletOptions['node']): readonly string[] => [
  '/usr/bin/kubelet',
  '--bootstrap-kubeconfig=/etc/kubernetes/bootstrap-kubelet.conf',
  '--kubeconfig=/etc/kubernetes/kubelet.conf',
  '--config=/var/lib/kubelet/config.yaml',
  `--hostname-override=${name}`,
  `--node-ip=${internalIp}`,
  `--hairpin-mode=${hairpinMode}`,
];

/** Runs a node's kubelet as systemd would: it can stop and start while the containers go on, and it logs to a journal. */
export class KubeletService {
  readonly journal = new SystemJournal();
  /** What a kubelet starts with, unless the node's files say something else. */
  readonly options: KubeletOptions;
  /** Resolved when a kubelet has made the Node Ready, or there is no point in waiting for that. */
  readonly settled = createDeferred<void>();
  /** The running kubelet, or the last one. */
  kubelet: Kubelet | undefined;
  /** True between start() and stop(), even if the kubelet fails. */
  isWanted = false;
  staticPods: readonly StaticPod[];
  /** Set once the node's files are in use. It then decides when to call launch() and halt(). */
  unit: { start(): void; stop(): void } | undefined;
  private readonly processes: NodeProcesses;
  private readonly otherDaemons = new Map<string, readonly string[]>([['containerd', ['/usr/bin/containerd']]]);
  private command: readonly string[] | undefined;
  private pressures: readonly Pressure[] | undefined;
  private networkProblem: string | undefined;
  private hasContainers = false;
  private lastMessage = '';

  constructor(options: KubeletOptions, processes: NodeProcesses) {
    this.options = options;
    this.processes = processes;
    this.staticPods = options.staticPods ?? [];
  }

  get isActive(): boolean {
    return this.command !== undefined;
  }

  start(): void {
    if (this.isWanted) return;
    this.isWanted = true;
    if (this.unit !== undefined) return this.unit.start();
    this.logAsSystemd('Started kubelet.service.');
    this.launch(defaultCommand(this.options.node));
  }

  stop(): void {
    this.isWanted = false;
    if (this.unit === undefined) this.halt();
    else this.unit.stop();
  }

  /** Ends the containers of a kubelet that has stopped, so that the next one adopts none. */
  async removeContainers(): Promise<void> {
    this.hasContainers = false;
    await this.kubelet?.powerOff();
  }

  setStaticPods(pods: readonly StaticPod[]): void {
    this.staticPods = pods;
    this.kubelet?.setStaticPods(pods);
    this.updateDaemons();
  }

  /** Lists another service's process. Without a command, the service has stopped. */
  setDaemon(name: string, command: readonly string[] | undefined): void {
    if (command === undefined) this.otherDaemons.delete(name);
    else this.otherDaemons.set(name, command);
    this.updateDaemons();
  }

  /** They last over the kubelet's restarts. */
  forcePressures(pressures: readonly Pressure[]): void {
    this.pressures = pressures;
    this.kubelet?.forcePressures(pressures);
  }

  setNetworkProblem(problem: string | undefined): void {
    if (problem === this.networkProblem) return;
    this.networkProblem = problem;
    this.kubelet?.reportStatus();
  }

  launch(command: readonly string[], changes: Partial<KubeletOptions> = {}): void {
    this.command = command;
    this.updateDaemons();
    this.log('I', `Hairpin mode set to "${hairpinMode}"`);
    const checkpoint = this.kubelet?.checkpoint();
    this.kubelet = startKubelet({
      ...this.options,
      ...changes,
      networkProblem: () => this.networkProblem,
      staticPods: this.staticPods,
      checkpoint: this.hasContainers ? checkpoint : checkpoint && { ...checkpoint, drivers: [], filePods: undefined },
      onEvent: ({ kind, namespace, name }, type, reason, message) => {
        const subject = `${kind} ${namespace ? `${namespace}/` : ''}${name}`;
        this.log(type === 'Normal' ? 'I' : 'E', [subject, reason, message].join(': '));
      },
      onError: (error) => {
        const message = withoutOutageAdvice(messageOf(error));
        if (message !== this.lastMessage) this.log('E', message); // retries would bury the lines before
        (changes.onError ?? this.options.onError)?.(error);
      },
    });
    this.hasContainers = true;
    if (this.pressures !== undefined) this.kubelet.forcePressures(this.pressures);
    void this.kubelet.ready.then(this.settled.resolve);
  }

  halt(): void {
    if (!this.isActive) return;
    this.kubelet?.dispose();
    this.command = undefined;
    this.updateDaemons();
    this.logAsSystemd('Stopped kubelet.service.');
  }

  /** Logs as the kubelet. One that fails at its start has a PID only for this line. */
  log(severity: 'I' | 'E' | undefined, message: string): void {
    const pid = this.processes.daemons.get('kubelet')?.pid ?? this.processes.allocatePid();
    const timeMs = this.options.world.clock.nowMs();
    this.lastMessage = message;
    this.journal.append({ timeMs, unit: 'kubelet', pid, message, ...(severity && { severity }) });
  }

  logAsSystemd(message: string): void {
    this.journal.append({ timeMs: this.options.world.clock.nowMs(), unit: 'kubelet', pid: systemdPid, message });
  }

  private updateDaemons(): void {
    const commands = new Map(this.otherDaemons);
    if (this.command !== undefined) commands.set('kubelet', this.command);
    for (const pod of this.staticPods) commands.set(pod.name, pod.command);
    this.processes.setDaemons(commands);
  }
}
