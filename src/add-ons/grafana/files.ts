import { decodeText, encodeText, fieldsOf, type JsonObject, messageOf, objectsOf } from '../../base/index.ts';
import { readYaml } from '../../formats/index.ts';
import type { Process } from '../../linux/kernel/index.ts';

/** The size of the largest dashboard or configuration file. */
export const fileBytesMax: number = 2 * 1024 * 1024;
const entriesMax = 1000;
const depthMax = 5;

/** A file, with a string that changes when the file does. */
export interface ListedFile {
  readonly path: string;
  readonly version: string;
}

/** The files below a folder. It skips hidden names, such as the `..data` of a ConfigMap's volume. */
export function listFiles({ system: { files } }: Process, folder: string, pattern: RegExp): readonly ListedFile[] {
  let entriesLeft = entriesMax;
  const walk = (path: string, depth: number): readonly ListedFile[] => {
    const node = entriesLeft-- > 0 ? files.find(path)?.node : undefined;
    if (node?.kind === 'file' && pattern.test(path))
      return [{ path, version: `${path} ${node.modifiedAtMs} ${node.lengthBytes}` }];
    if (node?.kind !== 'folder' || depth > depthMax) return [];
    return files.list(path).flatMap((name) => (name.startsWith('.') ? [] : walk(`${path}/${name}`, depth + 1)));
  };
  return walk(folder, 0);
}

/** Reads and parses a file. Throws an error that names it. */
export function parseFile<T>(process: Process, path: string, parse: (content: string) => T): T {
  return namingFile(path, () => {
    const bytes = process.system.files.readFile(process.path(path));
    if (bytes.length > fileBytesMax) throw new Error('the file is larger than 2 MiB');
    return parse(decodeText(bytes).replace(/^\uFEFF/, ''));
  });
}

/** Writes a file, and makes its folder. Throws an error that names it. */
export function saveFile({ system: { files } }: Process, folder: string, name: string, content: string): void {
  namingFile(`${folder}/${name}`, () => {
    files.makeFolders(folder);
    files.writeFile(`${folder}/${name}`, encodeText(content));
  });
}

/** The items under `key` in all YAML files of a folder. Before Grafana 5, a file was the list itself. */
export function readProvisioning(process: Process, folder: string, key: string): readonly JsonObject[] {
  return listFiles(process, folder, /\.ya?ml$/).flatMap(({ path }) => {
    const document = parseFile(process, path, readYaml);
    return objectsOf(fieldsOf(document)[key] ?? document);
  });
}

function namingFile<T>(path: string, work: () => T): T {
  try {
    return work();
  } catch (error) {
    throw new Error(`${path}: ${messageOf(error)}`);
  }
}
