/** Where cp, mv and ln put each of their sources. */
import { type FileSystemNode, unlessFileError } from '../kernel/files/inodes.ts';
import { baseName, foldName, joinPath } from '../kernel/files/path.ts';
import type { Process } from '../kernel/process/process.ts';
import { OperandError } from './file-operands.ts';
import { UsageError } from './command/index.ts';
import { isSameEntry } from './same-file.ts';

/** The operands `SOURCE TARGET` or `SOURCE… FOLDER`. Paths are as the user wrote them. */
export class Destinations {
  readonly sources: readonly string[];
  private readonly process: Process;
  private readonly target: string;
  private readonly isFolder: boolean;
  /** What this command has made, by the path as a disk sees it that ignores case. */
  private readonly made = new Map<string, { readonly source: string; readonly path: string }[]>();

  /** `enters` says which targets take the sources inside. Throws UsageError. */
  constructor(process: Process, operands: readonly string[], enters: 'none' | 'folder' | 'folder-or-link') {
    if (operands.length < 2) throw new UsageError('missing file operand');
    if (enters === 'none' && operands.length > 2) throw new UsageError(`extra operand '${operands[2]}'`);
    this.process = process;
    this.sources = operands.slice(0, -1);
    this.target = operands.at(-1) ?? '';
    const found = unlessFileError(() => process.system.files.find(process.path(this.target), enters !== 'folder'));
    this.isFolder = enters !== 'none' && found?.node.kind === 'folder';
    if (this.sources.length > 1 && !this.isFolder) throw new UsageError(`target '${this.target}' is not a directory`);
  }

  pathFor(source: string): string {
    const name = baseName(source);
    return this.isFolder ? joinPath(this.target, name === '..' || name === '/' ? '.' : name) : this.target;
  }

  /** Notes that a source has arrived. */
  add(source: string): void {
    const path = this.pathFor(source);
    if (this.earlierSource(source) === undefined)
      this.made.set(foldName(path), [...(this.made.get(foldName(path)) ?? []), { source, path }]);
  }

  /** The source that this command has already put where `source` would go. */
  earlierSource(source: string): string | undefined {
    const path = this.pathFor(source);
    return this.made.get(foldName(path))?.find((made) => isSameEntry(this.process, made.path, path))?.source;
  }

  /** Throws OperandError if a source would replace an earlier one. */
  checkUnused(source: string): void {
    if (this.earlierSource(source) !== undefined)
      throw new OperandError(`will not overwrite just-created '${this.pathFor(source)}' with '${source}'`);
  }
}

/** Throws OperandError if only one of a source and its existing destination is a folder. */
export function checkKinds(from: string, source: FileSystemNode, to: string, old: FileSystemNode): void {
  if (source.kind === 'folder' && old.kind !== 'folder')
    throw new OperandError(`cannot overwrite non-directory '${to}' with directory '${from}'`);
  if (source.kind !== 'folder' && old.kind === 'folder')
    throw new OperandError(`cannot overwrite directory '${to}' with non-directory`);
}

/** The error for a source that is its own destination. */
export const sameFileError = (from: string, to: string): OperandError =>
  new OperandError(`'${from}' and '${to}' are the same file`);
