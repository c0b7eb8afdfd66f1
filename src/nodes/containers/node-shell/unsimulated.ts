/** What a node says to the steps of a machine's setup that it does not simulate. */
import { serverText } from '../../../base/index.ts';
import { type AdministrationKind, administrationKind } from '../../../formats/index.ts';
import { programs } from '../../../images/index.ts';
import type { Program } from '../../../linux/kernel/index.ts';
import { wrapProgram } from '../../../linux/lib/index.ts';

const hints: Readonly<Record<AdministrationKind, string>> = {
  root: serverText('hint: you are root already.'),
  kubernetes: serverText(
    "hint: a simulated node's only container runtime is containerd. List its containers with: crictl ps",
  ),
  services: serverText("hint: control this node's kubelet with systemctl."),
  firewall: serverText('hint: a simulated node has no firewall. Skip this step.'),
  network: serverText("hint: a simulated node's network needs no setup. Skip this step."),
  swap: serverText('hint: a simulated node has a swap file already. Use it with: swapon /swap.img'),
  kernel: serverText("hint: a simulated node's kernel is set up only with sysctl and modprobe. Skip this step."),
  packages: serverText('hint: a simulated node downloads no packages. List those that it has with: apt list'),
  disks: serverText("hint: a simulated node's disks can't be changed."),
  power: serverText(
    "hint: switch a node off and on in the lab's terminal, with: /usr/bin/minikube node stop|start NAME",
  ),
  settings: serverText("hint: a simulated node's clock and users can't be changed. Skip this step."),
};
const noKeys = serverText(
  'hint: a simulated node has no internet, and needs no package key. Go on with the next step.',
);
const keyUrl = /^https?:.*[./](?:key|gpg|asc)$/;

/** Says what to do instead of a command that a node does not have. */
export function missingCommandHint(name: string): string | undefined {
  if (/^(?:helm|etcdctl|minikube|drydock)$/.test(name))
    return serverText("hint: this is a node. Type exit, and run {0} in the lab's terminal.", name);
  if (/^(?:docker|ctr|nerdctl)$/.test(name)) return serverText("hint: list this node's containers with: crictl ps");
  const kind = administrationKind(name);
  return kind && hints[kind];
}

/** A container's commands, which on a node would seem to change the machine, or give a wrong reason why they can't. */
export function partlySimulatedPrograms(): ReadonlyMap<string, Program> {
  const [mount, curl] = [programs.get('mount') as Program, programs.get('curl') as Program];
  const listMounts: Program = (process) =>
    process.args.slice(1).some((arg) => arg !== '--help')
      ? process.complain(`mount: nothing was changed\n${hints.disks}`)
      : mount(process);
  const explainKeys: Program = async (process) => {
    const exitCode = (await curl(process)) as number;
    const isUnresolvedKey = exitCode === 6 && process.args.some((arg) => keyUrl.test(arg));
    return isUnresolvedKey ? process.complain(noKeys, exitCode) : exitCode;
  };
  return new Map([
    ['mount', wrapProgram(mount, listMounts)],
    ['curl', wrapProgram(curl, explainKeys)],
  ]);
}
