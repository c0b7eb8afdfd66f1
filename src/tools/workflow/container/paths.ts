/** Paths inside a container. They have slashes on every system. */

/** The absolute path without `.` and `..`. Each part is relative to the parts before it. */
export function resolveIn(...parts: readonly string[]): string {
  const names: string[] = [];
  for (const part of parts) {
    if (part.startsWith('/')) names.length = 0;
    for (const name of part.split('/'))
      if (name === '..') names.pop();
      else if (name !== '' && name !== '.') names.push(name);
  }
  return `/${names.join('/')}`;
}

/** The path from a folder to something in it: empty for the folder itself, undefined for what is outside. */
export function pathInside(folder: string, path: string): string | undefined {
  const start = folder === '/' ? folder : `${folder}/`;
  return `${path}/`.startsWith(start) ? path.slice(start.length) : undefined;
}
