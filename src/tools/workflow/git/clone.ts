import { mkdir, mkdtemp, readFile, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { messageOf, type TarEntry, workflowText } from '../../../base/index.ts';
import { type Git, gitText } from '../../../platform/real/index.ts';
import { rm } from '../../../platform/real/systems/index.ts';
import { folderEntry, type JobContainer } from '../container/job-container.ts';
import { pathInside } from '../container/paths.ts';
import type { Repository } from './repository.ts';

/** True for a name that this system could take for `.git`, for a way out of a folder, or for a device. */
const isUnsafe = (name: string) =>
  /^(\.git|git~\d+)?[. ]*$/i.test(name.replace(/\p{Cf}/gu, '')) || // macOS ignores invisible characters
  (path.sep === '\\' && /[\\:]|^(con|prn|aux|nul|com\d|lpt\d)(\.|$)/i.test(name));

/** As on GitHub, origin offers only branches and tags. The user's stash, for one, stays at home. */
const uploadPack =
  'git -c transfer.hideRefs=refs -c transfer.hideRefs=!refs/heads -c transfer.hideRefs=!refs/tags upload-pack';

/**
 * A job's own clone. The lab has no git, so the machine's works on it, in a temporary folder. That git reads none of the
 * user's settings, and its own folder is outside the files. Those are a copy of the container's, without links.
 */
export class Clone {
  readonly repository: Repository;
  /** Where its files are in the container. */
  readonly place: string;
  readonly gitFolder: string;
  readonly git: Git;
  private readonly container: JobContainer;
  private readonly temporary: string;
  private readonly files: string;
  /** What both sides had at the last copy, by the path in the container. */
  private same = new Map<string, TarEntry>();

  private constructor(repository: Repository, container: JobContainer, place: string, temporary: string) {
    this.repository = repository;
    this.container = container;
    this.place = place;
    this.temporary = temporary;
    this.gitFolder = path.join(temporary, 'git');
    this.files = path.join(temporary, 'files');
    this.git = this.gitAt(this.files);
  }

  /** Clones the repository, without checking out. The caller must dispose of it. */
  static async create(repository: Repository, container: JobContainer, place: string): Promise<Clone> {
    const clone = new Clone(repository, container, place, await mkdtemp(path.join(tmpdir(), 'drydock-workflow-')));
    const settings = [
      'core.symlinks=false',
      'core.autocrlf=false',
      'core.longpaths=true',
      'core.quotePath=false',
      'gpg.program=/dev/null',
      `remote.origin.uploadpack=${uploadPack}`,
      'protocol.version=0', // version 2 hands out any object to whoever names its hash
    ];
    const options = ['--quiet', '--no-local', '--no-checkout', '--template=', '--origin=origin'];
    const args = [...options, ...settings.map((each) => `--config=${each}`), '--separate-git-dir', clone.gitFolder];
    try {
      await gitText(repository.program.at(clone.temporary)('clone', ...args, '--', repository.folder, clone.files));
      await rm(path.join(clone.files, '.git'));
      // The user may have amended the run's commit since.
      await gitText(clone.git('-c', 'protocol.version=2', 'fetch', '--quiet', 'origin', repository.commit));
      return clone;
    } catch (error) {
      await clone.dispose();
      if (!messageOf(error).includes('promisor remote')) throw error;
      throw new Error(
        workflowText("The lab can't check out a partial clone. Clone your repository again, without --filter."),
      );
    }
  }

  /** Git in one of the container's folders. */
  async gitIn(folder: string): Promise<Git> {
    const copy = this.copyOf(folder) ?? this.files;
    await mkdir(copy, { recursive: true });
    return this.gitAt(copy);
  }

  /** Makes the copy equal to the container's files. */
  async readContainer(): Promise<void> {
    const entries = (await this.container.get(this.place)).filter(({ type }) => type !== 'folder');
    const now = new Map(entries.map((entry) => [entry.name, entry]));
    for (const [name, old] of this.same) {
      const copy = this.copyOf(name);
      if (copy !== undefined && !isSame(old, now.get(name))) await rm(copy, { force: true });
    }
    for (const [name, entry] of now) {
      const copy = this.copyOf(name);
      if (copy === undefined || isSame(entry, this.same.get(name))) continue;
      await rm(copy, { force: true, recursive: true });
      await mkdir(path.dirname(copy), { recursive: true });
      await writeFile(copy, contentOf(entry), { mode: isProgram(entry) ? 0o755 : 0o644 });
    }
    this.same = now;
  }

  /** Gives the container what git has changed in the copy. */
  async writeContainer(nowMs: number): Promise<void> {
    const listed = (await gitText(this.git('ls-files', '--stage', '-z'))).matchAll(/(\d+) [^\t]*\t([^\0]*)\0/g);
    const modes = new Map([...listed].map(([, mode, name]) => [`${this.place}/${name}`, mode]));
    const changed: TarEntry[] = [];
    const gone: string[] = [];
    for (const name of new Set([...this.same.keys(), ...modes.keys()])) {
      const copy = this.copyOf(name);
      if (copy === undefined) continue;
      const data = await readFile(copy).catch(() => undefined); // git has removed it, or made it a folder
      const old = this.same.get(name);
      if (data === undefined) {
        if (this.same.delete(name)) gone.push(name);
      } else if (old === undefined || !data.equals(contentOf(old))) {
        const file = { name, modifiedMs: nowMs, mode: modes.get(name) === '100755' ? 0o755 : 0o644 };
        const link = { type: 'link', data: new Uint8Array(), target: data.toString() } as const;
        changed.push({ ...file, ...(modes.get(name) === '120000' ? link : { type: 'file', data }) });
      }
    }
    for (const entry of changed) this.same.set(entry.name, entry);
    await this.container.delete(gone);
    await this.container.put([folderEntry(this.place), ...changed]);
  }

  dispose(): Promise<void> {
    return rm(this.temporary, { recursive: true, force: true });
  }

  /** Where the copy of a path of the container is. Undefined if it has none. */
  private copyOf(name: string): string | undefined {
    const parts = pathInside(this.place, name)?.split('/');
    return parts === undefined || parts.some(isUnsafe) ? undefined : path.join(this.files, ...parts);
  }

  private gitAt(folder: string): Git {
    return this.repository.program.at(folder, {
      GIT_DIR: this.gitFolder,
      GIT_WORK_TREE: this.files,
      GIT_CONFIG_NOSYSTEM: '1',
      GIT_NO_REPLACE_OBJECTS: '1', // they could hide what a push changes
      GIT_ATTR_NOSYSTEM: '1',
      GIT_CONFIG_GLOBAL: undefined,
      HOME: this.temporary,
      XDG_CONFIG_HOME: undefined,
    });
  }
}

const isProgram = ({ type, mode }: TarEntry) => type === 'file' && (mode & 0o100) !== 0;
/** Git keeps a link as a file with its target. */
const contentOf = ({ type, target = '', data }: TarEntry) => (type === 'link' ? Buffer.from(target) : data);
const isSame = (a: TarEntry, b: TarEntry | undefined) =>
  b !== undefined && isProgram(a) === isProgram(b) && Buffer.compare(contentOf(a), contentOf(b)) === 0;
