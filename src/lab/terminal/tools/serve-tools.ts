import { type Disposable, DisposableStore, ownValue, toDisposable } from '../../../base/index.ts';
import type { FromTool, ToolStart, ToTool, WindowAction, WindowOutcome } from '../../../formats/messages/index.ts';
import { type DockerMachine, runDocker, runPodman } from '../../../tools/docker/index.ts';
import { runEtcdctl } from '../../../tools/etcdctl/index.ts';
import { runHelm } from '../../../tools/helm/index.ts';
import { runKubectl, runRepairNodes, runRestore, runSsh } from '../../../tools/kubectl/index.ts';
import {
  type ClusterGuard,
  createRemoteMachine,
  type ForeignRequest,
  type RemoteMachine,
  withLanguage,
} from '../../../tools/shared/index.ts';
import { runWhy } from '../../../tools/why/index.ts';
import { isLabProxy, registerLabProxy } from './lab-proxies.ts';
import { watchReads } from './read-files.ts';
import { toolMachine } from './tool-machine.ts';
import type { GuardCall, GuardReply, GuardStart, WindowCall, WindowReply } from './window-calls.ts';

/** A thread's channel to its ToolPool. */
interface ToolPort {
  on(event: 'message', listener: (message: ToTool | WindowReply | GuardStart | GuardReply) => void): unknown;
  postMessage(message: FromTool | WindowCall | GuardCall): void;
}

type Tool = (machine: DockerMachine, args: readonly string[], disposables: DisposableStore) => Promise<number>;

const loadMinikube = () => import('../../../tools/minikube/index.ts');
const loadRun = () => import('../../../project/run/index.ts');

/** On the site, no thread or process ends with a killed command. So its end must stop the trial and its lab. */
const runTrial: Tool = async (machine, args, disposables) => {
  const { createTrialLabStarter, trialCommand } = await import('../../../project/trial/index.ts');
  const onInterrupt: DockerMachine['onInterrupt'] = (run) => {
    disposables.add(toDisposable(run));
    return machine.onInterrupt(run);
  };
  return trialCommand({ ...machine, onInterrupt }, args, async (signal) => {
    const lab = await createTrialLabStarter(machine)(signal);
    disposables.add(toDisposable(() => void lab.stop())); // the trial may wait for a file that never comes
    return lab;
  });
};

const toolsOf = (askWindow: (action: WindowAction) => Promise<boolean>): Readonly<Record<string, Tool>> => ({
  kubectl: runKubectl,
  docker: runDocker,
  podman: runPodman,
  helm: runHelm,
  etcdctl: runEtcdctl,
  'repair-nodes': runRepairNodes,
  restore: runRestore,
  run: async (machine, args) => (await loadRun()).runCommand(machine, args),
  ssh: runSsh,
  trial: runTrial,
  why: runWhy,
  minikube: async (machine, args) => (await loadMinikube()).runMinikube(machine, args, askWindow),
  kind: async (machine, args) => (await loadMinikube()).runKind(machine, args, askWindow),
});

/**
 * Runs the tools that a port asks for, one after the other. Disposing closes what the running one has opened. Without
 * `onCrash`, a tool that throws ends the thread.
 */
export function serveTools(port: ToolPort, onCrash?: (error: unknown) => void): Disposable {
  const tools = toolsOf(askWindow);
  let current: RemoteMachine | undefined;
  let opened: Disposable | undefined;
  let onWindowReply: ((outcome: WindowOutcome) => void) | undefined;
  let labAuthorities: readonly string[] | undefined;
  const guardCalls = new Map<number, (refusal: string | undefined) => void>();
  let lastGuardId = 0;
  port.on('message', (message) => {
    if (message.type === 'start') void run(message.start).catch(onCrash);
    else if (message.type === 'window') onWindowReply?.(message.outcome);
    else if (message.type === 'authorities') labAuthorities = message.authorities;
    else if (message.type === 'guard') guardCalls.get(message.id)?.(message.refusal);
    else current?.receive(message);
  });
  return toDisposable(() => opened?.dispose());

  async function run(start: ToolStart): Promise<void> {
    const [name = '', ...args] = start.args;
    const disposables = new DisposableStore();
    const remote: RemoteMachine = createRemoteMachine(start, (call) => current === remote && port.postMessage(call));
    [current, opened] = [remote, disposables];
    const guard = labAuthorities && createGuard(labAuthorities, disposables);
    const parts = await withLanguage(remote.parts);
    const { files, readPaths } = watchReads(name, parts.files);
    const machine = { ...toolMachine({ ...parts, files }, disposables), ...(guard && { guard }) };
    const exitCode = (await ownValue(tools, name)?.(machine, args, disposables)) ?? 127;
    const readFiles = exitCode === 0 ? [] : await readPaths();
    current = undefined;
    disposables.dispose();
    port.postMessage({ type: 'exit', exitCode, readFiles });
  }

  function createGuard(authorities: readonly string[], disposables: DisposableStore): ClusterGuard {
    return {
      authorities,
      refusalOf: askGuard,
      async registerLabProxy(proxyPort, bundle) {
        // A node's kubeconfig has the nodes' CA beside the lab's.
        const authority = authorities.find((pem) => bundle.includes(pem.trim())) ?? bundle;
        disposables.add(await registerLabProxy(proxyPort, authority));
      },
      isLabProxy: (proxyPort) => isLabProxy(proxyPort, authorities),
    };
  }

  function askWindow(action: WindowAction): Promise<boolean> {
    return new Promise((resolve, reject) => {
      onWindowReply = (outcome) => ('error' in outcome ? reject(new Error(outcome.error)) : resolve(outcome.isDone));
      port.postMessage({ type: 'window', action });
    });
  }

  function askGuard(request: ForeignRequest): Promise<string | undefined> {
    const id = ++lastGuardId;
    port.postMessage({ type: 'guard', id, request });
    return new Promise<string | undefined>((resolve) => guardCalls.set(id, resolve)).finally(() =>
      guardCalls.delete(id),
    );
  }
}
