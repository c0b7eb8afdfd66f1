import { encodeText } from '../../../../../base/index.ts';
import { FileError } from '../../../files/inodes.ts';
import type { OpenFile } from '../../../process/open-file.ts';
import { openPath } from '../../../process/open-path.ts';
import type { Process } from '../../../process/process.ts';
import { decodeShortText } from '../../../shell/escapes.ts';
import type { ClientResponse, HttpUrl } from '../../http/http-client.ts';
import { writeTo } from '../../output.ts';
import type { Options } from '../../parse-options.ts';
import { CurlError } from './error.ts';

/** What -w can tell of a transfer. */
export interface Outcome {
  readonly status: number;
  readonly sizeBytes: number;
  readonly startMs: number;
  readonly url: string;
  readonly remoteIp: string;
  readonly contentType?: string;
  readonly redirect?: string;
}

/** The destination of a body: standard output, or the file of -o, which is opened when the first byte arrives. */
export class Output {
  private readonly process: Process;
  private readonly path: string | undefined;
  private file: OpenFile | undefined;

  constructor(process: Process, options: Options, index: number, url: HttpUrl) {
    this.process = process;
    const named = options.has('O') ? (url.target.split('?')[0]?.split('/').pop() ?? '') : options.values('o')[index];
    this.path = named === '-' ? undefined : named;
  }

  async write(chunk: Uint8Array): Promise<void> {
    if (this.path === undefined) return this.process.write(1, chunk);
    try {
      this.file ??= openPath(this.process, this.path, 'write');
      await writeTo(this.process, this.file, chunk);
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      throw new CurlError(23, `Failure writing output to destination`);
    }
  }

  close(): void {
    this.file?.release();
    this.file = undefined;
  }
}

/** The head of a response as -i shows it. */
export function headText(response: ClientResponse): string {
  return `${[response.head.startLine, ...response.head.rawLines].join('\r\n')}\r\n\r\n`;
}

/** Writes the response's headers to the file of -D. */
export async function dumpHead(
  process: Process,
  options: Options,
  response: ClientResponse,
  isFirst: boolean,
): Promise<void> {
  const path = options.value('D');
  if (path === '-') return process.print(headText(response));
  if (path === undefined) return;
  const file = openPath(process, path, isFirst ? 'write' : 'append');
  await file.write(encodeText(headText(response)));
  file.release();
}

/** Prints the format of -w. */
export async function writeOut(process: Process, options: Options, outcome: Outcome, exitCode: number): Promise<void> {
  const format = options.value('w');
  if (format === undefined) return;
  const seconds = ((process.system.nowMs() - outcome.startMs) / 1000).toFixed(6);
  const values: Readonly<Record<string, string>> = {
    http_code: String(outcome.status).padStart(3, '0'),
    response_code: String(outcome.status).padStart(3, '0'),
    size_download: String(outcome.sizeBytes),
    time_total: seconds,
    time_connect: seconds,
    time_starttransfer: seconds,
    url: outcome.url,
    url_effective: outcome.url,
    remote_ip: outcome.remoteIp,
    redirect_url: outcome.redirect ?? '',
    content_type: outcome.contentType ?? '',
    exitcode: String(exitCode),
  };
  await process.print(
    decodeShortText(format).replace(/%\{(\w+)\}|%%/g, (whole, name: string | undefined) =>
      name === undefined ? '%' : (values[name] ?? whole),
    ),
  );
}
