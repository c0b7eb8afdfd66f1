import { isNodeHost, parseSshCommand } from '../../../formats/index.ts';
import { baseName, type Process } from '../../../linux/kernel/index.ts';
import { isLabAddress } from '../address-pools.ts';
import { findNodeServer } from '../foreign-context.ts';
import { type ClientKind, clientKindOf } from './network-clients.ts';

/** For these, an address without a scheme, a user or a colon is only text. */
const takesText = /^(?:git|gh|rg|ag|ack|yq|code|ip|route|ipcalc)$/;

/** What may precede a value: `--server=`, `-oHostName=`, `HostName `, or the `-h` of `-h10.96.0.7`. */
const optionName = /^(?:[\w.-]+=)+|^(?:-o)?(?:HostName|ProxyJump) +|^-[a-z](?=\d)/i;
/** As in `https://HOST/path`, `root@HOST:file`, dig's `@HOST` and socat's `tcp:HOST:80`. */
const destination =
  /^(?<prefix>(?:[\w+:]+:\/\/|(?:tcp|udp)4?:)?(?:[^\s/@]*@)?)(?<host>[\w.-]+|\[[\w:.]+\])(?<suffix>$|[:/?](?! ))/i;
const network = /^[\d.]+\/\d+$/;
/** A variable such as ansible's `dns=10.96.0.10`, but not psql's `host=10.96.0.7` or ssh's `ProxyJump=node-1`. */
const setting = /^(?:--extra-vars=|-e)?(?!-|[\w.]*(?:host|server|proxy))[\w.]+=/i;

/** A place that exists only in the lab, on the command line of a program of the computer. */
export interface LabDestination {
  readonly host: string;
  readonly source: 'argument' | 'kubeconfig';
  /** True if the program would dial it on the real network. Otherwise it may be only text. */
  readonly isDialled: boolean;
}

/** Finds a host of the lab on a command line. One that the program would dial comes first. */
export function findLabDestination(labFolder: string, process: Process): LabDestination | undefined {
  const [command = '', ...args] = process.args;
  const name = baseName(command).replace(/\.exe$/i, '');
  const kind = clientKindOf(name, args);
  const server = findServerInKubeconfig(process, flagValue(args, ['--kubeconfig']));
  if (server !== undefined) return { host: server, source: 'kubeconfig', isDialled: kind !== undefined };
  // This path shows that a real host is meant.
  if (command.startsWith('/computer/')) return undefined;

  const words = (name === 'ssh' ? sshDestinations(args) : args).flatMap((arg) => arg.split(','));
  const apiServer = flagValue(args, ['--server', '-s', '--kube-apiserver']);
  const isDialled = (word: string): boolean =>
    kind === 'kubernetes' ? word.replace(optionName, '') === apiServer : kind !== undefined && !setting.test(word);
  const found = words.flatMap((word): LabDestination | readonly [] => {
    const host = labHostIn(word, labFolder, name, kind);
    return host === undefined ? [] : { host, source: 'argument', isDialled: isDialled(word) };
  });
  return found.find((one) => one.isDialled) ?? found[0];
}

function labHostIn(word: string, labFolder: string, program: string, kind: ClientKind | undefined): string | undefined {
  const value = word.replace(optionName, '');
  const { prefix, host = '', suffix } = destination.exec(value)?.groups ?? {};
  const isBare = prefix === '' && suffix !== ':';
  if (network.test(value) || (isBare && takesText.test(program))) return undefined;
  const isHost = prefix !== '' || kind === 'host' || (kind === 'copy' && !isBare);
  const plain = host.replace(/^\[|\]$/g, '').toLowerCase();
  return isLabAddress(labFolder, plain) || (isHost && isNodeHost(plain)) ? plain : undefined;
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
