import { decodeText } from '../../../base/index.ts';
import type { HttpAnswer, HttpRequest, Machine } from '../../shared/index.ts';

/** Logs requests to stderr. -v decides how much. Kubernetes: client-go/transport, debuggingRoundTripper. */
export interface RequestLog {
  /** Logs a request. Returns the function that logs its answer. */
  begin(
    method: string,
    url: string,
    headers: HttpRequest['headers'],
    body: string | Uint8Array | undefined,
  ): (answer: HttpAnswer) => void;
  /** Logs the body of the last answer. */
  body(text: string): void;
  line(file: string, text: string): void;
}

/** Longest body shown below -v=10. */
const bodyLengthMax = 1024;

/** Makes the log. level: the value of -v, at least 6. */
export function createRequestLog(machine: Machine, level: number): RequestLog {
  const write = (text: string) => void machine.errors.write(text);
  const line = (file: string, text: string) => write(`${logPrefix(machine, 'I')} ${file}] ${text}\n`);
  const showBody = (title: string, text: string) => {
    if (level < 8) return;
    const shown =
      level >= 10 || text.length <= bodyLengthMax
        ? text
        : `${text.slice(0, bodyLengthMax)} [truncated ${text.length - bodyLengthMax} chars]`;
    line('helper.go:246', `${JSON.stringify(title)} body=${quoteBody(shown)}`);
  };
  return {
    line,
    body: (text) => showBody('Response Body', text),
    begin(method, url, headers, body) {
      const started = machine.clock.elapsedMs();
      if (body !== undefined) showBody('Request Body', typeof body === 'string' ? body : decodeText(body));
      const subject = `verb=${quote(method)} url=${quote(url)}`;
      if (level >= 7) line('round_trippers.go:527', `"Request" ${subject}${headerBlock(headers)}`);
      return (answer) => {
        const ms = Math.round(machine.clock.elapsedMs() - started);
        const result = `status=${quote(answer.statusText)}${level < 8 ? '' : headerBlock(answer.headers)}`;
        line('round_trippers.go:632', `"Response" ${subject} ${result} milliseconds=${ms}`);
      };
    },
  };
}

function headerBlock(headers: HttpRequest['headers']): string {
  const lines = Object.entries(headers).map(([name, value]) => `\t${canonical(name)}: ${hidden(name, value)}\n`);
  return ` headers=<\n${lines.sort().join('')} >`;
}

const quote = (text: string): string => JSON.stringify(text);
/** Quotes a body. Like klog, writes a text of several lines as a block. */
const quoteBody = (text: string): string =>
  text.includes('\n') ? `<\n\t${text.trimEnd().replaceAll('\n', '\n\t')}\n >` : quote(text);
const canonical = (name: string): string => name.replace(/(^|-)([a-z])/g, (match) => match.toUpperCase());
const hidden = (name: string, value: string | readonly string[]): string =>
  name === 'authorization' ? 'Bearer <masked>' : Array.isArray(value) ? value.join(', ') : (value as string);

/** The start of a line in klog's format, e.g. I1217 07:40:00.123456   12345. */
export function logPrefix({ clock, processId }: Machine, level: 'I' | 'W' | 'E'): string {
  const time = new Date(clock.nowMs()).toISOString();
  return `${level}${time.slice(5, 7)}${time.slice(8, 10)} ${time.slice(11, 23)}000 ${String(processId).padStart(7)}`;
}
