import { messageOf } from '../../../base/index.ts';
import type { Login } from '../../../linux/commands/scp/index.ts';
import type { Process, Program } from '../../../linux/kernel/index.ts';
import { isLoopback } from '../../../linux/kernel/net/index.ts';
import { unsupported, UsageError } from '../../../linux/lib/index.ts';
import type { ExecStreams } from '../cri.ts';
import type { NodeAccess } from './node-access.ts';

const loginOption =
  /^(?:StrictHostKeyChecking|UserKnownHostsFile|Identit(?:yFile|iesOnly)|User|BatchMode|LogLevel|ConnectTimeout|PasswordAuthentication|ServerAlive\w+)[= ]/i;

/** Runs a command line or a program on another node, until it or `process` ends. Throws UsageError with ssh's complaint. */
export async function runRemote(
  node: NodeAccess,
  process: Process,
  { target, port, options }: Login,
  command: string | Program,
  io: ExecStreams,
): Promise<number> {
  const { network, spec } = process.system;
  const option = options.find((each) => !loginOption.test(each));
  if (option !== undefined) throw unsupported(`-o ${option}`);
  const host = target.slice(target.lastIndexOf('@') + 1);
  const [address] = await process.block(network.lookup(host).catch(() => []));
  if (address === undefined) throw new UsageError(`Could not resolve hostname ${host}: Name or service not known`);

  const ip = isLoopback(address) ? network.ip : address;
  const unreachable = (reason: string) => new UsageError(`connect to host ${host} port ${port}: ${reason}`);
  if (network.ping(ip) === undefined) throw unreachable('No route to host');
  const run = port === '22' ? node.shellAt(ip) : undefined;
  if (run === undefined) throw unreachable('Connection refused');
  if (spec.user.uid !== 0) throw new UsageError(`${target}: Permission denied (publickey).`);

  const ended = new AbortController();
  const session = run(command, io, ended.signal).catch((error: unknown) => {
    throw new UsageError(messageOf(error));
  });
  return process.block(session, () => ended.abort());
}
