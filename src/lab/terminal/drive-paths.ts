import type { Translate } from '../../base/index.ts';
import { readTypedLine, showInvisible } from '../../formats/index.ts';
import { type FileSystem, unlessFileError } from '../../linux/kernel/index.ts';
import { lineLengthMax, mapWords, mountedDrives, pathFromWindows } from './windows-paths.ts';

/**
 * A path on a drive as Git Bash, WSL or Cygwin write it, with what may stand before it: `/d/k8s`, `--file="/mnt/d/a b"`.
 * The groups are the option, the quote, the drive's folder, its letter and the rest of the path.
 */
const drivePath = /^((?:[\w,.=-]*=)?@?)(['"]?)\/?(\/(?:mnt\/|cygdrive\/)?([c-z]))(\/[^'":,]*)?(?=['":,]|$)/i;
/** A missing file is a normal answer for such a command. */
const fileTest = /^(?:(?:if|elif|while|until|!) )*(?:test|\[\[?) /;

/**
 * Explains paths such as `/d/k8s` after a typed line has looked for them in vain. The word alone is not enough: it may
 * be a script of sed, a key of etcd or a path in a container.
 */
export class DrivePathHints {
  private readonly t: Translate;
  private readonly files: FileSystem;
  private line = '';
  /** The drives' folders that the line names, and those of them that a command has looked for. */
  private named: ReadonlySet<string> = new Set();
  private readonly sought = new Set<string>();

  constructor(t: Translate, files: FileSystem) {
    this.t = t;
    this.files = files;
  }

  /** Call this before a typed line runs. */
  startLine(line: string): void {
    const commands = line.length > lineLengthMax ? [] : readTypedLine(line);
    const words = commands
      .filter(({ text }) => !fileTest.test(text))
      .flatMap((command) => [...command.words, ...command.redirections]);
    this.line = line;
    this.named = new Set(words.flatMap((word) => driveFolderOf(word) ?? []));
    this.sought.clear();
  }

  /** Call this with each path that the file system looks up. */
  noteLookup(file: string): void {
    const folder = this.named.size === 0 ? undefined : driveFolderOf(file);
    if (folder !== undefined && this.named.has(folder)) this.sought.add(folder);
  }

  /** The hint for the line that has ended, if it needs one. */
  endLine(exitCode: number): string | undefined {
    const { t, files } = this;
    this.named = new Set();
    const isMistake = (folder: string): boolean =>
      unlessFileError(() => files.find(folder)) === undefined
        ? exitCode !== 0
        : mountedDrives(files).includes(folder.slice(-1).toUpperCase()); // `mkdir -p` has made it, but not on the drive
    const mistaken = [...this.sought].filter(isMistake);
    if (mistaken[0] === undefined) return undefined;

    const corrected = mapWords(this.line, (word) =>
      mistaken.includes(driveFolderOf(word) ?? '') ? withTerminalPath(files, word) : word,
    );
    if (corrected !== this.line)
      return t(
        'hint: this shell has no drives such as {0}. Try this instead: {1}',
        mistaken[0],
        showInvisible(corrected.replaceAll('\\\n', '').trim()),
      );
    const folders = [...files.mounts.keys()].filter((at) => /^\/(?:workspaces|lessons)\//.test(at));
    return t(
      'hint: this shell has no drives such as {0}, and sees only your workspace. Use a path in: {1}',
      mistaken[0],
      folders.join(', ') || '~',
    );
  }
}

/** The drive's folder in a word such as `/d/k8s`. */
export const driveFolderOf = (word: string): string | undefined => drivePath.exec(word)?.[3];

/** Returns the word itself if its path is in no mounted folder. */
function withTerminalPath(files: FileSystem, word: string): string {
  return word.replace(drivePath, (all, option: string, quote: string, _folder, letter: string, rest: string = '/') => {
    const inside = pathFromWindows(files, `${letter}:${rest}`);
    if (inside === undefined) return all;
    return option + quote + (quote === '' ? inside.replaceAll(' ', '\\ ') : inside);
  });
}
