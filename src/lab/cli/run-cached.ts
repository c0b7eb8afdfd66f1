import { isAscii } from 'node:buffer';
import {
  closeSync,
  existsSync,
  fstatSync,
  mkdirSync,
  openSync,
  readdirSync,
  readFileSync,
  readSync,
  writeFileSync,
} from 'node:fs';
import { createRequire } from 'node:module';
import path from 'node:path';
import { constants, Script } from 'node:vm';
import { crc32 } from 'node:zlib';
import { removeFileSync, renameSync, retryWhileBusySync } from '../../platform/real/systems/index.ts';

/** A running program. Its compiled code can be kept for the next run. */
export interface CachedProgram {
  /** True if the compiled code of an earlier run was found, for all files that it has loaded. */
  readonly isCached: boolean;
  /**
   * Keeps the bytecode of every function that has run so far, in the files that had none. Blocks for about 20 ms. Never
   * throws, because it only makes the next start quicker.
   */
  save(): void;
  /**
   * For a run that ends before it has used most of its functions: keeps their bytecode if there was none. Later runs use
   * it, but don't count as cached, so the first long one replaces it.
   */
  saveEarly(): void;
}

type Module = (
  exports: object,
  require: (name: string) => unknown,
  module: { exports: object },
  filename: string,
  dirname: string,
) => void;

/**
 * Runs a bundled CommonJS program with the bytecode that an earlier run left. Without it, more than half of the time to
 * the first Ready node goes into parsing and compiling functions that run once or twice. Node.js's own compile cache
 * keeps only functions that were compiled before the program ran. VS Code starts itself in the same way. The bytecode
 * in cacheFolder is executed, so no other user may write there. Each chunk (NAME.FOLDER.js) has its own bytecode.
 */
export function runCached(file: string, cacheFolder: string): CachedProgram {
  const main = retryWhileBusySync(() => compile(file, cacheFolder));
  const files = [main];
  const chunkPrefix = `./${path.basename(file, '.js')}.`;
  const requireModule = createRequire(file);
  const load = (name: string): unknown => {
    if (!name.startsWith(chunkPrefix)) return retryWhileBusySync(() => requireModule(name));
    const chunk = compile(path.join(path.dirname(file), name), cacheFolder, main.isCached);
    files.push(chunk);
    return chunk.run(load);
  };
  main.run(load);
  return {
    get isCached() {
      return files.every(({ isCached }) => isCached);
    },
    save() {
      for (const one of files) if (!one.isCached) one.save();
    },
    saveEarly() {
      for (const one of files) one.saveEarly();
    },
  };
}

interface CompiledFile extends CachedProgram {
  /** Returns its exports. */
  run(load: (name: string) => unknown): object;
}

/**
 * V8 refuses good bytecode once the program has changed its flags (memory.ts). `isCacheGood` says that this is the only
 * possible reason, so that a chunk which is loaded late is not saved again by every run.
 */
function compile(file: string, cacheFolder: string, isCacheGood = false): CompiledFile {
  const bytes = readAsFunction(file);
  // One letter that is not ASCII, as esbuild leaves it in a regular expression, doubles the memory of the whole text.
  const source = bytes.toString(isAscii(bytes) ? 'latin1' : 'utf8');
  // V8 compares only the length of the source with the cache, so the file's name has a checksum of the content.
  const checksum = crc32(bytes).toString(16);
  const [start, end] = [`${path.basename(file, '.js')}-`, `-${process.version}-${process.arch}.bin`];
  const cacheFile = path.join(cacheFolder, start + checksum + end);
  const earlyFile = path.join(cacheFolder, `${start}${checksum}-early${end}`);
  const complete = readIfThere(cacheFile);
  const cachedData = complete ?? readIfThere(earlyFile);
  const script = new Script(source, {
    filename: file,
    importModuleDynamically: constants.USE_MAIN_CONTEXT_DEFAULT_LOADER,
    ...(cachedData === undefined ? {} : { cachedData }),
  });
  const saveAs = (target: string) => {
    try {
      mkdirSync(cacheFolder, { recursive: true, mode: 0o700 });
      const unfinished = `${target}.${process.pid}`;
      writeFileSync(unfinished, script.createCachedData(), { mode: 0o600 });
      renameSync(unfinished, target); // another start never sees a half-written file
      for (const name of readdirSync(cacheFolder)) {
        const other = path.join(cacheFolder, name);
        if (name.startsWith(start) && name.endsWith(end) && other !== target) removeFileSync(other); // of an earlier version
      }
    } catch {
      // The folder can't be written to. The next start is as slow as this one.
    }
  };
  const wasAccepted = cachedData !== undefined && (isCacheGood || script.cachedDataRejected === false);
  return {
    run(load) {
      const module = { exports: {} };
      (script.runInThisContext() as Module)(module.exports, load, module, file, path.dirname(file));
      return module.exports;
    },
    isCached: wasAccepted && complete !== undefined,
    save: () => saveAs(cacheFile),
    saveEarly() {
      if (!wasAccepted && !existsSync(cacheFile)) saveAs(earlyFile);
    },
  };
}

/** The program inside a function, as Node.js runs it. Joining texts instead would copy megabytes once more. */
function readAsFunction(file: string): Buffer {
  const [start, end] = ['(function (exports, require, module, __filename, __dirname) {', '\n})'];
  const descriptor = openSync(file, 'r');
  const { size } = fstatSync(descriptor);
  const bytes = Buffer.alloc(start.length + size + end.length);
  let at = bytes.write(start);
  for (let count = 1; count > 0; at += count) count = readSync(descriptor, bytes, at, start.length + size - at, null);
  closeSync(descriptor);
  return bytes.subarray(0, at + bytes.write(end, at));
}

function readIfThere(file: string): Buffer | undefined {
  try {
    return readFileSync(file);
  } catch {
    return undefined;
  }
}
