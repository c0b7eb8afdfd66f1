import { decodeText, encodeText, type JsonObject, messageOf, serverText } from '../../base/index.ts';
import type { Packages } from '../../platform/index.ts';
import { FileError, folderName, joinPath, type Process } from '../../linux/kernel/index.ts';

/** The largest package.json or lock file. Each is read in one piece, which blocks the cluster. */
const jsonBytesMax = 2 * 1024 * 1024;

/** The file that describes a project or package. */
export const manifestName = 'package.json';
/** npm's own lock file. */
export const lockName = 'package-lock.json';

/** One run of npm. */
export interface NpmCall {
  /** The program that was called. npx counts as npm. */
  readonly manager: 'npm' | 'yarn' | 'pnpm';
  readonly process: Process;
  readonly packages: Packages | undefined;
  /** The project's folder in the container. */
  readonly folder: string;
  /** The words after the command. */
  readonly words: readonly string[];
  /** By long name. A switch has the value 'true', and the values of a repeated option are joined by commas. */
  readonly options: ReadonlyMap<string, string>;
}

/** npm prints each line of the message after `npm error`, and ends. */
export class NpmError extends Error {
  readonly exitCode: number;
  constructor(message: string, exitCode = 1) {
    super(message);
    this.exitCode = exitCode;
  }
}

/** The value if it is an object, or else an empty one. */
export function fieldsOf(value: unknown): JsonObject {
  return typeof value === 'object' && value !== null ? (value as JsonObject) : {};
}

/** A folder and all folders above it. */
export function upwards(folder: string): readonly string[] {
  const folders = [folder];
  for (const known of folders) if (folderName(known) !== known) folders.push(folderName(known));
  return folders;
}

/** Reads the project's package.json. Throws NpmError if there is none. */
export function readManifest(call: NpmCall): JsonObject {
  const manifest = readJson(call, 'package.json');
  if (manifest !== undefined) return manifest;
  const path = joinPath(call.folder, 'package.json');
  throw new NpmError(
    `code ENOENT\nsyscall open\npath ${path}\nerrno -2
enoent Could not read package.json: Error: ENOENT: no such file or directory, open '${path}'
enoent This is related to npm not being able to find a file.\nenoent`,
    254,
  );
}

/** Reads a file of the project, if it exists. */
export function readJson({ process, folder }: NpmCall, name: string): JsonObject | undefined {
  const { files } = process.system;
  const path = joinPath(folder, name);
  return atPath(path, () => files.find(path) && parseJson(files.readFile(path), name));
}

/** Throws NpmError if the file is invalid or too large. */
export function parseJson(bytes: Uint8Array, name: string): JsonObject {
  const text = decodeLimited(bytes, name);
  try {
    return fieldsOf(JSON.parse(text));
  } catch (error) {
    throw new NpmError(
      `code EJSONPARSE\nJSON.parse Invalid ${name}: ${messageOf(error)}\nJSON.parse Note: ${name} must be actual JSON, not just JavaScript.`,
    );
  }
}

/** Reads a text file of the project, if it exists. Throws NpmError if it is too large. */
export function readText({ process, folder }: NpmCall, name: string): string | undefined {
  const { files } = process.system;
  const path = joinPath(folder, name);
  return atPath(path, () => files.find(path) && decodeLimited(files.readFile(path), name));
}

function decodeLimited(bytes: Uint8Array, name: string): string {
  if (bytes.length > jsonBytesMax)
    throw new NpmError(serverText("{0} is larger than {1} MiB, the lab's limit", name, jsonBytesMax / 1024 ** 2));
  return decodeText(bytes).trimStart(); // also removes the byte order mark of Windows
}

/** Writes a file of the project as npm does. Returns its text. */
export function writeJson({ process, folder }: NpmCall, name: string, fields: JsonObject): string {
  const path = joinPath(folder, name);
  const text = `${JSON.stringify(fields, null, 2)}\n`;
  atPath(path, () => process.system.files.writeFile(path, encodeText(text)));
  return text;
}

/** Turns a FileError into an NpmError that names the path. */
export function atPath<T>(path: string, work: () => T): T {
  try {
    return work();
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    const { code, message } = error;
    throw new NpmError(
      `code ${code}\npath ${path}\nError: ${code}: ${message.toLowerCase()}, '${path}'`,
      code === 'EACCES' ? 243 : 1,
    );
  }
}
