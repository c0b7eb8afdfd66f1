import { encodeText } from '../../base/index.ts';
import { fileErrorOf, formatCalendar } from '../../linux/lib/index.ts';
import type { RedisState } from './redis-state.ts';

/** A notice, or a warning. */
export type LogLevel = '*' | '#';

/** A line of the server's log. */
export function logLine({ process, master }: RedisState, text: string, level: LogLevel): string {
  const nowMs = Math.floor(process.system.nowMs());
  const time = `${formatCalendar('%d %b %Y %T', nowMs)}.${`${nowMs % 1000}`.padStart(3, '0')}`;
  return `${process.pid}:${master === undefined ? 'M' : 'S'} ${time} ${level} ${text}\n`;
}

/** Logs as `loglevel` and `logfile` say. If the file can't be written, the line goes to standard output. */
export function writeLog(server: RedisState, text: string, level: LogLevel): void {
  const { process, settings } = server;
  const lowest = settings.get('loglevel');
  const file = settings.get('logfile');
  const isHidden = lowest === 'nothing' || (lowest === 'warning' && level === '*');
  if (isHidden || file === '/dev/null') return;

  const line = logLine(server, text, level);
  const append = (): void => {
    const path = process.path(file.startsWith('/') ? file : `${settings.get('dir')}/${file}`);
    const { node, volume } = process.system.files.open(path, { write: true, create: true });
    if (node.kind === 'file') volume.append(node, encodeText(line), process.system.nowMs());
    else process.post(1, line);
  };
  const isOutput = file === '' || /^\/(?:dev|proc)\//.test(file);
  if (isOutput || fileErrorOf(append) !== undefined) process.post(1, line);
}
