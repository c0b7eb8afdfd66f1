import fs from 'node:fs';
import { ask } from './channel.ts';
import {
  type FileFunction,
  openHandle,
  opendir,
  transfer,
  transfers,
  withCallback,
  withParts,
  withPromise,
} from './fs/async-forms.ts';
import { call, unless } from './fs/call-runtime.ts';
import { contentFunctions } from './fs/content-functions.ts';
import { treeFunctions } from './fs/tree-functions.ts';
import { watchChanges, watchFunctions } from './fs/watch-functions.ts';
import { isInCodeFolder } from './place.ts';

/**
 * Makes `fs` work on the container's files, which are in the runtime. Each function is written once, and its forms
 * with a callback and with a promise are made from it. Node.js's own streams use these functions.
 */
export function patchFiles(): void {
  const openSync = fs.openSync as FileFunction;
  const functions = { ...contentFunctions, ...treeFunctions, opendir } as unknown as Record<string, FileFunction>;
  for (const [name, work] of Object.entries(functions)) {
    replace(fs, `${name}Sync`, work);
    const values = (...args: unknown[]) => [work(...args)].filter((value) => value !== undefined);
    replace(fs, name, withCallback(name in transfers ? transfer.bind(undefined, name) : values));
    replace(fs.promises, name, name === 'writeFile' || name === 'appendFile' ? withParts(work) : withPromise(work));
  }
  for (const realpath of [fs.realpath, fs.realpathSync]) Object.assign(realpath, { native: realpath });
  Object.assign(fs, watchFunctions, { existsSync }); // fs.exists uses fs.access
  replace(fs.promises, 'open', withPromise(openHandle));
  replace(fs.promises, 'watch', watchChanges);
  replace(fs, 'openAsBlob', async (path, options) => new Blob([fs.readFileSync(path as string)], options as object));

  const patched = { close: fs.close as FileFunction, read: fs.read as FileFunction };
  replace(fs, 'close', (descriptor, callback) => patched.close(descriptor, callback ?? (() => undefined)));
  // Waiting for input must not stop the program.
  replace(fs, 'read', (...args) => {
    const read = () => patched.read(...args);
    if (args[0] === 0) ask((id) => ({ type: 'input', id, length: 0 }), read);
    else read();
  });
  // The loader of ES modules may have kept the original readFileSync. It calls this, and needs a real descriptor.
  replace(fs, 'openSync', (path, flags, mode) => {
    const isLoader = flags === 'r' && mode === 0o666 && isInCodeFolder(path);
    const real = isLoader ? unless(['ENOENT'], () => openSync(path, flags)) : undefined;
    return real ?? contentFunctions.open(path, flags, mode);
  });
}

/** Replaces a function, if this version of Node.js has it. Keeps its hints for util.promisify. */
function replace(owner: object, name: string, value: FileFunction): void {
  const old = Object.getOwnPropertyDescriptor(owner, name);
  if (old === undefined || (old.value ?? old.get) === undefined) return;
  for (const hint of Object.getOwnPropertySymbols(old.value ?? {})) Object.assign(value, { [hint]: old.value[hint] });
  Object.defineProperty(owner, name, { value, writable: true, enumerable: true, configurable: true });
}

function existsSync(path: unknown): boolean {
  try {
    call('access', path, 0);
    return true;
  } catch {
    return false;
  }
}
