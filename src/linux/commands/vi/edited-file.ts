import { mayWrite } from '../../kernel/files/file-rights.ts';
import { FileError } from '../../kernel/files/inodes.ts';
import type { Process } from '../../kernel/process/process.ts';
import { modeOf } from '../../lib/file-operands.ts';
import { replaceFile } from '../../lib/replace-file.ts';
import { isSameFile } from '../../lib/same-file.ts';
import { fail } from './errors.ts';
import { type DecodedFile, decodeFile } from './file-format.ts';
import { viLengthMax } from './text/limits.ts';

/** What came of `:w`: the edited file was written, a copy, or nothing. */
export interface SaveResult {
  readonly wrote: 'file' | 'copy' | 'nothing';
  readonly message: string;
}

/** The file that vi has open. Without `!`, it overwrites nothing that the user has not seen. */
export class EditedFile {
  /** Empty if the text has no file yet. */
  name: string;
  readonly decoded: DecodedFile;
  private readonly process: Process;
  private readonly isReadOnly: boolean;
  /** What was last read or written. */
  private bytes: Uint8Array;

  /** Throws FileError. */
  constructor(process: Process, name: string, isReadOnly: boolean) {
    this.process = process;
    this.name = name;
    this.isReadOnly = isReadOnly;
    const { files } = process.system;
    const found = name === '' ? undefined : files.find(process.path(name));
    this.bytes = found === undefined ? new Uint8Array() : files.readFile(process.path(name)).slice(0, viLengthMax + 1);
    if (this.bytes.length > viLengthMax) throw new FileError('EFBIG', `${name} is too long for this lab's vi`);
    this.decoded = decodeFile(this.bytes);
  }

  /** Reads another file, or this one again. Throws ViError. */
  open(typedName: string, mustExist: boolean): EditedFile {
    const { process } = this;
    const name = this.expandHome(typedName);
    try {
      if (mustExist) process.system.files.get(process.path(name));
      return new EditedFile(process, name, this.isReadOnly);
    } catch (error) {
      if (error instanceof FileError) fail(`'${name}' ${error.message}`);
      throw error;
    }
  }

  /** Writes the text to this file or another one. */
  async save(text: string, typedName: string, isForced: boolean, format: string): Promise<SaveResult> {
    const { process } = this;
    const name = this.expandHome(typedName);
    const bytes = name === '' ? 'No current filename' : this.decoded.encode(text, format);
    if (typeof bytes === 'string') return { wrote: 'nothing', message: bytes };
    const isOwn = name === this.name || isSameFile(process, name, this.name);
    try {
      const found = process.system.files.find(process.path(name));
      const isLocked = found !== undefined && this.isLocked(found.path);
      const objection =
        found?.node.kind !== 'file' || isForced ? undefined : this.objection(found.path, isOwn, isLocked);
      if (objection !== undefined) return { wrote: 'nothing', message: `${objection} (add ! to override)` };
      await replaceFile(process, isLocked ? found.path : name, bytes, { replaces: isLocked ? 'name' : 'content' });
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      return { wrote: 'nothing', message: `'${name}' ${error.message}` };
    }
    const message = `'${name}' ${text.split('\n').length - 1}L, ${bytes.length}C`;
    if (!isOwn && this.name !== '') return { wrote: 'copy', message };
    this.name ||= name;
    this.bytes = bytes;
    return { wrote: 'file', message };
  }

  private expandHome(name: string): string {
    return name.replace(/^~(?=\/)/, () => this.process.variable('HOME') ?? '~');
  }

  private objection(path: string, isOwn: boolean, isLocked: boolean): string | undefined {
    if (!isOwn) return 'File exists';
    const { files } = this.process.system;
    const now = files.readFile(path);
    if (now.length !== this.bytes.length || now.some((byte, at) => byte !== this.bytes[at]))
      return 'File has changed since it was read';
    return this.isReadOnly || isLocked || (modeOf(files.get(path).node) & 0o222) === 0
      ? 'File is read-only'
      : undefined;
  }

  /** True if the file's mode forbids writing. Throws FileError if something else does. */
  private isLocked(path: string): boolean {
    try {
      this.process.system.files.checkAccess(path, mayWrite);
      return false;
    } catch (error) {
      if (error instanceof FileError && error.code === 'EACCES') return true;
      throw error;
    }
  }
}
