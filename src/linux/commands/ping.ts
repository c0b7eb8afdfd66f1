import { NetworkError } from '../kernel/net/errors.ts';
import type { Process } from '../kernel/process/process.ts';
import { may } from '../kernel/process/user.ts';
import { hasBusybox } from '../lib/error-messages.ts';
import { printText } from '../lib/output.ts';
import { defineCommand, flag } from '../lib/command/index.ts';
import { parseCount } from '../lib/units.ts';

export const ping = defineCommand({
  summary: 'Check that a host answers, and how fast',
  usage: 'HOST',
  helpFlags: '-h',
  flags: {
    packets: flag.text('-c N', 'Stop after N packets'),
    interval: flag.text('-i SECONDS', 'The time between packets (default: 1)'),
    timeout: flag.text('-W SECONDS', 'How long to wait for an answer (default: 10)'),
    deadline: flag.text('-w SECONDS', 'Stop after this time'),
    size: flag.text('-s BYTES', 'The data in each packet (default: 56)'),
    isQuiet: flag.boolean('-q', 'Print no line for each answer'),
    ipv4: flag.noEffect('-4', 'the network has only IPv4'),
    numeric: flag.noEffect('-n', 'addresses are always numbers'),
  },
  async run(process, { packets, interval, timeout, deadline, size, isQuiet }, operands) {
    if (!mayPing(process))
      return hasBusybox(process)
        ? process.complain('ping: permission denied (are you root?)')
        : process.complain('ping: socket: Operation not permitted', 2);
    const dataBytes = parseCount(size ?? '56', 0);
    const deadlineMs = process.system.nowMs() + (parseCount(deadline ?? '0', 0) * 1000 || Infinity);
    const leftMs = () => deadlineMs - process.system.nowMs();
    const wait = (ms: number) => process.sleep(Math.max(0, Math.min(ms, leftMs())));
    const host = operands[0] ?? '';
    let address: string | undefined;
    try {
      address = /^[\d.]+$/.test(host) ? host : (await process.block(process.system.network.lookup(host)))[0];
    } catch (error) {
      if (!(error instanceof NetworkError)) throw error;
    }
    if (address === undefined) return process.complain(`ping: bad address '${host}'`);
    const count = Number(packets ?? Number.POSITIVE_INFINITY);
    const intervalMs = Number(interval ?? '1') * 1000;
    const timeoutMs = Number(timeout ?? '10') * 1000;
    await printText(process, `PING ${host} (${address}): ${dataBytes} data bytes\n`);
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
    for (let sequence = 0; sequence < count && leftMs() > 0; sequence++) {
      const startMs = process.system.nowMs();
      sent++;
      const answer = process.system.network.ping(address);
      const isLast = sequence + 1 >= count;
      if (answer !== undefined && answer.delayMs <= Math.min(timeoutMs, leftMs())) {
        if (answer.delayMs > 0) await process.sleep(answer.delayMs);
        received++;
        const time = (process.system.nowMs() - startMs).toFixed(3);
        if (!isQuiet)
          await printText(
            process,
            `${dataBytes + 8} bytes from ${address}: seq=${sequence} ttl=${64 - answer.routerCount} time=${time} ms\n`,
          );
      } else if (isLast) await wait(received > 0 ? intervalMs : timeoutMs);
      if (!isLast) await wait(intervalMs - (process.system.nowMs() - startMs));
    }
    await summary();
    return received > 0 ? 0 : 1;
  },
});

/** BusyBox needs NET_RAW to open its socket. Alpine's ping and others also use ping_group_range. */
function mayPing(process: Process): boolean {
  const { kernel, user, imageRoot } = process.system.spec;
  const sbin = imageRoot.entries.get('sbin');
  const needsRaw = hasBusybox(process) && !(sbin?.kind === 'folder' && sbin.entries.get('apk') !== undefined);
  return may(user, 'NET_RAW') || (!needsRaw && kernel.letsPing(user));
}
