import { createMutex, type Disposable, DisposableStore, jsonEqual } from '../../../base/index.ts';
import { decodeTextFile, type PathFilter, readDockerignore } from '../../../formats/index.ts';
import type { FileFacts, Files, Machine } from '../../../tools/shared/index.ts';
import { comparablePath, isInFolder, namesBelow, withoutLinks } from '../../files/paths.ts';

/** What a watcher needs of the computer. */
export type WatchMachine = Pick<Machine, 'files'> & Required<Pick<Machine, 'watchTree'>>;

/** Receives what a watcher notices. */
export interface InputListener {
  onChange(path: string): void;
  onError(error: unknown): void;
}

interface Input {
  /** Without links, as the system reports it. */
  readonly path: string;
  /** Set for a folder: the text of its .dockerignore. */
  readonly ignored: string | undefined;
}

/** Git's folder, and installed packages. These have thousands of folders, and their list changes with them. */
const unwatchedFolders: ReadonlySet<string> = new Set(['.git', 'node_modules', '.venv']);
/** What editors and file managers write beside a file, such as `.app.js.swp`, `4913`, `app.js~` and `.DS_Store`. */
const editorFile =
  /^\..*\.sw[a-px]$|^4913$|~$|^\.#|^#.*#$|___jb_(?:tmp|old)___$|^(?:\.DS_Store|Thumbs\.db|desktop\.ini)$/;
const executableBit = 0o100;

/** Watches the inputs of a run: files, and folders with all that a build would send of them. */
export class InputWatcher implements Disposable {
  private readonly machine: WatchMachine;
  private readonly listener: InputListener;
  private inputs: readonly Input[] = [];
  private watches = new DisposableStore();
  /** Each watched file as it was last seen. */
  private readonly seen = new Map<string, FileFacts>();
  private readonly mutex = createMutex();

  constructor(machine: WatchMachine, listener: InputListener) {
    this.machine = machine;
    this.listener = listener;
  }

  /**
   * Replaces the inputs, which need not exist. One that is new here and has changed since `readMs` counts as a change,
   * because the run may have read it before. Await each call before the next one.
   */
  async watch(root: string, paths: readonly string[], readMs: number): Promise<void> {
    const { files } = this.machine;
    const inputs = await Promise.all([...new Set(paths)].sort().map((path) => readInput(files, path)));
    if (jsonEqual(inputs, this.inputs)) return;
    const added = inputs.filter((input) => !this.inputs.some((old) => jsonEqual(old, input)));
    const matters = matcherOf(files, inputs);
    const mattered = matcherOf(files, this.inputs);

    const { onError } = this.listener;
    const onChange = (path: string): void => void this.mutex(() => this.notice(path)).catch(onError);
    const watches = new DisposableStore();
    for (const top of topFolders(files, await withoutLinks(files, root), inputs))
      watches.add(await this.machine.watchTree(top, { onChange, onError, matters }));
    if (this.watches.isDisposed) return watches.dispose();
    this.watches.dispose();
    this.watches = watches;
    this.inputs = inputs;

    let changed: string | undefined;
    for (const input of added)
      for await (const [path, facts] of walk(files, input.path, matters)) {
        if (!this.seen.has(path)) this.seen.set(path, facts);
        if (facts.modifiedMs > readMs && !mattered(path)) changed ??= path;
      }
    if (changed !== undefined) this.listener.onChange(changed);
  }

  dispose(): void {
    this.watches.dispose();
  }

  private async notice(path: string): Promise<void> {
    const before = this.seen.get(path);
    const now = await this.machine.files.stat(path).catch(() => undefined);
    if (now === undefined) this.seen.delete(path);
    else this.seen.set(path, now);
    const isChmod = before !== undefined && now !== undefined && differsOnlyInRights(before, now);
    if (!isChmod && !this.watches.isDisposed) this.listener.onChange(path);
  }
}

/** True if only the mode has changed. The bit `x` does not count, because it decides whether a script starts. */
function differsOnlyInRights(before: FileFacts, now: FileFacts): boolean {
  const changedBits = before.mode ^ now.mode;
  const hasSameContent = before.modifiedMs === now.modifiedMs && before.sizeBytes === now.sizeBytes;
  return hasSameContent && changedBits !== 0 && (changedBits & executableBit) === 0;
}

async function readInput(files: Files, given: string): Promise<Input> {
  const path = await withoutLinks(files, given);
  if ((await files.stat(path))?.isFolder !== true) return { path, ignored: undefined };
  const bytes = await files.read(files.join(path, '.dockerignore')).catch(() => new Uint8Array());
  return { path, ignored: decodeTextFile(bytes) };
}

/** The project's folder, and one for what is outside it. So an input is seen again after its folder was replaced. */
function topFolders(files: Files, root: string, inputs: readonly Input[]): readonly string[] {
  const folders = inputs.map(({ path, ignored }) => (ignored === undefined ? files.resolve(path, '..') : path));
  const all = [...new Set([root, ...folders])];
  return all.filter((folder) => !all.some((other) => other !== folder && isInFolder(files, other, folder)));
}

/** Returns a test for the inputs, the folders on the way to them, and what counts below them. */
function matcherOf(files: Files, inputs: readonly Input[]): (path: string) => boolean {
  const named = new Set<string>();
  for (const input of inputs)
    for (let path = input.path; !named.has(comparablePath(path)); path = files.resolve(path, '..'))
      named.add(comparablePath(path));
  const folders = inputs.flatMap(({ path, ignored }) =>
    ignored === undefined ? [] : { path, filter: filterOf(ignored) },
  );

  return (path) =>
    named.has(comparablePath(path)) ||
    folders.some(({ path: folder, filter }) => {
      const names = namesBelow(files, folder, path);
      if (names === undefined || names.some((name) => unwatchedFolders.has(name) || editorFile.test(name)))
        return false;
      const below = names.join('/');
      return below === '.dockerignore' || !filter.isIgnored(below) || filter.mayKeepInside(below);
    });
}

function filterOf(ignored: string): PathFilter {
  try {
    return readDockerignore(ignored);
  } catch {
    return readDockerignore(''); // the run has told of the mistake
  }
}

/** What matters at a path and below it, without links. A folder comes after its content. */
async function* walk(
  files: Files,
  path: string,
  matters: (path: string) => boolean,
): AsyncIterable<readonly [string, FileFacts]> {
  const facts = matters(path) && (await files.linkTarget(path)) === undefined ? await files.stat(path) : undefined;
  if (facts === undefined) return;
  for (const name of facts.isFolder ? await files.list(path).catch(() => []) : [])
    yield* walk(files, files.join(path, name), matters);
  yield [path, facts];
}
