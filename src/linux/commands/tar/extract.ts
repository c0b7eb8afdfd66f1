import { serverText, type TarMember } from '../../../base/index.ts';
import type { FileSystem } from '../../kernel/files/file-system.ts';
import { FileError, unlessFileError } from '../../kernel/files/inodes.ts';
import { baseName, folderName, joinPath, withoutEndSlashes } from '../../kernel/files/path.ts';
import type { OpenFile } from '../../kernel/process/open-file.ts';
import { giveWay } from '../../lib/cpu-and-memory.ts';
import { writeTo } from '../../lib/output.ts';
import { replaceFile } from '../../lib/replace-file.ts';
import { isSameFile } from '../../lib/same-file.ts';
import { pathBelow, type TarRun } from './run.ts';

const hasDotDot = (name: string): boolean => name.split('/').includes('..');

/** Writes members to the disk. A member that fails leaves the old file of its name whole. */
export class Extraction {
  private readonly run: TarRun;
  private readonly files: FileSystem;
  private readonly umask: number;
  /** Links that may lead out of the folder are made last, so that no member is written through them. */
  private readonly lateLinks = new Map<string, TarMember>();
  /** Folders get their modes and times last, because they may be read-only. */
  private readonly folders = new Map<string, TarMember>();

  constructor(run: TarRun) {
    const { process, settings } = run;
    this.run = run;
    this.files = process.system.files;
    const chosen = settings.permissions;
    this.umask = (chosen === undefined ? this.files.user.uid === 0 : chosen === 'stored') ? 0 : process.umask | 0o7000;
  }

  /** Extracts one member below a folder, and reports its errors. */
  async add(member: TarMember, folder: string): Promise<void> {
    const { run } = this;
    if (hasDotDot(member.name) && !run.settings.keepsAbsoluteNames)
      return run.fail(`${member.name}: Member name contains '..'`);
    const path = await this.pathOf(member.name, folder);
    if (path === '') return;
    await run.list(member);
    if (!'01257'.includes(member.flag))
      return run.fail(serverText('{0}: this lab extracts no sparse files, pipes or devices', member.name));
    if (run.settings.toStdout) for (const part of member.parts) await run.process.write(1, part);
    else await run.attempt(member.name, 'open', () => this.create(member, path, folder));
  }

  /** Call this after the last member, also if the archive is damaged. */
  async finish(): Promise<void> {
    const { run, files } = this;
    for (const [path, member] of this.lateLinks)
      await run.attempt(member.name, 'create symlink', () => {
        if (this.realPath(path) !== path) throw new FileError('ENOTDIR'); // it would lead through an earlier one
        this.makeLink(member, path);
      });
    for (const [path, { name, mode, modifiedMs }] of [...this.folders].reverse())
      await run.attempt(name, 'change mode', () => {
        if (files.find(path, false)?.node.kind !== 'folder' || this.realPath(path) !== path) return;
        // A volume's root may belong to another user. That must not fail a copy into it.
        if (!run.settings.touches) unlessFileError(() => files.setModified(path, modifiedMs));
        unlessFileError(() => files.changeMode(path, mode & 0o7777 & ~this.umask));
      });
  }

  private realPath(path: string): string {
    return joinPath(this.files.get(folderName(path)).path, baseName(path));
  }

  /** Empty if --strip-components leaves nothing of the name. */
  private async pathOf(name: string, folder: string): Promise<string> {
    const relative = withoutEndSlashes(await this.run.relativeName(name));
    const { strippedCount } = this.run.settings;
    return pathBelow(
      folder,
      strippedCount === 0 ? relative : relative.split('/').filter(Boolean).slice(strippedCount).join('/'),
    );
  }

  private async create(member: TarMember, path: string, folder: string): Promise<void> {
    const { files, run } = this;
    const { process, settings } = run;
    const old = files.find(path, false);
    if (old === undefined) files.makeFolders(folderName(path), 0o777 & ~process.umask);
    if (member.flag === '5' || member.name.endsWith('/')) return this.makeFolder(member, path);
    if (old !== undefined && settings.oldFiles === 'skip') return;
    const original = member.flag === '1' ? await this.pathOf(member.target, folder) : undefined;
    if (old?.node.kind === 'file' && isSameFile(process, original, path)) return;
    if (old !== undefined && settings.oldFiles === 'keep') throw new FileError('EEXIST');
    this.lateLinks.delete(this.realPath(path));
    if (original !== undefined) files.replaceByLink(path, (at) => files.makeHardLink(original, at));
    else if (member.flag !== '2') await this.writeFile(member, path);
    else if (member.target.startsWith('/') || hasDotDot(member.target)) this.lateLinks.set(this.realPath(path), member);
    else this.makeLink(member, path);
  }

  private makeFolder(member: TarMember, path: string): void {
    const { files } = this;
    const { settings } = this.run;
    const old = files.find(path, settings.followsLinks || settings.oldFiles === 'keep') ?? files.find(path, false);
    if (old !== undefined && settings.oldFiles === 'skip') return;
    if (old !== undefined && settings.oldFiles === 'keep') {
      if (old.node.kind === 'folder') return;
      throw new FileError('EEXIST');
    }
    if (old?.node.kind !== 'folder') {
      if (old !== undefined) files.remove(path);
      files.makeFolder(path, (member.mode & 0o777 & ~this.umask) | 0o700);
    }
    this.folders.set(files.get(path).path, member);
  }

  private makeLink({ target, modifiedMs }: TarMember, path: string): void {
    const { files } = this;
    files.replaceByLink(path, (at) => files.makeLink(target, at));
    if (!this.run.settings.touches) unlessFileError(() => files.setModified(path, modifiedMs, false));
  }

  private async writeFile({ parts, mode, modifiedMs }: TarMember, path: string): Promise<void> {
    const { files } = this;
    const { process, settings } = this.run;
    const kind = files.find(path, false)?.node.kind;
    const overwrites = settings.oldFiles === 'overwrite' && (kind !== 'link' || settings.followsLinks);
    if (kind === 'folder' && !overwrites) files.remove(path); // only if it is empty
    const write = async (file: OpenFile): Promise<void> => {
      for (const part of parts) {
        await writeTo(process, file, part);
        await giveWay(process);
      }
    };
    await replaceFile(process, path, write, {
      replaces: overwrites ? 'content' : 'name',
      mode: mode & 0o7777 & ~this.umask,
      modifiedAtMs: settings.touches ? undefined : modifiedMs,
    });
  }
}
