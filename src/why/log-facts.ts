import { shortText, withoutColours } from '../base/index.ts';

/** What a program has told in its log, as far as it helps. */
export interface LogFacts {
  /** The line that says best why the program ended. Undefined if the log is empty. */
  readonly line?: string;
  /** The class of the Node.js object whose `error` event had no listener, if that has ended the program. */
  readonly emitter?: string;
  /** The port on which the program says that it listens. */
  readonly port?: number;
  /** The last thing that the program said. Unlike `line`, it is never an error after which the program went on. */
  readonly lastWords?: string;
  /** The last lines, for messages that have several. */
  readonly tail?: string;
}

/**
 * What Node.js, and the tools that start it, print around any error. Examples: `    at listen (node:net:1:1)`,
 * `Emitted 'error' event on Server instance at:`, `Node.js v24.1.0`, and yarn's `error Command failed with exit code 1.`
 */
export const crashBoilerplate: RegExp =
  /^\s+at |^\s*(?:Emitted 'error' event|throw er; \/\/ Unhandled|Thrown at:|\(Use `node --trace-|Node\.js v\d|\[nodemon\] app crashed|npm notice|error Command failed with|info Visit https:\/\/yarnpkg|ELIFECYCLE\s)/;
/** A property of a printed error: `  code: 'EPIPE',`, `  'x-id': 1,` or `  [Symbol(kError)]: null,`. A `[cause]` is an error itself. */
const property = /^\s+(?:\w+|'[^']*'|\[?Symbol\([^)]*\)\]?): /;
/** Frames of other languages, carets, ends of objects, and npm's summary. */
const filler = /^\s*(?:at |\^+\s*$|[{}\]),]*\s*$|goroutine \d|exit status \d|File "|npm (?:ERR!|error))/;
/** True for a line that follows an error, and says nothing to a beginner. */
const isNoise = (line: string): boolean => [crashBoilerplate, property, filler].some((pattern) => pattern.test(line));
const error = /\b(\w*Error|\w*Exception|panic|fatal|ERROR|FATAL|cannot|can't|could not|not found|No such)\b/;
const listens =
  /\b(?:listen\w*|running|started|serving|ready|development server)\b.*?(?:\bport\W{1,3}|[:\]]|\bon )(\d{2,5})\b/i;
const clockTime = /\d\d?:\d\d:\d\d/g;
/** What programs and the lab add after the error that ends them. */
const afterword =
  /^\s|^(drydock: |Require stack:|- \/)|\b(DETAIL|HINT|hint):|database system is shut down|initdb: removing|AH0001[56]|AH00100|no listening sockets|mmap-ed active query log|^(The server must be started|possible system security|more information on how)/;
/**
 * What a kubelet sends with status 200 in place of a log that is gone: `unable to retrieve container logs for
 * containerd://1f…`, or `failed to open log file "/var/log/pods/…"`. Unlike a program's line, it has no line break.
 */
const kubeletError = /^(?:unable to retrieve container logs for |failed to [\w ]+ "\/var\/log\/pods\/).*$/i;
/** Node.js, after the stack of an error that nobody listened for: `Emitted 'error' event on BoundPool instance at:` */
const unhandledEvent = /^Emitted 'error' event on (\w+) instance at:/;
const tailLengthMax = 4_096;
/** Longer lines are cut after this many characters. */
const lengthMax = 300;

/** Reads the end of a container's log. */
export function logFacts(logEnd: string): LogFacts {
  if (kubeletError.test(logEnd)) return { tail: '' };
  const lines = withoutColours(logEnd)
    .split('\n')
    .filter((line) => line.trim() !== '');
  // The error's properties follow. Those of a database's client fill hundreds of lines, and may look like anything.
  const eventAt = lines.findLastIndex((each) => !/^\s|^}$|^Node\.js v\d|^npm /.test(each));
  const emitter = unhandledEvent.exec(lines[eventAt] ?? '')?.[1];
  const isHeading = (each: string): boolean => /^[\w.]*error\b.*: /i.test(each);
  const line = (
    (emitter === undefined ? undefined : lines.slice(0, eventAt).findLast(isHeading)) ??
    pythonException(lines) ??
    lines.findLast((candidate) => error.test(candidate) && !isNoise(candidate)) ??
    lines.findLast((candidate) => !isNoise(candidate)) ??
    lines.at(-1)
  )?.trim();
  const port = lines
    .map((candidate) => listens.exec(candidate.replace(clockTime, ''))?.[1])
    .findLast((found) => found !== undefined);
  const lastWords = pythonException(lines) ?? lines.findLast((each) => !isNoise(each) && !afterword.test(each));
  return {
    ...(lastWords === undefined ? {} : { lastWords: shortText(lastWords, lengthMax) }),
    tail: lines
      .map((each) => each.slice(0, lengthMax))
      .join('\n')
      .slice(-tailLengthMax),
    ...(line === undefined ? {} : { line: shortText(line, lengthMax) }),
    ...(emitter === undefined ? {} : { emitter }),
    ...(port === undefined ? {} : { port: Number(port) }),
  };
}

/** The line that ends the last traceback, unless another error follows. What gunicorn says after it does not count. */
function pythonException(lines: readonly string[]): string | undefined {
  const lastFrame = lines.findLastIndex((line) => line.startsWith('  File "'));
  const [exception, ...later] = lastFrame < 0 ? [] : lines.slice(lastFrame).filter((line) => !line.startsWith(' '));
  return later.some((line) => error.test(line) && !line.includes('Worker failed to boot')) ? undefined : exception;
}
