import { createTranslate, encodeText, loadStrings } from '../../base/index.ts';
import type { ExitResult, ShellRequest } from '../../kubernetes/client/index.ts';
import type { Program } from '../../linux/kernel/index.ts';
import { loadNodeShell, type NodeAccess } from '../../nodes/containers/index.ts';
import { defaultDns, staticPodId } from '../../nodes/kubelet/index.ts';
import type { BootedMachine, MachinesOptions } from './boot-machine.ts';
import type { OpenedNode } from './node-config/opened-node.ts';

/** The machine that a shell opens on. */
export interface ShellTarget {
  readonly machine: BootedMachine;
  readonly isOnlyNode: boolean;
  readonly config: OpenedNode;
  /** For ssh to another machine. `open` throws if that one is off. */
  nameAt(ip: string): string | undefined;
  open(name: string): Promise<ShellTarget>;
}

/** scp runs a program in place of a command line. */
type SessionRequest = Omit<ShellRequest, 'commandLine'> & { readonly commandLine: string | Program };

/** Runs a shell session on a node. Rejects if the node has too many, or loses its power. */
export async function runNodeShell(
  options: MachinesOptions,
  target: ShellTarget,
  request: SessionRequest,
): Promise<ExitResult> {
  const { commandLine, streams, signal } = request;
  const loading = loadNodeShell();
  options.machineClock.holdFor?.(loading);
  const { runSession } = await loading;
  await target.config.renew();
  const node = accessTo(target, (ip) => shellAt(options, target, request, ip));
  if (streams.tty && commandLine === '') {
    const t = createTranslate(await loadStrings(request.language === 'ko' ? 'ko' : 'en'));
    const greeting = t('You are root on {0}, a simulated node. Type exit to leave.', node.nodeName);
    const ownFiles = t('Each node has its own files: only pods on this node see these through hostPath.');
    await streams.stdout?.write(encodeText(`${greeting}\r\n${target.isOnlyNode ? '' : `${ownFiles}\r\n`}`));
  }
  const { parts } = target.machine;
  const closed = (reason: string) => new Error(`Connection to ${node.nodeName} closed${reason}.`);
  const { shells, shellsMax } = node.processes;
  if (shells.size >= shellsMax) throw closed(`: a node takes at most ${shellsMax} sessions`);
  if (parts.isDisposed || signal.aborted) throw closed(' by remote host');
  const exitCode = await runSession(node, commandLine, { ...streams, signal }, request.language);
  const wasCutOff = parts.isDisposed;
  await target.config.readChanges();
  if (wasCutOff) throw closed(' by remote host');
  return { exitCode };
}

/** A session on another node, with the rights of the user of this one. */
function shellAt(
  options: MachinesOptions,
  from: ShellTarget,
  request: SessionRequest,
  ip: string,
): ReturnType<NodeAccess['shellAt']> {
  const name = from.nameAt(ip);
  if (name === undefined) return undefined;
  return async (commandLine, io, signal) => {
    request.authorize?.(name);
    const target = await from.open(name);
    return (await runNodeShell(options, target, { ...request, commandLine, streams: io, signal })).exitCode;
  };
}

function accessTo({ machine, config }: ShellTarget, shellAt: NodeAccess['shellAt']): NodeAccess {
  const { service, images, runtimeAccess } = machine;
  const { os, unit } = config;
  return {
    ...runtimeAccess,
    disk: config.disk,
    journal: service.journal,
    resolvConf: defaultDns.nodeResolvConf,
    images: () => images.listImages(),
    staticContainers: () =>
      service.staticPods.map((pod) => ({
        ...pod,
        id: staticPodId(pod, config.name),
        stop: config.staticPods.isBuiltIn(pod.name) ? () => config.stopBuiltIn(pod.name) : undefined,
      })),
    commands: config.commands,
    units: () => new Map([...os.units(), ['kubelet', unit]]),
    kernel: os.kernel,
    runtimeProblem: () => os.runtimeProblem(),
    resolveHost: (name) => config.resolveHost(name),
    shellAt,
  };
}
