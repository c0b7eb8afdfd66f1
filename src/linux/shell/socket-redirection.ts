import { type ByteDuplex, StreamClosedError } from '../../base/index.ts';
import { NetworkError } from '../kernel/net/errors.ts';
import { type OpenFile, SocketEnd } from '../kernel/process/open-file.ts';
import type { Process } from '../kernel/process/process.ts';
import { hangUp } from '../lib/connections.ts';
import { datagramStream } from '../lib/datagram-stream.ts';
import { errorText } from '../lib/error-messages.ts';
import { ShellError } from './errors.ts';
import type { Shell } from './shell.ts';

const socketPath = /^\/dev\/(tcp|udp)\/([^/]*)\/(.*)$/;
const portMax = 65_535;

/** True for /dev/tcp/HOST/PORT and /dev/udp/HOST/PORT in bash. For other shells they are files that don't exist. */
export function isSocketPath({ flavor, process }: Shell, path: string): boolean {
  return (
    socketPath.test(path) && (flavor === 'bash' || process.system.host.originalImage?.hasBashAsSh(process) === true)
  );
}

/** Connects to the address of such a path. Throws ShellError. */
export async function openSocket(shell: Shell, path: string): Promise<OpenFile> {
  const [, protocol, host = '', port = ''] = socketPath.exec(path) ?? [];
  const fail = async (cause: string, reason = 'Invalid argument'): Promise<never> => {
    await shell.complain(cause);
    throw new ShellError(`${path}: ${reason}`, 1);
  };
  if (!/^\d+$/.test(port) || Number(port) > portMax) return fail(`${port}: Servname not supported for ai_socktype`);
  try {
    return socketFile(await (protocol === 'tcp' ? connectTcp : connectUdp)(shell.process, host, Number(port)));
  } catch (error) {
    if (!(error instanceof NetworkError)) throw error;
    if (error.code === 'ENOTFOUND') return fail(`${host}: Name or service not known`);
    return fail(`connect: ${errorText(error)}`, errorText(error));
  }
}

function connectTcp(process: Process, host: string, port: number): Promise<ByteDuplex> {
  const connecting = process.system.network.connect(host, port);
  // `timeout` may kill the shell before the server answers.
  return process.block(connecting, () => void connecting.then(hangUp, () => undefined));
}

async function connectUdp(process: Process, host: string, port: number): Promise<ByteDuplex> {
  const [ip = ''] = await process.block(process.system.network.lookup(host));
  return datagramStream(process, 0, { ip, port });
}

/** Commands know only the errors of files and pipes, so a broken connection acts as a closed pipe. */
function socketFile({ reader, writer }: ByteDuplex): OpenFile {
  return new SocketEnd(
    { read: () => reader.read().catch(() => undefined), cancel: () => reader.cancel() },
    {
      write: (chunk) => writer.write(chunk).catch(() => Promise.reject(new StreamClosedError())),
      end: () => writer.end(),
      abort: (error) => writer.abort(error),
    },
  );
}
