import { posix as path } from 'node:path';
import { decodeText } from '../../../base/text.ts';
import type { ProgramFile } from '../../../platform/index.ts';
import { post } from './channel.ts';
import { compileModule } from './compile.ts';
import { refuse } from './end.ts';

interface Module {
  readonly id: string;
  readonly filename: string;
  readonly parent: Module | undefined;
  exports: unknown;
  loaded: boolean;
}

/** What `require` tries after a path, in this order. */
const endings = ['', '.js', '.json', '/index.js', '/index.json'];

/** CommonJS for the program's own files. It reads the copy of the container's modules that was made at the start. */
export class ModuleLoader {
  private readonly files: ReadonlyMap<string, ProgramFile>;
  private readonly findBuiltIn: (name: string) => unknown;
  private readonly cache: Record<string, Module> = Object.create(null);
  private main: Module | undefined;

  /** `findBuiltIn` returns undefined for a name that is no module of Node.js. */
  constructor(files: readonly ProgramFile[], findBuiltIn: (name: string) => unknown) {
    this.files = new Map(files.map((file) => [file.path, file]));
    this.findBuiltIn = findBuiltIn;
  }

  /** Runs the program's first file. */
  runMain(file: string): void {
    this.load(this.resolve(file, undefined), undefined);
  }

  /** The `require` of a text that has no file. `filename` is where it would be. */
  requireAt(filename: string): (request: string) => unknown {
    return this.requireOf({ id: filename, filename, parent: undefined, exports: {}, loaded: false });
  }

  private requireOf(module: Module): (request: string) => unknown {
    const require = (request: string) => this.findBuiltIn(request) ?? this.load(this.resolve(request, module), module);
    const resolve = (request: string) => this.resolve(request, module);
    return Object.assign(require, { resolve, cache: this.cache, main: this.main });
  }

  private load(filename: string, parent: Module | undefined): unknown {
    const known = this.cache[filename];
    if (known !== undefined) return known.exports;
    const module: Module = { id: parent ? filename : '.', filename, parent, exports: {}, loaded: false };
    if (parent === undefined) this.main = module;
    this.cache[filename] = module;
    post({ type: 'notice', call: ['readSmall', filename] }); // Why? asks which files a program has loaded
    try {
      this.run(module);
      module.loaded = true;
    } finally {
      if (!module.loaded) delete this.cache[filename];
    }
    return module.exports;
  }

  private run(module: Module): void {
    const { filename } = module;
    if (filename.endsWith('.json')) {
      module.exports = this.readJson(filename);
      return;
    }
    if (/\.[cm]?tsx?$/.test(filename)) refuse('TypeScript');
    const isDeclaredEsm = filename.endsWith('.mjs') || (filename.endsWith('.js') && this.typeOf(filename) === 'module');
    const run = isDeclaredEsm ? undefined : compileModule(filename, this.read(filename) ?? '');
    if (run === undefined) refuse('import/export');
    run.call(module.exports, module.exports, this.requireOf(module), module, filename, path.dirname(filename));
  }

  private resolve(request: string, parent: Module | undefined): string {
    const folder = path.dirname(parent?.filename ?? '/');
    if (/^(?:\/|\.\.?(?:\/|$))/.test(request)) {
      const wanted = path.resolve(folder, request);
      const main = this.readManifest(wanted)?.main;
      const isFile = endings.slice(0, 3).some((ending) => this.read(wanted + ending) !== undefined);
      const found = (!isFile && main && this.findFile(path.resolve(wanted, main))) || this.findFile(wanted);
      if (found !== undefined) return found;
      // Why? asks which files a program has missed.
      for (const ending of ['', '.js', '.json', '/index.js']) post({ type: 'notice', call: ['stat', wanted + ending] });
    } else if (foldersAbove(folder).some((each) => this.hasPackage(each, request))) refuse(`node_modules/${request}`);

    const requireStack: string[] = [];
    for (let each = parent; each !== undefined; each = each.parent) requireStack.push(each.filename);
    const stack = requireStack.length === 0 ? '' : ['\nRequire stack:', ...requireStack].join('\n- ');
    throw Object.assign(new Error(`Cannot find module '${request}'${stack}`), {
      code: 'MODULE_NOT_FOUND',
      requireStack,
    });
  }

  private hasPackage(folder: string, request: string): boolean {
    const [name = ''] = request.split('/');
    return this.files.has(this.realPath(path.join(folder, 'node_modules', name)));
  }

  private findFile(wanted: string): string | undefined {
    return endings
      .map((ending) => this.realPath(wanted + ending))
      .find((file) => this.files.get(file)?.kind === 'file');
  }

  /** The `type` in the nearest package.json. */
  private typeOf(file: string): string | undefined {
    const folder = foldersAbove(path.dirname(file)).find((each) => this.readManifest(each) !== undefined);
    return folder && this.readManifest(folder)?.type;
  }

  private readManifest(folder: string): { readonly main?: string; readonly type?: string } | undefined {
    const file = path.join(folder, 'package.json');
    return this.read(file) === undefined ? undefined : (this.readJson(file) as object);
  }

  private readJson(file: string): unknown {
    try {
      return JSON.parse(this.read(file) ?? '');
    } catch (error) {
      throw new SyntaxError(`${file}: ${(error as Error).message}`);
    }
  }

  private read(file: string): string | undefined {
    const found = this.files.get(this.realPath(file));
    return found?.kind === 'file' ? decodeText(found.bytes) : undefined;
  }

  /** Follows links, such as those in the volume of a ConfigMap. A link's target has no more of them. */
  private realPath(file: string): string {
    return file.split('/').reduce((folder, name) => {
      const next = path.join(folder, name);
      const found = this.files.get(next);
      return found?.kind === 'link' ? found.target : next;
    }, '/');
  }
}

/** A folder and all that contain it, the nearest first. */
function foldersAbove(folder: string): readonly string[] {
  return folder === '/' ? ['/'] : [folder, ...foldersAbove(path.dirname(folder))];
}
