import { type ByteDuplex, createDeferred, decodeText, encodeText } from '../../base/index.ts';
import { NetworkError } from '../kernel/net/errors.ts';
import type { Process, Program } from '../kernel/process/process.ts';
import { StreamInput, StreamOutput } from '../kernel/process/open-file.ts';
import type { Executable } from '../kernel/process/system.ts';
import { findCommand, refuseCommand } from '../lib/other-commands.ts';
import { hangUp } from '../lib/connections.ts';
import { datagramStream } from '../lib/datagram-stream.ts';
import { errorText, unapplied, warnOfFlag } from '../lib/error-messages.ts';
import { printText } from '../lib/output.ts';
import { unsupported } from '../lib/command/index.ts';
import { type Options, optionsOf, parseOptions } from '../lib/parse-options.ts';
import { withTimeout } from '../lib/with-timeout.ts';

export const nc: Program = async (process) => {
  // All words after -e PROGRAM are that program's.
  const end = process.args.findIndex((arg) => /^-[zvlnktuN4]*e$/.test(arg));
  const options = parseOptions(
    process.args.slice(1, end < 0 ? undefined : end + 2),
    'zvlp:w:nke:tuN4',
    {},
    {
      n: 'the names of addresses are never looked up',
      N: 'the end of the input always ends sending',
      4: 'the network has only IPv4',
    },
    unapplied(process, '6 i:'),
  );
  if (options.has('e') && options.has('u')) throw unsupported('-e with -u');
  if (options.has('t') && options.has('e', 'u')) throw unsupported('-t with -e or -u');
  const { network } = process.system;
  const sourcePort = options.has('p') && !options.has('l') ? Number(options.value('p')) : undefined;
  if (sourcePort !== undefined) {
    if (!(Number.isInteger(sourcePort) && sourcePort > 0 && sourcePort < 65_536))
      return process.complain(`nc: bad local port '${options.value('p')}'`);
    // The computer's network shows no interfaces, and chooses its ports itself.
    if (network.interfaces().links.length === 0) warnOfFlag(process, '-p without -l');
    else {
      const error = bindError(process, sourcePort, options.has('u'));
      if (error !== undefined) return process.complain(`nc: bind: ${errorText(error)}`);
    }
  }
  const command = [...options.values('e'), ...(end < 0 ? [] : process.args.slice(end + 2))];
  const handler = command.length === 0 ? undefined : findCommand(process, command);
  if (handler !== undefined && 'error' in handler)
    return refuseCommand(process, "can't execute", command, handler.error);
  const timeoutMs = options.value('w') === undefined ? undefined : Number(options.value('w')) * 1000;
  if (options.has('u')) return ncUdp(process, options, timeoutMs, sourcePort);
  if (options.has('l')) return ncListen(process, options, handler);
  const [host = '', ports = ''] = options.operands;
  const range = /^(\d+)(?:-(\d+))?$/.exec(ports);
  if (range === null) return process.complain('nc: bad port');
  let status = 1;
  for (let port = Number(range[1]); port <= Number(range[2] ?? range[1]); port++) {
    try {
      const connecting = network.connect(host, port, undefined, undefined, sourcePort);
      const connection = await withTimeout(process, connecting, timeoutMs);
      if (connection === 'late') throw new NetworkError('ETIMEDOUT', 'timed out');
      status = 0;
      if (options.has('v')) await process.write(2, `${host} (${host}:${port}) open\n`);
      if (options.has('z')) hangUp(connection);
      else if (handler !== undefined) return await runOn(process, connection, handler);
      else await relay(process, options.has('t') ? refusingTelnetOptions(connection) : connection, true);
    } catch (error) {
      if (!(error instanceof NetworkError)) throw error;
      if (error.code === 'ENOTFOUND') return process.complain(`nc: bad address '${host}'`);
      if (options.has('v') || !options.has('z'))
        await process.complain(`nc: ${host} (${host}:${port}): ${errorText(error)}`);
    }
  }
  return status;
};

/** Why the process can't have a local port, if it is taken or privileged. */
function bindError({ system: { network } }: Process, port: number, isUdp: boolean): NetworkError | undefined {
  try {
    (isUdp ? network.bindUdp(port, { onDatagram: () => undefined }) : network.listen(port, hangUp)).dispose();
    return undefined;
  } catch (error) {
    if (!(error instanceof NetworkError)) throw error;
    return error;
  }
}

/** Serves one client, or with -k one after the other. */
async function ncListen(process: Process, options: Options, handler: Executable | undefined): Promise<number> {
  const port = Number(options.value('p') ?? options.operands.at(-1));
  const accepted: ByteDuplex[] = [];
  let arrival = createDeferred<void>();
  try {
    const listener = process.system.network.listen(
      port,
      (connection) => {
        accepted.push(connection);
        arrival.resolve();
      },
      { address: options.operands.at(-2) },
    );
    process.onExit(() => listener.dispose());
  } catch (error) {
    if (!(error instanceof NetworkError)) throw error;
    return process.complain(`nc: bind: ${errorText(error)}`);
  }
  if (options.has('v')) await process.write(2, `listening on [::]:${port} ...\n`);
  do {
    arrival = createDeferred();
    if (accepted.length === 0) await process.block(arrival.promise);
    const connection = accepted.shift() as ByteDuplex;
    if (handler !== undefined) await runOn(process, connection, handler);
    else await relay(process, options.has('t') ? refusingTelnetOptions(connection) : connection, !options.has('k'));
  } while (options.has('k'));
  return 0;
}

/** The command bytes of RFC 854. */
const telnetCodes = { will: 251, wont: 252, do: 253, dont: 254, escape: 255 };

/** OpenBSD's -t: declines each telnet option that the other end offers or asks for. */
function refusingTelnetOptions({ reader, writer }: ByteDuplex): ByteDuplex {
  const read = async () => {
    const chunk = await reader.read();
    const replies: number[] = [];
    for (let index = 0; chunk !== undefined && index + 2 < chunk.length; index++) {
      if (chunk[index] !== telnetCodes.escape) continue;
      const command = chunk[++index];
      if (command === telnetCodes.will || command === telnetCodes.do)
        replies.push(
          telnetCodes.escape,
          command === telnetCodes.do ? telnetCodes.wont : telnetCodes.dont,
          chunk[++index] ?? 0,
        );
    }
    // This fails if the input has ended. The rest can still be read.
    if (replies.length > 0) await writer.write(Uint8Array.from(replies)).catch(() => undefined);
    return chunk;
  };
  return { reader: { read, cancel: () => reader.cancel() }, writer };
}

/** Runs the program of -e, with a connection as its standard input and output. */
function runOn(parent: Process, { reader, writer }: ByteDuplex, { program, args }: Executable): Promise<number> {
  const { environment, workingFolder, group } = parent;
  const files = [new StreamInput(reader), new StreamOutput(writer), parent.file(2)?.retain()];
  return parent.block(parent.system.spawn(program, { args, environment, workingFolder, files, parent, group }).exited);
}

/** UDP has no end, so nc runs until nothing has arrived for the time of -w. With -z, silence counts as open. */
async function ncUdp(
  process: Process,
  options: Options,
  timeoutMs: number | undefined,
  sourcePort = 0,
): Promise<number> {
  const [host = '', portText] = options.has('l')
    ? ['', options.value('p') ?? options.operands.at(-1)]
    : options.operands;
  const port = Number(portText);
  if (!(port > 0 && port < 65_536)) return process.complain('nc: bad port');
  try {
    if (options.has('l'))
      return (await relay(process, datagramStream(process, port), true, timeoutMs)) === undefined ? 0 : 1;
    const [ip = ''] = await process.block(process.system.network.lookup(host));
    const stream = datagramStream(process, sourcePort, { ip, port });
    if (options.has('z')) await stream.writer.write(Uint8Array.of(0));
    const failure = await relay(process, stream, !options.has('z'), timeoutMs ?? (options.has('z') ? 1000 : undefined));
    if (failure !== undefined) throw failure;
    if (options.has('v')) await process.write(2, `${host} (${ip}:${port}) open\n`);
    return 0;
  } catch (error) {
    if (!(error instanceof NetworkError)) throw error;
    if (error.code === 'ENOTFOUND') return process.complain(`nc: bad address '${host}'`);
    return process.complain(`nc: ${options.has('l') ? 'bind' : `${host} (${host}:${port})`}: ${errorText(error)}`);
  }
}

/** busybox's telnet, without options of the protocol. Enter sends CR LF. */
export const telnet: Program = async (process) => {
  const [host, port = '23'] = optionsOf(
    process,
    'al:',
    {},
    { 'a l': 'no server of the lab asks for a login name' },
  ).operands;
  if (host === undefined) return process.complain('Usage: telnet [-a] [-l USER] HOST [PORT]');
  let ip = host;
  try {
    [ip = host] = await process.block(process.system.network.lookup(host));
    const { reader, writer } = await process.block(process.system.network.connect(ip, Number(port)));
    await printText(process, `Connected to ${host}\n`);
    const write = (chunk: Uint8Array) => writer.write(encodeText(decodeText(chunk).replace(/\r?\n/g, '\r\n')));
    await relay(process, { reader, writer: { ...writer, write } }, true);
    return await process.complain('Connection closed by foreign host');
  } catch (error) {
    if (!(error instanceof NetworkError)) throw error;
    if (error.code === 'ENOTFOUND') return process.complain(`telnet: bad address '${host}'`);
    return process.complain(`telnet: can't connect to remote host (${ip}): ${errorText(error)}`);
  }
};

/**
 * Copies standard input to the connection, and the connection to standard output, until the other end closes or is
 * silent for idleMs. Returns the error that has broken the connection.
 */
async function relay(
  process: Process,
  connection: ByteDuplex,
  readsInput: boolean,
  idleMs?: number,
): Promise<NetworkError | undefined> {
  process.onExit(() => hangUp(connection));
  if (readsInput) {
    void (async () => {
      try {
        for (let chunk = await process.read(0); chunk !== undefined; chunk = await process.read(0))
          await connection.writer.write(chunk);
      } catch {
        // the connection is broken, or the process has ended
      }
      connection.writer.end();
    })();
  }
  try {
    const read = () => withTimeout(process, connection.reader.read(), idleMs);
    for (let chunk = await read(); chunk !== undefined && chunk !== 'late'; chunk = await read())
      await process.write(1, chunk);
    return undefined;
  } catch (error) {
    if (!(error instanceof NetworkError)) throw error;
    return error;
  } finally {
    connection.writer.end();
  }
}
