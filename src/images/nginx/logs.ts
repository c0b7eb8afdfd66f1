import { encodeText } from '../../base/index.ts';
import { formatCalendar } from '../../linux/lib/index.ts';
import { FileError, openPath, type Process } from '../../linux/kernel/index.ts';
import { inherited } from './block.ts';
import { type Config, logPath, standardLogs } from './config.ts';
import type { Exchange } from './exchange.ts';
import { fill } from './variables.ts';

const escapes: Readonly<Record<string, (value: string) => string>> = {
  json: (value) => JSON.stringify(value).slice(1, -1),
  none: (value) => value,
};

/** Logs a request as its `access_log` directives say. A request that could not be read has no exchange. */
export function logAccess(
  process: Process,
  config: Config,
  exchange: Exchange | undefined,
  { status, bodyBytes, remoteIp }: { readonly status: number; readonly bodyBytes: number; readonly remoteIp: string },
): void {
  if (exchange !== undefined) {
    exchange.variables.set('status', String(status)).set('body_bytes_sent', String(bodyBytes));
    logExchange(exchange).catch(() => undefined); // the process has ended
    return;
  }
  const time = formatCalendar('%d/%b/%Y:%H:%M:%S +0000', process.system.nowMs());
  const line = `${remoteIp} - - [${time}] "" ${status} ${bodyBytes} "-" "-" "-"\n`;
  writeLog(process, config.accessLogs[0] ?? standardLogs.access, line, 1);
}

/** Writes a line to the error log. */
export function logError(
  process: Process,
  { errorLog }: Pick<Config, 'errorLog'>,
  level: string,
  message: string,
): void {
  const time = formatCalendar('%Y/%m/%d %H:%M:%S', process.system.nowMs());
  writeLog(process, errorLog, `${time} [${level}] ${process.pid}#${process.pid}: ${message}\n`, 2);
}

/** Logs why a request has failed. */
export function logRequestError(exchange: Exchange, message: string, upstream?: string, level = 'error'): void {
  const { process, config, number, request, server } = exchange;
  const where = `client: ${exchange.clientIp}, server: ${server.names[0]?.text ?? ''}, request: "${request.head.startLine}"`;
  const to = upstream === undefined ? '' : `, upstream: "${upstream}"`;
  logError(process, config, level, `*${number} ${message}, ${where}${to}, host: "${request.header('host') ?? ''}"`);
}

async function logExchange(exchange: Exchange): Promise<void> {
  const logs = inherited(exchange.block, 'access_log').map(({ args }) => args);
  if (logs.some(([path]) => path === 'off')) return;
  for (const [path = standardLogs.access, name = 'combined', ...options] of logs.length > 0 ? logs : [[]]) {
    const condition = options.find((option) => option.startsWith('if='));
    if (condition !== undefined && ['', '0'].includes(await fill(exchange, condition.slice(3)))) continue;
    const format = exchange.config.logFormats.get(name);
    const line = await fill(exchange, format?.text ?? '', escapes[format?.escape ?? ''] ?? escapeByDefault);
    writeLog(exchange.process, logPath(exchange.process, path), `${line}\n`, 1);
  }
}

function escapeByDefault(value: string): string {
  if (!/[^ -~]|["\\]/.test(value)) return value || '-';
  const hex = (byte: number) => `\\x${byte.toString(16).toUpperCase().padStart(2, '0')}`;
  return value.replace(/[^ -~]+|["\\]/g, (text) => [...encodeText(text)].map(hex).join(''));
}

/** What can't be written to its file goes to the descriptor. */
function writeLog(process: Process, path: string, line: string, descriptor: 1 | 2): void {
  const isLink = (path === standardLogs.access || path === standardLogs.error) && !process.system.hasMountNear(path);
  if (isLink || !path.startsWith('/') || path.includes('$')) {
    if (line !== '') process.post(descriptor, line);
    return;
  }
  try {
    const file = openPath(process, path, 'append');
    try {
      if (line !== '') file.write(encodeText(line))?.catch(() => undefined);
    } finally {
      file.release();
    }
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    process.post(descriptor, line);
  }
}
