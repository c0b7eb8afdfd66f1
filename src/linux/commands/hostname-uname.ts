import { decodeText } from '../../base/index.ts';
import { kernelRelease } from '../kernel/files/proc.ts';
import type { Process } from '../kernel/process/process.ts';
import { may } from '../kernel/process/user.ts';
import { hasBusybox } from '../lib/error-messages.ts';
import { printResult } from '../lib/output.ts';
import { defineCommand, flag } from '../lib/command/index.ts';

export const hostname = defineCommand({
  summary: 'Print or set the host name',
  usage: '[NAME]',
  helpFlags: '-h',
  flags: {
    part: flag.lastOf({
      address: flag.boolean('-i -I --ip-address --all-ip-addresses', 'Print the IP address'),
      short: flag.boolean('-s --short', 'Print the name up to its first dot'),
      full: flag.boolean('-f -A --fqdn --long --all-fqdns', 'Print the name with its domain'),
      domain: flag.boolean('-d --domain', 'Print only the domain'),
    }),
    lacking: flag.notSimulated('-a --alias, -b --boot, -v --verbose'),
  },
  async run(process, { part }, operands) {
    const { hostname: name, network, files } = process.system;
    const fullName = () => {
      const hosts = files.find('/etc/hosts')?.node.kind === 'file' ? decodeText(files.readFile('/etc/hosts')) : '';
      const lines = hosts.split('\n').map((line) => line.split(/\s+/).slice(1));
      return lines.find((names) => names.includes(name))?.[0] ?? name;
    };
    if (operands[0] !== undefined) return setHostname(process, operands[0]);
    let answer = name;
    if (part === 'address') answer = network.ip;
    else if (part === 'short') answer = name.split('.')[0] ?? '';
    else if (part === 'full') answer = fullName();
    else if (part === 'domain') answer = fullName().split('.').slice(1).join('.');
    return printResult(process, answer);
  },
});

function setHostname(process: Process, name: string): number | Promise<number> {
  const { user, kernel } = process.system.spec;
  if (!may(user, 'SYS_ADMIN'))
    return process.complain(
      `hostname: ${hasBusybox(process) ? 'sethostname: Operation not permitted' : 'you must be root to change the host name'}`,
    );
  kernel.hostname = name.slice(0, 64);
  return 0;
}

export const uname = defineCommand({
  summary: 'Describe the system',
  flags: {
    showsAll: flag.boolean('-a --all', 'All of these but -p and -i'),
    asked: flag.inOrder({
      kernel: flag.boolean('-s --kernel-name', "The kernel's name (default)"),
      host: flag.boolean('-n --nodename', 'The host name'),
      release: flag.boolean('-r --kernel-release', "The kernel's release"),
      version: flag.boolean('-v', "The kernel's build"),
      machine: flag.boolean('-m --machine', 'The architecture'),
      processor: flag.boolean('-p', 'The processor, which is unknown'),
      platform: flag.boolean('-i', 'The platform, which is unknown'),
      system: flag.boolean('-o --operating-system', 'The operating system'),
    }),
  },
  async run(process, { showsAll, asked }) {
    const parts = {
      kernel: 'Linux',
      host: process.system.hostname,
      release: kernelRelease,
      version: '#1 simulated',
      machine: 'x86_64',
      processor: 'unknown',
      platform: 'unknown',
      system: 'GNU/Linux',
    };
    const isAsked = (part: string): boolean =>
      showsAll ? part !== 'processor' && part !== 'platform' : asked.some(({ name }) => name === part);
    const chosen = Object.entries(parts).flatMap(([name, part]) => (isAsked(name) ? [part] : []));
    return printResult(process, chosen.length === 0 ? parts.kernel : chosen.join(' '));
  },
});
