import type { EventEmitter } from 'node:events';
import path from 'node:path';
import { Worker } from 'node:worker_threads';
import { createDeferred, messageOf } from '../../../base/index.ts';
import type { FromTool, ToolExit } from '../../../formats/messages/index.ts';
import type { Process } from '../../../linux/kernel/index.ts';
import { serveTool } from '../../../linux/lib/index.ts';
import type { TerminalContext } from '../context.ts';
import { findNodeServer } from '../foreign-context.ts';
import type { TerminalGuard } from './terminal-guard.ts';
import type { GuardCall, GuardReply, GuardStart, WindowCall, WindowReply } from './window-calls.ts';

/** How many tools one terminal runs at a time. Each has a thread of its own. */
const runningMax = 12;
/** So many threads stay for the next commands: two make a pipeline. */
const idleMax = 2;
const heapMiBMax = 1024;
/** A tool that has waited for so long says why. */
const quietWaitMs = 5000;
/** These act as the user of the current context. The others use a kubeconfig only to find the lab. */
const kubernetesClients = ['kubectl', 'helm', 'why'];

/** The part of a Worker that the pool uses. Its other end is serveTools. */
export interface ToolThread extends EventEmitter {
  postMessage(message: unknown): void;
  terminate(): unknown;
}

/** Runs kubectl, docker, helm and etcdctl in worker threads, where they can't hold up the echo or Ctrl-C. */
export class ToolPool {
  /** Only an interactive terminal has one. */
  guard: TerminalGuard | undefined;
  private readonly context: TerminalContext;
  private readonly startThread: () => ToolThread;
  private readonly idle: ToolThread[] = [];
  private readonly waiting = new Set<() => void>();
  private runningCount = 0;
  private staysWarm = false;

  constructor(context: TerminalContext, startThread: () => ToolThread = startWorkerThread) {
    this.startThread = startThread;
    this.context = context;
  }

  /** From now on, keeps a thread ready for the next command. */
  warmUp(): void {
    this.staysWarm = true;
    if (this.idle.length === 0) this.idle.push(this.startWorker());
  }

  /** Runs a command line for a process. If the process is killed, so is its thread, with all its connections. */
  async run(process: Process, args: readonly string[]): Promise<ToolExit> {
    await this.takeSlot(process);
    const worker = this.idle.pop() ?? this.startWorker();
    const exited = createDeferred<ToolExit>();
    const { settings } = this.context;
    const environment = {
      ...Object.fromEntries(process.environment),
      ...(!kubernetesClients.includes(args[0] ?? '') && this.replaceNodeKubeconfig(process)),
      ...(args[0] === 'run' && { KUBECONFIG: this.context.variables.get('KUBECONFIG') ?? '' }),
      DRYDOCK_TUNNEL_KUBECONFIG: this.context.kubeconfig,
      DRYDOCK_LAB: settings.labFolder,
      DRYDOCK_LANGUAGE: settings.language,
      DRYDOCK_HIDDEN_NAMESPACES: this.context.hiddenNamespaces.join(),
      DRYDOCK_LESSON_TASK: this.context.lessonTask,
      DRYDOCK_SCRIPTED: settings.isScripted ? '1' : '',
    };
    if (this.guard !== undefined)
      worker.postMessage({ type: 'authorities', authorities: this.guard.authorities() } satisfies GuardStart);
    const onCall = serveTool(process, { args, environment }, (message) => worker.postMessage(message));
    const onMessage = (message: FromTool | WindowCall | GuardCall) => {
      if (message.type === 'exit') exited.resolve(message);
      else if (message.type === 'window') void this.askWindow(worker, message);
      else if (message.type === 'guard') void this.askGuard(worker, process, message);
      else onCall(message);
    };
    const onError = (error: Error) => exited.reject(new Error(messageOf(error)));
    worker.on('message', onMessage).on('error', onError);
    let isReusable = false;
    try {
      const exit = await process.block(exited.promise);
      isReusable = this.idle.length < idleMax;
      return exit;
    } finally {
      worker.off('message', onMessage).off('error', onError);
      if (isReusable) this.idle.push(worker);
      else void worker.terminate();
      this.releaseSlot();
      if (this.staysWarm) this.warmUp();
    }
  }

  /** After `export KUBECONFIG=admin.conf`, ssh must still reach a node whose cluster is broken or reset. */
  private replaceNodeKubeconfig(process: Process): Record<string, string> {
    const own = this.context.variables.get('KUBECONFIG') ?? '';
    const current = process.variable('KUBECONFIG');
    return current === own || findNodeServer(process, current) === undefined ? {} : { KUBECONFIG: own };
  }

  private async askWindow(worker: ToolThread, { action }: WindowCall): Promise<void> {
    const outcome = (await this.context.window?.perform(action)) ?? { isDone: false };
    worker.postMessage({ type: 'window', outcome } satisfies WindowReply);
  }

  private async askGuard(worker: ToolThread, process: Process, { id, request }: GuardCall): Promise<void> {
    const refusal = await this.guard?.refusalOf(process, request).catch(messageOf);
    worker.postMessage({ type: 'guard', id, refusal } satisfies GuardReply);
  }

  private async takeSlot(process: Process): Promise<void> {
    if (this.runningCount < runningMax) return void this.runningCount++;
    const { promise, resolve } = createDeferred<void>();
    this.waiting.add(resolve);
    const notice = process.system.clock.schedule(quietWaitMs, () =>
      process.post(
        2,
        `${this.context.t('{0} tools are running in this terminal. This one waits until one of them ends.', runningMax)}\n`,
      ),
    );
    // A process that is killed just after it was given a slot hands it on.
    await process.block(promise, () => this.waiting.delete(resolve) || this.releaseSlot()).finally(notice.dispose);
  }

  private releaseSlot(): void {
    const [next] = this.waiting;
    if (next === undefined) return void this.runningCount--;
    this.waiting.delete(next);
    next();
  }

  private startWorker(): ToolThread {
    const worker = this.startThread();
    // An error ends the thread. The command that runs there reports it.
    return worker.on('error', () => {
      if (this.idle.includes(worker)) this.idle.splice(this.idle.indexOf(worker), 1);
    });
  }
}

/** Starts a thread that loads the tools, and then waits for commands. */
export function startWorkerThread(): ToolThread {
  return new Worker(path.join(__dirname, 'shell-tools.js'), {
    resourceLimits: { maxOldGenerationSizeMb: heapMiBMax, stackSizeMb: 8 },
  });
}
