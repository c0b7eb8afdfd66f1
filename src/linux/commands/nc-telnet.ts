import { type ByteDuplex, createDeferred, decodeText, encodeText } from '../../base/index.ts';
import { NetworkError } from '../kernel/net/errors.ts';
import type { Process } from '../kernel/process/process.ts';
import { StreamInput, StreamOutput } from '../kernel/process/open-file.ts';
import type { Executable } from '../kernel/process/system.ts';
import { findCommand, refuseCommand } from '../lib/other-commands.ts';
import { hangUp } from '../lib/connections.ts';
import { datagramStream } from '../lib/datagram-stream.ts';
import { errorText, warnOfFlag } from '../lib/error-messages.ts';
import { printText } from '../lib/output.ts';
import { defineCommand, flag, unsupported } from '../lib/command/index.ts';
import { withTimeout } from '../lib/with-timeout.ts';

/** What nc's modes need of its command line. */
interface Settings {
  readonly operands: readonly string[];
  readonly localPort: string | undefined;
  readonly listens: boolean;
  readonly keepsListening: boolean;
  readonly onlyScans: boolean;
  readonly isVerbose: boolean;
  readonly speaksTelnet: boolean;
}

export const nc = defineCommand({
  summary: 'Connect standard input and output to a TCP or UDP port',
  usage: '[HOST] PORT',
  helpFlags: '-h',
  rewrite: (args) => args.slice(0, endOfOwnArgs(args)),
  flags: {
    listens: flag.boolean('-l', 'Wait for a client'),
    keepsListening: flag.boolean('-k', 'With -l: serve one client after another'),
    localPort: flag.text('-p PORT', 'The local port'),
    isUdp: flag.boolean('-u', 'Use UDP'),
    onlyScans: flag.boolean('-z', 'Only check that the port is open. TCP takes a range: 80-90'),
    seconds: flag.text('-w SECONDS', 'How long to wait for the connection, or for a UDP answer'),
    isVerbose: flag.boolean('-v', 'Say whether it worked'),
    program: flag.texts('-e PROGRAM', 'Give the connection to a program. Its arguments follow'),
    speaksTelnet: flag.boolean('-t', 'Decline the options that a telnet server proposes'),
    numeric: flag.noEffect('-n', 'the names of addresses are never looked up'),
    shutdown: flag.noEffect('-N', 'the end of the input always ends sending'),
    ipv4: flag.noEffect('-4', 'the network has only IPv4'),
    lacking: flag.notSimulated('-i SECONDS'),
  },
  async run(
    process,
    { listens, keepsListening, localPort, isUdp, onlyScans, seconds, isVerbose, program, speaksTelnet },
    operands,
  ) {
    if (program.length > 0 && isUdp) throw unsupported('-e with -u');
    if (speaksTelnet && (program.length > 0 || isUdp)) throw unsupported('-t with -e or -u');
    const { network } = process.system;
    const sourcePort = localPort !== undefined && !listens ? Number(localPort) : undefined;
    if (sourcePort !== undefined) {
      if (!(Number.isInteger(sourcePort) && sourcePort > 0 && sourcePort < 65_536))
        return process.complain(`nc: bad local port '${localPort}'`);
      // The computer's network shows no interfaces, and chooses its ports itself.
      if (network.interfaces().links.length === 0) warnOfFlag(process, '-p without -l');
      else {
        const error = bindError(process, sourcePort, isUdp);
        if (error !== undefined) return process.complain(`nc: bind: ${errorText(error)}`);
      }
    }
    const command = [...program, ...process.args.slice(endOfOwnArgs(process.args))];
    const handler = command.length === 0 ? undefined : findCommand(process, command);
    if (handler !== undefined && 'error' in handler)
      return refuseCommand(process, "can't execute", command, handler.error);
    const timeoutMs = seconds === undefined ? undefined : Number(seconds) * 1000;
    const settings = { operands, localPort, listens, keepsListening, onlyScans, isVerbose, speaksTelnet };
    if (isUdp) return ncUdp(process, settings, timeoutMs, sourcePort);
    if (listens) return ncListen(process, settings, handler);
    const [host = '', ports = ''] = operands;
    const range = /^(\d+)(?:-(\d+))?$/.exec(ports);
    if (range === null) return process.complain('nc: bad port');
    let status = 1;
    for (let port = Number(range[1]); port <= Number(range[2] ?? range[1]); port++) {
      try {
        const connecting = network.connect(host, port, undefined, undefined, sourcePort);
        const connection = await withTimeout(process, connecting, timeoutMs);
        if (connection === 'late') throw new NetworkError('ETIMEDOUT', 'timed out');
        status = 0;
        if (isVerbose) await process.write(2, `${host} (${host}:${port}) open\n`);
        if (onlyScans) hangUp(connection);
        else if (handler !== undefined) return await runOn(process, connection, handler);
        else await relay(process, speaksTelnet ? refusingTelnetOptions(connection) : connection, true);
      } catch (error) {
        if (!(error instanceof NetworkError)) throw error;
        if (error.code === 'ENOTFOUND') return process.complain(`nc: bad address '${host}'`);
        if (isVerbose || !onlyScans) await process.complain(`nc: ${host} (${host}:${port}): ${errorText(error)}`);
      }
    }
    return status;
  },
});

/** All words after -e PROGRAM are that program's. */
function endOfOwnArgs(args: readonly string[]): number {
  const at = args.findIndex((arg) => /^-[zvlnktuN4]*e$/.test(arg));
  return at < 0 ? args.length : at + 2;
}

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
async function ncListen(process: Process, settings: Settings, handler: Executable | undefined): Promise<number> {
  const port = Number(settings.localPort ?? settings.operands.at(-1));
  const accepted: ByteDuplex[] = [];
  let arrival = createDeferred<void>();
  try {
    const listener = process.system.listen(
      port,
      (connection) => {
        accepted.push(connection);
        arrival.resolve();
      },
      { address: settings.operands.at(-2) },
    );
    process.onExit(() => listener.dispose());
  } catch (error) {
    if (!(error instanceof NetworkError)) throw error;
    return process.complain(`nc: bind: ${errorText(error)}`);
  }
  if (settings.isVerbose) await process.write(2, `listening on [::]:${port} ...\n`);
  do {
    arrival = createDeferred();
    if (accepted.length === 0) await process.block(arrival.promise);
    const connection = accepted.shift() as ByteDuplex;
    if (handler !== undefined) await runOn(process, connection, handler);
    else
      await relay(
        process,
        settings.speaksTelnet ? refusingTelnetOptions(connection) : connection,
        !settings.keepsListening,
      );
  } while (settings.keepsListening);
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
  settings: Settings,
  timeoutMs: number | undefined,
  sourcePort = 0,
): Promise<number> {
  const [host = '', portText] = settings.listens
    ? ['', settings.localPort ?? settings.operands.at(-1)]
    : settings.operands;
  const port = Number(portText);
  if (!(port > 0 && port < 65_536)) return process.complain('nc: bad port');
  try {
    if (settings.listens)
      return (await relay(process, datagramStream(process, port), true, timeoutMs)) === undefined ? 0 : 1;
    const [ip = ''] = await process.block(process.system.network.lookup(host));
    const stream = datagramStream(process, sourcePort, { ip, port });
    if (settings.onlyScans) await stream.writer.write(Uint8Array.of(0));
    const failure = await relay(
      process,
      stream,
      !settings.onlyScans,
      timeoutMs ?? (settings.onlyScans ? 1000 : undefined),
    );
    if (failure !== undefined) throw failure;
    if (settings.isVerbose) await process.write(2, `${host} (${ip}:${port}) open\n`);
    return 0;
  } catch (error) {
    if (!(error instanceof NetworkError)) throw error;
    if (error.code === 'ENOTFOUND') return process.complain(`nc: bad address '${host}'`);
    return process.complain(`nc: ${settings.listens ? 'bind' : `${host} (${host}:${port})`}: ${errorText(error)}`);
  }
}

/** busybox's telnet, without options of the protocol. Enter sends CR LF. */
export const telnet = defineCommand({
  summary: 'Talk to a TCP port, line by line',
  usage: 'HOST [PORT]',
  flags: {
    login: flag.noEffect('-a, -l USER', 'no server of the lab asks for a login name'),
  },
  async run(process, _, operands) {
    const [host, port = '23'] = operands;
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
  },
});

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
