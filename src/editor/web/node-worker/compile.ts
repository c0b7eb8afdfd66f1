/** Compiles the program's files so that errors name their lines, and prints such errors as Node.js does. */
import { inspect } from 'node:util';

/** The events of a Worker that tell where an error is. */
interface ErrorScope {
  reportError(error: unknown): void;
  addEventListener(type: 'error', listener: (event: ErrorReport) => void, isFirst: true): void;
  removeEventListener(type: 'error', listener: (event: ErrorReport) => void, isFirst: true): void;
}

interface ErrorReport {
  readonly lineno: number;
  readonly colno: number;
  preventDefault(): void;
}

interface Place {
  readonly file: string;
  readonly line: number;
  readonly column: number;
}

/** A CommonJS module's function. */
export type ModuleFunction = (...args: [unknown, unknown, unknown, string, string]) => void;

// biome-ignore lint/security/noGlobalEval: running the learner's program is the job of this file
const evaluate = globalThis.eval;
const scope = globalThis as unknown as ErrorScope;
/** It has no line break, so that the lines keep their numbers. */
const moduleHead = '(function (exports, require, module, __filename, __dirname) { ';
/** With this before it, a script is parsed, but does not run. */
const neverRunHead = 'throw 0; ';

/** A frame of V8, `    at run (/app.js:3:7)`, or of Firefox and Safari, `run@/app.js:3:7`. */
const frame = /^(?:\s+at (?:(.*?) \()?|(.*?)@)(\S+):(\d+):(\d+)\)?$/;
/** What only an ES module may have, such as `import os from 'os'` or `export const port`. */
const moduleSyntax = /(?:^|;)\s*(?:import\s*[\w{*'"]|export\s+[\w{*])|\bimport\.meta\b/m;

const sources = new Map<string, { readonly text: string; readonly headLength: number }>();
const syntaxPlaces = new WeakMap<object, Place>();
let isLocating = false;

/** Returns undefined for an ES module. Throws a SyntaxError. */
export function compileModule(file: string, source: string): ModuleFunction | undefined {
  const text = remember(file, source, moduleHead);
  try {
    return evaluate(`${moduleHead}${text}\n})\n//# sourceURL=${encodeURI(file)}`) as ModuleFunction;
  } catch (error) {
    if (isEsModule(text)) return undefined;
    // The function's own braces would distort what is said about a missing one.
    const plain = findSyntaxError(neverRunHead + text);
    const isPlainBetter = plain !== undefined && !/\breturn\b/.test(plain.message);
    throw isPlainBetter ? locate(plain, file, neverRunHead) : locate(error, file, moduleHead);
  }
}

/** The same for the text of `node -e`. The function runs it in the global scope, and returns its last value. */
export function compileScript(name: string, source: string): (() => unknown) | undefined {
  const text = remember(name, source, '');
  const error = findSyntaxError(neverRunHead + text);
  if (error === undefined) return () => evaluate(`${text}\n//# sourceURL=${encodeURI(name)}`);
  if (isEsModule(text)) return undefined;
  throw locate(error, name, neverRunHead);
}

/** True while an `error` event is only this file's question for a place. */
export function isLocatingError(): boolean {
  return isLocating;
}

/** True if the browser has tried to load what the program gave to `import()`. Each browser words that in its own way. */
export function isFailedImport(error: unknown): boolean {
  const isAboutModule =
    error instanceof TypeError &&
    /\bmodule (?:specifier|script|name)|imported module|bare specifier/i.test(error.message);
  return isAboutModule && [...sources.values()].some(({ text }) => /\bimport\s*\(/.test(text));
}

/** The failing line with a caret, and then the error with the frames that are in the program. */
export function describeUncaught(error: unknown): string {
  if (!(error instanceof Error)) return typeof error === 'string' ? error : inspect(error);
  const frames = String(error.stack).split('\n').flatMap(readFrame);
  const lines = frames.map(({ name, file, line, column }) =>
    name ? `    at ${name} (${file}:${line}:${column})` : `    at ${file}:${line}:${column}`,
  );
  Reflect.set(error, 'stack', [`${error.name}: ${error.message}`, ...lines, '    at node:drydock'].join('\n'));

  const place = syntaxPlaces.get(error) ?? frames[0];
  if (place === undefined) return inspect(error);
  const shown = sources.get(place.file)?.text.split('\n')[place.line - 1]?.trimEnd() ?? '';
  const caret = `${shown.slice(0, Math.max(0, place.column - 1)).replace(/[^\t]/g, ' ')}^`;
  return `${place.file}:${place.line}\n${shown}\n${caret}\n\n${inspect(error)}`;
}

function remember(file: string, source: string, head: string): string {
  const text = source.replace(/^\uFEFF/, '').replace(/^#!/, '//');
  sources.set(file, { text, headLength: head.length });
  return text;
}

function findSyntaxError(code: string): SyntaxError | undefined {
  try {
    evaluate(code);
  } catch (error) {
    if (error instanceof SyntaxError) return error;
  }
  return undefined;
}

/** Call it for a text that is no valid script. An `await` outside of a function makes an ES module too. */
function isEsModule(text: string): boolean {
  if (moduleSyntax.test(text)) return true;
  return /\bawait\b/.test(text) && findSyntaxError(`${neverRunHead}(async function () { ${text}\n})`) === undefined;
}

/** In Chromium, only the event of a SyntaxError has its place. */
function locate(error: unknown, file: string, head: string): unknown {
  if (!(error instanceof SyntaxError)) return error;
  const onError = (event: ErrorReport) => {
    event.preventDefault();
    const { lineno: line, colno } = event;
    if (line > 0) syntaxPlaces.set(error, { file, line, column: line === 1 ? colno - head.length : colno });
  };
  scope.addEventListener('error', onError, true);
  isLocating = true;
  scope.reportError(error);
  isLocating = false;
  scope.removeEventListener('error', onError, true);
  return error;
}

function readFrame(text: string): readonly (Place & { readonly name: string })[] {
  const [, v8Name, otherName, url = '', lineText, columnText] = frame.exec(text) ?? [];
  const [file, source] = [...sources].find(([each]) => encodeURI(each) === url) ?? [];
  if (file === undefined || source === undefined) return [];
  const line = Number(lineText);
  const column = Number(columnText) - (line === 1 ? source.headLength : 0);
  return [{ name: (v8Name ?? otherName ?? '').replace(/\beval\b/, '<anonymous>'), file, line, column }];
}
