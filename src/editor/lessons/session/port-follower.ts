import { createMutex, type Disposable } from '../../../base/index.ts';
import { type ClusterView, objectsOf } from '../checks/shared/cluster-view.ts';
import {
  currentPortOf,
  type HostPort,
  isPort,
  mappingsOfLine,
  mappingsOfObjects,
  type PortMapping,
  requestedMappings,
  storedPortOf,
} from '../host-ports.ts';
import { hostPortsOf, type Lesson } from '../lesson.ts';
import type { LessonProgress } from '../progress/progress.ts';
import type { LessonSessionOptions } from './session-options.ts';
import { hasRestarted, isShownStepDone, type SessionStore } from './session-state.ts';

/** The distances from the default at which ports are tried. Windows reserves ports in blocks of 100. */
const offsets = [0, 1, 2, 3, 4, 5, 6, 7, 8, 9, ...Array.from({ length: 40 }, (_, block) => (block + 1) * 100 + 1)];
/** The exit code of a command that the learner has ended with Ctrl-C. */
const interruptedCode = 130;

/**
 * Keeps the ports of a session's lesson equal to those in use, and offers another port for one that is taken. To test a
 * port is to hold it for a moment, so that happens only when a step begins and when a command has failed.
 */
export class PortFollower implements Disposable {
  private readonly options: LessonSessionOptions;
  private readonly store: SessionStore;
  private readonly view: ClusterView;
  private readonly mutex = createMutex();
  /** The lines that run in the terminals. */
  private readonly lines: string[] = [];
  /** The ports that this session has replaced. */
  private readonly taken = new Set<number>();
  private reviewCount = 0;
  private isDisposed = false;

  constructor(options: LessonSessionOptions, store: SessionStore, view: ClusterView) {
    this.options = options;
    this.store = store;
    this.view = view;
  }

  /** True while the shown step's ports may still change. */
  get isChoosing(): boolean {
    return this.reviewCount > 0;
  }

  /** Tests the ports of the shown step, and replaces those that are taken. Never rejects. */
  async review(failedLine = ''): Promise<void> {
    if (this.portsOfShownStep().length === 0) return;
    this.reviewCount++;
    await this.mutex(async () => {
      // Without an answer from the lab, the port stays. The learner can still choose another.
      for (const port of this.portsOfShownStep()) await this.reviewPort(port, failedLine).catch(() => undefined);
    });
    this.reviewCount--;
    this.store.dispatch({ type: 'portsReviewed' });
  }

  /** Takes the ports that the learner's containers, Services and running commands have. */
  follow(): void {
    const { lesson, step, scene } = this.store.state();
    const reached = lesson.steps.slice(0, lesson.steps.indexOf(step) + 1);
    for (const port of scene === 'set' ? hostPortsOf({ steps: reached }) : []) {
      const used = this.portsInUse(port);
      const [first] = used;
      if (first !== undefined && !used.includes(currentPortOf(port, this.progress.values))) this.save(port, first);
      if (first === undefined) this.explainClosedPort(port);
    }
  }

  commandStarted(line: string): void {
    this.lines.push(line);
    this.follow();
  }

  async commandEnded(line: string, exitCode: number | undefined): Promise<void> {
    if (this.lines.includes(line)) this.lines.splice(this.lines.indexOf(line), 1);
    this.follow();
    if (exitCode !== undefined && exitCode !== 0 && exitCode !== interruptedCode) await this.review(line);
  }

  dispose(): void {
    this.isDisposed = true;
  }

  private get progress(): LessonProgress {
    return this.store.state().progress;
  }

  /** Those that the shown step declares, or has in a command or a check. None if it is done. */
  private portsOfShownStep(): readonly HostPort[] {
    const state = this.store.state();
    const ports = hostPortsOf(state.lesson);
    if (ports.length === 0 || this.isDisposed || state.scene !== 'set' || isShownStepDone(state)) return [];
    const { commands, afterRestart, checks } = this.options.lesson.steps.find(({ id }) => id === state.step.id) ?? {};
    const written = JSON.stringify([commands, afterRestart, checks]);
    return ports.filter((port) => state.step.hostPorts?.includes(port) || written.includes(`{{${port.id}}}`));
  }

  private async reviewPort(port: HostPort, failedLine: string): Promise<void> {
    const before = currentPortOf(port, this.progress.values);
    const chosen = (await this.mayKeep(port, before, failedLine)) ? before : await this.findFreePort(port);
    const hasMovedOn = currentPortOf(port, this.progress.values) !== before || this.portsInUse(port).length > 0;
    if (chosen === undefined || hasMovedOn || this.isDisposed) return;
    if (chosen !== before) this.taken.add(before);
    this.taken.delete(chosen);
    this.save(port, chosen, chosen === before ? undefined : before);
  }

  private async mayKeep(port: HostPort, current: number, failedLine: string): Promise<boolean> {
    const { lesson, progress, labStartTime } = this.store.state();
    if (this.portsInUse(port).length > 0) return true;
    const wasOffered =
      storedPortOf(port, progress.values) !== undefined || isDeclaredByDoneStep(lesson, progress, port);
    if (port.command !== undefined && wasOffered) {
      // Not every shell reports its commands, so the holder may be the learner's own kubectl.
      const hasFailed = mappingsOfLine(port.command, failedLine).length > 0;
      if (!hasFailed && !hasRestarted(progress, labStartTime)) return true;
    }
    const isFree = (): Promise<boolean> => this.options.reach.isPortFree(current);
    // The lab may close the port between the first two questions.
    return (await isFree()) || (await this.isHeldByLearner(port, current, wasOffered)) || isFree();
  }

  /** Asks the API server, because a watch may lag. An offered port stays with a container of any name. */
  private async isHeldByLearner({ owner }: HostPort, current: number, wasOffered: boolean): Promise<boolean> {
    if (owner === undefined) return false;
    const { client, scene, lesson } = this.options;
    const { items } = await client.resource(scene.informerOf(owner).ref).list();
    const own = items.filter(({ metadata }) => (metadata.namespace ?? lesson.namespace) === lesson.namespace);
    const objects = wasOffered ? own : objectsOf({ list: () => own }, owner, lesson.namespace);
    return mappingsOfObjects(owner, objects).some(({ hostPort }) => hostPort === current);
  }

  private async findFreePort(port: HostPort): Promise<number | undefined> {
    const others = hostPortsOf(this.store.state().lesson).filter(({ id }) => id !== port.id);
    const reserved = others.map((other) => currentPortOf(other, this.progress.values));
    for (const candidate of offsets.map((offset) => port.defaultPort + offset).filter(isPort))
      if (!reserved.includes(candidate) && (await this.options.reach.isPortFree(candidate))) return candidate;
    return undefined;
  }

  /** An earlier session may have replaced a port for which the learner's container or Service still asks. */
  private explainClosedPort(port: HostPort): void {
    const { owner, id } = port;
    if (owner === undefined || this.store.state().replacedPort !== undefined) return;
    const offered = currentPortOf(port, this.progress.values);
    const mappings = requestedMappings(owner, objectsOf(this.view, owner, this.options.lesson.namespace));
    const taken = mappings.find(({ isClosed, hostPort }) => isClosed && hostPort !== offered)?.hostPort;
    if (taken !== undefined && this.portsOfShownStep().includes(port))
      this.store.dispatch({ type: 'portChanged', id, port: offered, taken });
  }

  private portsInUse({ owner, command = '', targetPort }: HostPort): readonly number[] {
    const mappings: readonly PortMapping[] =
      owner === undefined
        ? this.lines.toReversed().flatMap((line) => mappingsOfLine(command, line))
        : mappingsOfObjects(owner, objectsOf(this.view, owner, this.options.lesson.namespace));
    return mappings
      .filter((one) => targetPort === undefined || one.targetPort === targetPort)
      .filter(({ hostPort, mayShare }) => !(mayShare && this.taken.has(hostPort)))
      .map(({ hostPort }) => hostPort);
  }

  private save(port: HostPort, chosen: number, taken?: number): void {
    if (storedPortOf(port, this.progress.values) !== chosen)
      this.store.dispatch({ type: 'portChanged', id: port.id, port: chosen, taken });
  }
}

/** Progress from before a lesson declared its port has no value for it. */
const isDeclaredByDoneStep = ({ steps }: Lesson, { doneSteps }: LessonProgress, { id }: HostPort): boolean =>
  steps.some((step) => doneSteps.includes(step.id) && step.hostPorts?.some((port) => port.id === id));
