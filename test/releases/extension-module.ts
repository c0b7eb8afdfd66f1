import { globSync } from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';

/** Imports a file of the extension from a checkout by its name, because releases have it in different folders. */
export function importFromExtension(checkout: string, name: string) {
  const files = globSync(`src/editor/extension/**/${name}.ts`, { cwd: checkout });
  const [file] = files;
  if (file === undefined || files.length > 1) throw new Error(`${checkout} has ${files.length} files ${name}.ts`);
  return import(pathToFileURL(path.join(checkout, file)).href);
}
