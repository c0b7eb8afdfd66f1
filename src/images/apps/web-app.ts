import { decodeText } from '../../base/index.ts';
import { findLastFlag, scanFlags } from '../../formats/index.ts';
import { NetworkError } from '../../linux/kernel/net/index.ts';
import {
  errorText,
  formatCalendar,
  httpDate,
  type HttpRequest,
  type HttpResponse,
  type HttpServerOptions,
  serveHttp,
  statusTexts,
  warnOfFlag,
} from '../../linux/lib/index.ts';
import type { Process } from '../../linux/kernel/index.ts';
import { pause } from './pause.ts';

/** A small web app: starts, and returns what answers its requests. */
export type App = (process: Process) => HttpServerOptions['handle'];

interface ServeOptions extends Pick<HttpServerOptions, 'address' | 'tls' | 'bodyBytesMax'> {
  readonly stopsCleanly?: boolean;
  readonly server?: string;
}

/** Serves HTTP, after the app has read its flags. With `stopsCleanly`, TERM and INT end the program with the exit code 0. */
export function serve(
  process: Process,
  port: number,
  handle: HttpServerOptions['handle'],
  options: ServeOptions = {},
): 'resident' | Promise<number> {
  warnOfUnreadFlags(process);
  return listenHttp(process, port, handle, options);
}

/** Like `serve`, for an app that has parsed its whole command line itself. */
export function listenHttp(
  process: Process,
  port: number,
  handle: HttpServerOptions['handle'],
  options: ServeOptions = {},
): 'resident' | Promise<number> {
  try {
    serveHttp(process, port, {
      ...options,
      commonHeaders: () => [
        ...(options.server === undefined ? [] : [['Server', options.server] as const]),
        ['Date', httpDate(process.system.nowMs())],
      ],
      handle,
      errorResponse: (status) => text(`${statusTexts.get(status) ?? 'Error'}\n`, status),
    });
  } catch (error) {
    if (!(error instanceof NetworkError)) throw error;
    return process.complain(`listen tcp ${options.address ?? ''}:${port}: bind: ${errorText(error).toLowerCase()}`);
  }
  return options.stopsCleanly === true ? pause(process) : 'resident';
}

/** A response with plain text. */
export function text(body: string, status = 200): HttpResponse {
  return { status, headers: [['Content-Type', 'text/plain; charset=utf-8']], body };
}

const flagsRead = new WeakMap<Process, Set<string>>();

/** False for the rest of a word that only begins like a flag, such as a negative number. */
export const isFlagName = (name: string): boolean => /^[a-z]\S*$/i.test(name);

/** The value of a flag, written as -text=x or --text x. The last one counts. */
export function flag(process: Process, name: string): string | undefined {
  const found = findLastFlag(process.args, name);
  if (found === undefined) return undefined;
  markAsRead(process, name);
  return found.attached ?? found.next ?? '';
}

/** Keeps `warnOfUnreadFlags` from naming a flag. */
export function markAsRead(process: Process, name: string): void {
  flagsRead.set(process, (flagsRead.get(process) ?? new Set<string>()).add(name));
}

/** Names each flag in the log, once, that the app has not asked for. */
export function warnOfUnreadFlags(process: Process): void {
  for (const { dashes, name } of scanFlags(process.args)) {
    if (!isFlagName(name) || flagsRead.get(process)?.has(name)) continue;
    markAsRead(process, name);
    warnOfFlag(process, dashes + name);
  }
}

/** A response with a plain page. */
export function htmlPage(html: string, ...headers: (readonly [string, string])[]): HttpResponse {
  return {
    status: 200,
    headers: [['Content-Type', 'text/html; charset=utf-8'], ...headers],
    body: `<!DOCTYPE html>\n<html style="font-family: sans-serif; text-align: center">\n${html}\n</html>\n`,
  };
}

/** The fields of a request's query and form. */
export const formOf = ({ query, body }: HttpRequest): URLSearchParams =>
  new URLSearchParams(`${query}&${decodeText(body.subarray(0, 8192))}`);

/** The beginning of a file. Undefined if there is none. */
export function readText({ system: { files } }: Process, path: string): string | undefined {
  return files.find(path)?.node.kind === 'file' ? decodeText(files.readFile(path).subarray(0, 64 * 1024)) : undefined;
}

/** Writes a line as Go's log package does. */
export function log(process: Process, line: string, descriptor = 2): void {
  process.post(descriptor, `${formatCalendar('%Y/%m/%d %T', process.system.nowMs())} ${line}\n`);
}
