/** What a node says to the steps of a machine's setup that it does not simulate. */
import { serverText } from '../../../base/index.ts';
import { type AdministrationKind, administrationKind } from '../../../formats/index.ts';
import { programs } from '../../../images/index.ts';
import type { Program } from '../../../linux/kernel/index.ts';
import { words, wrapProgram } from '../../../linux/lib/index.ts';
import type { NodeAccess } from './node-access.ts';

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
const noInternet = serverText(
  "hint: a simulated node has no internet. Type exit, and download the file in the lab's terminal. Use it there, or copy it with: scp FILE node-1:",
);
/** For example https://example.com/a.yaml, but not a Service such as http://web.default/ or https://web.default.svc/a. */
const downloadUrl = /^https:\/\/([\w.-]+\.[a-z]+)(?<!\.svc|\.local|\.default)\/./;

/** An Ubuntu server has these. */
const serverCommands = words(`
  bc blkid cpio crontab dmesg dmidecode ed ethtool file findmnt fuser getent htop info iostat killall last locale logger
  lsblk lscpu lshw lsmem lsns lsof lspci man mtr networkctl nsenter patch perl pstree python3 rsync screen sftp split
  strace systemd-analyze systemd-cgls tcpdump tmux tracepath unshare vmstat w who xxd xz zstd`);
/** The services that guides switch on or off. */
const unitKinds: ReadonlyMap<string, AdministrationKind> = new Map(
  (
    [
      ['firewall', 'ufw firewalld iptables nftables'],
      ['kernel', 'apparmor'],
      ['network', 'NetworkManager networking systemd-networkd systemd-resolved'],
      ['settings', 'chrony chronyd ntp ntpd systemd-timesyncd'],
      ['kubernetes', 'docker cri-docker crio'],
    ] as const
  ).flatMap(([kind, units]) => words(units).map((unit) => [unit, kind] as const)),
);

/** Says what to do instead of a command that a node does not have. */
export function missingCommandHint(name: string): string | undefined {
  if (/^(?:helm|etcdctl|minikube|drydock|git)$/.test(name))
    return serverText("hint: this is a node. Type exit, and run {0} in the lab's terminal.", name);
  if (/^(?:docker|ctr|nerdctl)$/.test(name)) return serverText("hint: list this node's containers with: crictl ps");
  if (name === 'lsb_release')
    return serverText(
      'hint: a simulated node is no Ubuntu release, and needs no package repository. Go on with the next step.',
    );
  if (name === 'ssh-keygen' || name === 'ssh-copy-id')
    return serverText('hint: simulated nodes reach each other with ssh without a key. Skip this step.');
  const kind = administrationKind(name);
  if (kind !== undefined) return hints[kind];
  return serverCommands.includes(name)
    ? serverText("hint: a real server has {0}, but this lab's nodes don't. List their commands with: ls /usr/bin", name)
    : undefined;
}

/** Adds what to do instead to systemctl's error about a service that a node does not have. */
export function withUnitHint(error: string, unit: string): string {
  const kind = unitKinds.get(unit);
  return kind === undefined ? error : `${error}\n${hints[kind]}`;
}

/** A container's commands, which on a node would seem to change the machine, or give a wrong reason why they can't. */
export function partlySimulatedPrograms(node: NodeAccess): ReadonlyMap<string, Program> {
  const mount = programs.get('mount') as Program;
  const listMounts: Program = (process) =>
    process.args.slice(1).some((arg) => arg !== '--help')
      ? process.complain(`mount: nothing was changed\n${hints.disks}`)
      : mount(process);
  return new Map([
    ['mount', wrapProgram(mount, listMounts)],
    ['curl', explainingDownloads(node, 'curl', 6)],
    ['wget', explainingDownloads(node, 'wget', 1)],
  ]);
}

/** `unresolvedCode` is the program's exit code for an unknown host. */
function explainingDownloads(node: NodeAccess, name: string, unresolvedCode: number): Program {
  const program = programs.get(name) as Program;
  return wrapProgram(program, async (process) => {
    const exitCode = (await program(process)) as number;
    if (exitCode !== unresolvedCode) return exitCode;
    if (process.args.some((arg) => keyUrl.test(arg))) return process.complain(noKeys, exitCode);
    const hosts = process.args.flatMap((arg) => downloadUrl.exec(arg)?.[1] ?? []);
    return hosts.some((host) => node.resolveHost(host) === undefined)
      ? process.complain(noInternet, exitCode)
      : exitCode;
  });
}
