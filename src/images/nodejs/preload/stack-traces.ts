import { withoutHostPaths } from './container-path.ts';
import { place } from './place.ts';

/** By the name that V8 has for a module: how many characters the lab has put before its first line. */
export const preludeLengths = new Map<string, number>();

let hide = (text: string) => text;

/** Leaves our own frames out of each stack trace, and gives the others the container's paths. */
export function patchStackTraces(): void {
  hide = withoutHostPaths(place.codeFolder, __filename);
  const format = Error.prepareStackTrace ?? formatStack;
  Error.prepareStackTrace = (error, frames) => {
    const shown = frames.filter((frame) => frame.getFileName() !== __filename);
    return hide(shown.reduce(withOwnColumn, String(format(error, shown))));
  };
}

/** Gives the paths and file URLs in a text the form that they have in the container. */
export const withContainerText = (text: string): string => hide(text);

/** Gives the container's paths to an error of Node.js's loaders. Returns that error. */
export function withContainerPaths(error: unknown): unknown {
  if (!(error instanceof Error)) return error;
  for (const name of ['message', 'path', 'url', 'requireStack']) {
    const value: unknown = Reflect.get(error, name);
    if (typeof value === 'string') Reflect.set(error, name, hide(value));
    else if (Array.isArray(value)) Reflect.set(error, name, value.map(String).map(hide));
  }
  return error;
}

/** What Node.js does if it has no `Error.prepareStackTrace` of its own. */
function formatStack(error: NodeJS.ErrnoException, frames: readonly NodeJS.CallSite[]): string {
  const isOfNode = [error, Object.getPrototypeOf(error) ?? {}]
    .flatMap(Object.getOwnPropertySymbols)
    .some(({ description }) => description === 'kIsNodeError');
  const title = isOfNode ? `${error.name} [${error.code}]: ${error.message}` : Error.prototype.toString.call(error);
  return [title, ...frames].join('\n    at ');
}

function withOwnColumn(stack: string, frame: NodeJS.CallSite): string {
  const file = frame.getFileName() ?? '';
  const column = frame.getColumnNumber() ?? 0;
  const length = frame.getLineNumber() === 1 ? preludeLengths.get(file) : undefined;
  return length === undefined ? stack : stack.replace(`${file}:1:${column}`, () => `${file}:1:${column - length}`);
}
