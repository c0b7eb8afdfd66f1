import { type MessagePort, parentPort } from 'node:worker_threads';
import { DisposableStore, ownValue } from '../../../base/index.ts';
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
} from '../../../tools/shared/index.ts';
import { runWhy } from '../../../tools/why/index.ts';
import { isLabProxy, registerLabProxy } from './lab-proxies.ts';
import { toolMachine } from './tool-machine.ts';
import type { GuardCall, GuardReply, GuardStart, WindowCall, WindowReply } from './window-calls.ts';

/** The thread in which the terminal's tools run, one after the other. */
const port = parentPort as MessagePort;

const loadMinikube = () => import('../../../tools/minikube/index.ts');

const tools: Readonly<Record<string, (machine: DockerMachine, args: readonly string[]) => Promise<number>>> = {
  kubectl: runKubectl,
  docker: runDocker,
  podman: runPodman,
  helm: runHelm,
  etcdctl: runEtcdctl,
  'repair-nodes': runRepairNodes,
  restore: runRestore,
  ssh: runSsh,
  why: runWhy,
  minikube: async (machine, args) => (await loadMinikube()).runMinikube(machine, args, askWindow),
  kind: async (machine, args) => (await loadMinikube()).runKind(machine, args, askWindow),
};

let current: RemoteMachine | undefined;
let onWindowReply: ((outcome: WindowOutcome) => void) | undefined;
let labAuthorities: readonly string[] | undefined;
const guardCalls = new Map<number, (refusal: string | undefined) => void>();
let lastGuardId = 0;
port.on('message', (message: ToTool | WindowReply | GuardStart | GuardReply) => {
  if (message.type === 'start') void run(message.start);
  else if (message.type === 'window') onWindowReply?.(message.outcome);
  else if (message.type === 'authorities') labAuthorities = message.authorities;
  else if (message.type === 'guard') guardCalls.get(message.id)?.(message.refusal);
  else current?.receive(message);
});

async function run(start: ToolStart): Promise<void> {
  const [name = '', ...args] = start.args;
  const disposables = new DisposableStore();
  const remote: RemoteMachine = createRemoteMachine(start, (call) => current === remote && port.postMessage(call));
  current = remote;
  const guard = labAuthorities && createGuard(labAuthorities, disposables);
  const machine = { ...toolMachine(remote.parts, disposables), ...(guard && { guard }) };
  const exitCode = (await ownValue(tools, name)?.(machine, args)) ?? 127;
  current = undefined;
  disposables.dispose();
  port.postMessage({ type: 'exit', exitCode } satisfies FromTool);
}

function createGuard(authorities: readonly string[], disposables: DisposableStore): ClusterGuard {
  return {
    authorities,
    refusalOf: askGuard,
    registerLabProxy: async (...args) => void disposables.add(await registerLabProxy(...args)),
    isLabProxy: (proxyPort) => isLabProxy(proxyPort, authorities),
  };
}

function askWindow(action: WindowAction): Promise<boolean> {
  return new Promise((resolve, reject) => {
    onWindowReply = (outcome) => ('error' in outcome ? reject(new Error(outcome.error)) : resolve(outcome.isDone));
    port.postMessage({ type: 'window', action } satisfies WindowCall);
  });
}

function askGuard(request: ForeignRequest): Promise<string | undefined> {
  const id = ++lastGuardId;
  port.postMessage({ type: 'guard', id, request } satisfies GuardCall);
  return new Promise<string | undefined>((resolve) => guardCalls.set(id, resolve)).finally(() => guardCalls.delete(id));
}
