import { type JsonObject, serverText } from '../../base/index.ts';
import { nextAdvice } from '../nodejs/nextjs.ts';
import { hasMemoryFor } from '../../linux/lib/index.ts';
import { type NpmCall, NpmError, fieldsOf, lockName, manifestName, parseJson } from './npm-project.ts';
import type { PackageFiles } from './place-packages.ts';
import { checkPackage, safeLock } from './registry-only.ts';

/** What one installation may bring. More would not fit into a container. */
const installBytesMax = 256 * 1024 * 1024;
const installFilesMax = 50_000;

/** The switches that the machine's npm gets. */
const passedSwitches = ['save-dev', 'save-prod', 'save-optional', 'save-exact', 'legacy-peer-deps', 'force'];

const noNpmText = serverText(
  "This lab installs packages with the npm of your machine, and found none.\nInstall Node.js from https://nodejs.org, which includes npm, and start VS Code or `drydock up` again.\nAn app that uses only Node.js's own modules, such as http, needs no npm.",
);

/** The project as the machine's npm left it. */
export interface Installed {
  readonly files: PackageFiles;
  readonly manifest: JsonObject;
  readonly lock: JsonObject;
}

/** Returns what the machine's npm has made, or the exit code of a failure. */
export async function runOnMachine(
  { process, packages, folder, words, options }: NpmCall,
  args: readonly string[],
  manifest: JsonObject,
  lock: JsonObject | undefined,
): Promise<Installed | number> {
  if (packages === undefined) throw new NpmError(noNpmText);
  for (const word of words) checkPackage(word);
  const given = new Map([[manifestName, JSON.stringify(manifest)]]);
  if (lock !== undefined) given.set(lockName, JSON.stringify(lock));
  const files = new Map<string, Uint8Array>();
  let totalBytes = 0;
  const stop = new AbortController();
  const running = packages.runNpm({
    args: [...args, ...passedSwitches.filter((name) => options.has(name)).map((name) => `--${name}`), '--', ...words],
    files: given,
    shownFolder: folder,
    signal: stop.signal,
    onOutput(descriptor, line) {
      if (!options.has('silent') || /^npm err/i.test(line)) process.post(descriptor, line);
    },
    onFile(path, bytes) {
      totalBytes += bytes.length;
      if (totalBytes > installBytesMax || files.size >= installFilesMax || !hasMemoryFor(process.system, totalBytes))
        throw tooLargeError(manifest);
      files.set(path, bytes);
    },
  });
  const code = await process.block(running, () => stop.abort());
  if (code === undefined) throw new NpmError(noNpmText);
  if (code !== 0) return code & 255 || 1;
  const read = (name: string) => parseJson(files.get(name) ?? new Uint8Array(), name);
  // A package may itself depend on a file of the machine. The new lock file shows this.
  return { files, manifest: read(manifestName), lock: safeLock(read(lockName)) };
}

function tooLargeError(manifest: JsonObject): NpmError {
  const text = serverText(
    'code ENOSPC\nThe packages are too large for this lab, which allows {0} MiB and {1} files.',
    installBytesMax / 1024 ** 2,
    installFilesMax,
  );
  return new NpmError('next' in fieldsOf(manifest.dependencies) ? `${text}\n${nextAdvice}` : text);
}
