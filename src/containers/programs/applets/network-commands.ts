import { printText } from '../input.ts';
import type { ByteDuplex } from '../../../base/index.ts';
import { NetworkError } from '../../../network/index.ts';
import type { Process, Program } from '../../process/process.ts';
import { parseOptions } from '../parse-options.ts';

/** Waits for a result, or returns 'late' after delayMs of lab time. */
export async function withTimeout<T>(
  process: Process,
  work: Promise<T>,
  delayMs: number | undefined,
): Promise<T | 'late'> {
  if (delayMs === undefined) return process.block(work);
  let stop: () => void = () => undefined;
  const late = new Promise<'late'>((resolve) => {
    const timer = process.system.clock.schedule(delayMs, () => resolve('late'));
    stop = () => timer.dispose();
  });
  try {
    return await process.block(Promise.race([work, late]), () => stop());
  } finally {
    stop();
    work.catch(() => undefined); // the result came too late and is not needed
  }
}

/** The text of strerror for a network error. */
export function errorText(error: NetworkError): string {
  switch (error.code) {
    case 'ECONNREFUSED':
      return 'Connection refused';
    case 'EHOSTUNREACH':
      return 'No route to host';
    case 'ETIMEDOUT':
      return 'Operation timed out';
    case 'ECONNRESET':
      return 'Connection reset by peer';
    case 'EACCES':
      return 'Permission denied';
    case 'EADDRINUSE':
      return 'Address already in use';
    default:
      return 'Name does not resolve';
  }
}

export const nc: Program = async (process) => {
  const options = parseOptions(process.args.slice(1), 'zvlp:w:nke:uN46i:');
  const timeoutMs = options.value('w') === undefined ? undefined : Number(options.value('w')) * 1000;
  if (options.has('u')) return process.complain('nc: this lab has no UDP');
  if (options.has('l')) {
    const port = Number(options.value('p') ?? options.operands.at(-1));
    const accepted: ByteDuplex[] = [];
    let wake: () => void = () => undefined;
    let listener: { dispose(): void };
    try {
      listener = process.system.network.listen(port, (connection) => {
        accepted.push(connection);
        wake();
      });
    } catch (error) {
      if (!(error instanceof NetworkError)) throw error;
      return process.complain(`nc: bind: ${errorText(error)}`);
    }
    process.onExit(() => listener.dispose());
    if (options.has('v')) await process.write(2, `listening on [::]:${port} ...\n`);
    do {
      if (accepted.length === 0)
        await process.block(
          new Promise<void>((resolve) => {
            wake = resolve;
          }),
        );
      await relay(process, accepted.shift() as ByteDuplex, !options.has('k'));
    } while (options.has('k'));
    listener.dispose();
    return 0;
  }
  const [host = '', ports = ''] = options.operands;
  const range = /^(\d+)(?:-(\d+))?$/.exec(ports);
  if (range === null) return process.complain('nc: bad port');
  let status = 1;
  for (let port = Number(range[1]); port <= Number(range[2] ?? range[1]); port++) {
    try {
      const connection = await withTimeout(process, process.system.network.connect(host, port), timeoutMs);
      if (connection === 'late') throw new NetworkError('ETIMEDOUT', 'timed out');
      status = 0;
      if (options.has('v')) await process.write(2, `${host} (${host}:${port}) open\n`);
      if (options.has('z')) {
        connection.reader.cancel();
        connection.writer.end();
      } else await relay(process, connection, true);
    } catch (error) {
      if (!(error instanceof NetworkError)) throw error;
      if (error.code === 'ENOTFOUND') return process.complain(`nc: bad address '${host}'`);
      if (options.has('v') || !options.has('z'))
        await process.complain(`nc: ${host} (${host}:${port}): ${errorText(error)}`);
    }
  }
  return status;
};

/** Copies standard input to the connection, and the connection to standard output, until the other end closes. */
async function relay(process: Process, connection: ByteDuplex, readsInput: boolean): Promise<void> {
  process.onExit(() => {
    connection.reader.cancel();
    connection.writer.end();
  });
  if (readsInput) {
    void (async () => {
      try {
        for (let chunk = await process.read(0); chunk !== undefined; chunk = await process.read(0))
          await connection.writer.write(chunk);
        connection.writer.end();
      } catch {
        connection.writer.end();
      }
    })();
  }
  try {
    for (
      let chunk = await process.block(connection.reader.read());
      chunk !== undefined;
      chunk = await process.block(connection.reader.read())
    )
      await process.write(1, chunk);
  } catch (error) {
    if (!(error instanceof NetworkError)) throw error;
  }
  connection.writer.end();
}

export const ping: Program = async (process) => {
  const options = parseOptions(process.args.slice(1), 'c:i:W:w:s:q46n');
  const host = options.operands[0] ?? '';
  let address: string | undefined;
  try {
    address = /^[\d.]+$/.test(host) ? host : (await process.block(process.system.network.lookup(host)))[0];
  } catch (error) {
    if (!(error instanceof NetworkError)) throw error;
  }
  if (address === undefined) return process.complain(`ping: bad address '${host}'`);
  const count = Number(options.value('c') ?? Number.POSITIVE_INFINITY);
  const intervalMs = Number(options.value('i') ?? '1') * 1000;
  const timeoutMs = Number(options.value('W') ?? '10') * 1000;
  await printText(process, `PING ${host} (${address}): 56 data bytes\n`);
  let received = 0;
  let sent = 0;
  const summary = () =>
    printText(
      process,
      `\n--- ${host} ping statistics ---\n${sent} packets transmitted, ${received} packets received, ${sent === 0 ? 0 : Math.round(((sent - received) / sent) * 100)}% packet loss\n`,
    );
  process.handle('INT', () => {
    summary().then(
      () => process.finish(received > 0 ? 0 : 1),
      () => undefined,
    );
  });
  for (let sequence = 0; sequence < count; sequence++) {
    const startMs = process.system.nowMs();
    sent++;
    const answer = process.system.network.ping(address);
    const isLast = sequence + 1 >= count;
    if (answer !== undefined && answer.delayMs <= timeoutMs) {
      if (answer.delayMs > 0) await process.sleep(answer.delayMs);
      received++;
      const time = (process.system.nowMs() - startMs).toFixed(3);
      if (!options.has('q'))
        await printText(
          process,
          `64 bytes from ${address}: seq=${sequence} ttl=${64 - answer.routerCount} time=${time} ms\n`,
        );
    } else if (isLast) await process.sleep(received > 0 ? intervalMs : timeoutMs);
    if (!isLast) await process.sleep(Math.max(0, intervalMs - (process.system.nowMs() - startMs)));
  }
  await summary();
  return received > 0 ? 0 : 1;
};

export const ip: Program = async (process) => {
  const topic = process.args.slice(1).find((arg) => !arg.startsWith('-')) ?? '';
  const { network } = process.system;
  if ('address'.startsWith(topic) && topic !== '') {
    await printText(
      process,
      `1: lo: <LOOPBACK,UP,LOWER_UP> mtu 65536 qdisc noqueue qlen 1000\n    link/loopback 00:00:00:00:00:00 brd 00:00:00:00:00:00\n    inet 127.0.0.1/8 scope host lo\n       valid_lft forever preferred_lft forever\n2: eth0@if2: <BROADCAST,MULTICAST,UP,LOWER_UP,M-DOWN> mtu 1500 qdisc noqueue\n    link/ether ${hardwareAddress(network.ip)} brd ff:ff:ff:ff:ff:ff\n    inet ${network.ip}/24 brd ${network.ip.replace(/\.\d+$/, '.255')} scope global eth0\n       valid_lft forever preferred_lft forever\n`,
    );
    return 0;
  }
  if ('route'.startsWith(topic) && topic !== '') {
    const gateway = network.ip.replace(/\.\d+$/, '.1');
    await printText(
      process,
      `default via ${gateway} dev eth0 \n${network.ip.replace(/\.\d+$/, '.0')}/24 dev eth0 scope link  src ${network.ip} \n`,
    );
    return 0;
  }
  return process.complain(`ip: this lab's ip knows addr and route only`);
};

export const ifconfig: Program = async (process) => {
  const { network } = process.system;
  await printText(
    process,
    `eth0      Link encap:Ethernet  HWaddr ${hardwareAddress(network.ip).toUpperCase()}  \n          inet addr:${network.ip}  Bcast:${network.ip.replace(/\.\d+$/, '.255')}  Mask:255.255.255.0\n          UP BROADCAST RUNNING MULTICAST  MTU:1500  Metric:1\n\nlo        Link encap:Local Loopback  \n          inet addr:127.0.0.1  Mask:255.0.0.0\n          UP LOOPBACK RUNNING  MTU:65536  Metric:1\n\n`,
  );
  return 0;
};

/** Makes the MAC address from the IP address, as Docker does. */
function hardwareAddress(address: string): string {
  return ['02', '42', ...address.split('.').map((part) => Number(part).toString(16).padStart(2, '0'))].join(':');
}
