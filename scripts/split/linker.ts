// This file is bundled into each split program, and connects its chunks at run time.

import { retryWhileBusySync } from '../../src/platform/real/systems/busy-files.ts';

type Exports = Readonly<Record<PropertyKey, unknown>>;

/** The modules that a chunk offers, by their paths. A module runs at the first call. */
type Modules = Readonly<Record<string, () => Exports>>;

/** What a chunk's file exports. Loading it runs none of its modules. */
interface ChunkFile {
  readonly buildId?: string;
  link(linker: Linker): void;
}

/** The one object that all chunks of a program share. */
export interface Linker {
  register(chunk: string, modules: Modules): void;
  /** Returns a module's exports. Throws with one line for the user if its file is gone, or is from another build. */
  load(chunk: string, module: string): Exports;
  /** Stands for a module's exports, and loads them when one is first read. Each is read once, so it must be constant. */
  defer(load: () => Exports): object;
}

/** `requireChunk` loads the file of a chunk. */
export function createLinker(buildId: string, requireChunk: (chunk: string) => ChunkFile): Linker {
  const chunks = new Map<string, Modules>();
  const linker: Linker = {
    register: (chunk, modules) => void chunks.set(chunk, modules),
    load(chunk, module) {
      if (chunks.size === 0) throw new Error(`${module} is deferred, but the main chunk uses it at its top level`);
      if (!chunks.has(chunk)) open(chunk).link(linker);
      return ((chunks.get(chunk) as Modules)[module] as () => Exports)();
    },
    // esbuild copies a module's own properties at once, but keeps its prototype. So the proxy is the prototype.
    defer: (load) => Object.create(new Proxy({}, { get: (_, name, imports) => readExport(load, name, imports) })),
  };
  function open(chunk: string): ChunkFile {
    try {
      // A module whose import has failed would stay half loaded for ever.
      const file = retryWhileBusySync(() => requireChunk(chunk));
      if (file.buildId === buildId) return file;
    } catch (error) {
      if (!['ENOENT', 'MODULE_NOT_FOUND'].includes((error as NodeJS.ErrnoException).code ?? '')) throw error;
    }
    const replaced = new Error(
      `Drydock was updated or removed while it was running, and can't load ${chunk}. Start it again. In VS Code, reload the window.`,
    );
    throw Object.assign(replaced, { code: 'ERR_BUILD_REPLACED' });
  }
  return linker;
}

function readExport(load: () => Exports, name: PropertyKey, imports: object): unknown {
  if (name === '__esModule') return false;
  const value = load()[name];
  // In an import cycle, the module may not have set it yet.
  if (value !== undefined) Object.defineProperty(imports, name, { value });
  return value;
}
