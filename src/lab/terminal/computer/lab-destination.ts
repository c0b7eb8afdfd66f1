import { isNodeHost, parseSshCommand } from '../../../formats/index.ts';
import { baseName, type Process } from '../../../linux/kernel/index.ts';
import { isLabAddress } from '../address-pools.ts';
import { findNodeServer } from '../foreign-context.ts';

/** For these, a word such as `node-1` is a host. For others, it may be a folder or a branch. */
const takesHosts = /^(?:ssh.*|sftp|mosh|ping|traceroute|tracert|tracepath|mtr|nmap|ncat|netcat)$/;
/** For these, `node-1:` is a host, and a word without a colon is a file. */
const copiesFiles = /^(?:scp|pscp|rsync)$/;
/** For these, an address without a scheme, a user or a colon is only text. */
const takesText = /^(?:git|gh|rg|ag|ack|yq|code|ip|route|ipcalc)$/;

/** What may precede a value: `--server=`, `-oHostName=`, `HostName `, or the `-h` of `-h10.96.0.7`. */
const optionName = /^(?:[\w.-]+=)+|^(?:-o)?(?:HostName|ProxyJump) +|^-[a-z](?=\d)/i;
/** As in `https://HOST/path`, `root@HOST:file`, dig's `@HOST` and socat's `tcp:HOST:80`. */
const destination =
  /^(?<prefix>(?:[\w+:]+:\/\/|(?:tcp|udp)4?:)?(?:[^\s/@]*@)?)(?<host>[\w.-]+|\[[\w:.]+\])(?<suffix>$|[:/?](?! ))/i;
const network = /^[\d.]+\/\d+$/;

/** The host of the lab at which a command line aims a program of the computer. It would dial the real network. */
export function findLabDestination(labFolder: string, process: Process): string | undefined {
  const [command = '', ...args] = process.args;
  const server = findServerInKubeconfig(process, flagValue(args, ['--kubeconfig']));
  // This path shows that a real host is meant.
  if (server !== undefined || command.startsWith('/computer/')) return server;

  const name = baseName(command).replace(/\.exe$/i, '');
  for (const word of (name === 'ssh' ? sshDestinations(args) : args).flatMap((arg) => arg.split(','))) {
    const value = word.replace(optionName, '');
    const { prefix, host = '', suffix } = destination.exec(value)?.groups ?? {};
    const isBare = prefix === '' && suffix !== ':';
    if (network.test(value) || (isBare && takesText.test(name))) continue;
    const isHost = prefix !== '' || takesHosts.test(name) || (copiesFiles.test(name) && !isBare);
    const plain = host.replace(/^\[|\]$/g, '').toLowerCase();
    if (isLabAddress(labFolder, plain) || (isHost && isNodeHost(plain))) return plain;
  }
  return undefined;
}

/** The URL on a node that a program would take from these kubeconfig files. */
export function findServerInKubeconfig(process: Process, kubeconfig: string | undefined): string | undefined {
  return findNodeServer(process, kubeconfig, flagValue(process.args, ['--context', '--kube-context']));
}

/** The remote command and the forwarded ports are left out: the other host dials those. */
function sshDestinations(args: readonly string[]): readonly string[] {
  const { host, flags } = parseSshCommand(args);
  return [host, ...flags.filter(({ letter }) => 'Jo'.includes(letter)).map(({ value = '' }) => value)];
}

function flagValue(args: readonly string[], names: readonly string[]): string | undefined {
  const words = args.flatMap((arg) => /^(--[\w-]+)=(.*)$/s.exec(arg)?.slice(1) ?? arg);
  return words.findLast((_, index) => names.includes(words[index - 1] ?? ''));
}
