import type { TarHeader } from '../../../base/index.ts';
import { createFileNode, FileError } from '../../kernel/files/inodes.ts';
import { joinPath, withoutEndSlashes } from '../../kernel/files/path.ts';
import type { Process } from '../../kernel/process/process.ts';
import { matchesPattern } from '../../shell/glob-pattern.ts';
import { doWork, takeStep } from '../../lib/cpu-and-memory.ts';
import { hasBusybox } from '../../lib/error-messages.ts';
import { modeText } from '../../lib/file-operands.ts';
import { type FlagUse, UsageError } from '../../lib/command/index.ts';
import type { TarSettings } from './settings.ts';

/** A name on the command line, with the absolute folder that the -C options before it lead to. */
export interface Operand {
  readonly name: string;
  readonly folder: string;
}

/** What creating and reading an archive share: the command line, the names of members, and the reports. */
export class TarRun {
  readonly process: Process;
  readonly settings: TarSettings;
  readonly archive: string;
  readonly operands: readonly Operand[];
  /** Where all -C options lead. */
  readonly folder: string;
  hasFailed = false;
  /** True if a folder lists a file that is not there, which for GNU's tar is no error. */
  hasMissedFile = false;
  private readonly removedPrefixes = new Set(['']);
  private ownerAndSizeWidth = 19;

  /** Throws UsageError. */
  constructor(process: Process, settings: TarSettings, places: readonly FlagUse<'folder' | 'operand'>[]) {
    this.process = process;
    this.settings = settings;
    this.archive = settings.archive;
    let folder = process.workingFolder;
    const operands: Operand[] = [];
    for (const { name, value } of places) {
      if (name === 'operand') operands.push({ name: value, folder });
      else folder = this.enter(folder, value);
    }
    this.folder = folder;
    this.operands = hasBusybox(process) ? operands.map(({ name }) => ({ name, folder })) : operands;
  }

  /** Reports an error after which tar goes on. */
  async fail(message: string): Promise<void> {
    this.hasFailed = true;
    await this.process.complain(`tar: ${message}`);
  }

  /** Does the work for one member, and reports a FileError. */
  async attempt(name: string, verb: string, work: () => Promise<void> | void): Promise<void> {
    await takeStep(this.process);
    try {
      await work();
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      await this.fail(`${name}: ${hasBusybox(this.process) ? '' : `Cannot ${verb}: `}${error.message}`);
    }
  }

  /** True if a pattern of --exclude matches one or more whole parts of the name. */
  async isExcluded(name: string): Promise<boolean> {
    for (const pattern of this.settings.excluded)
      if (await doWork(this.process, matchesPattern(`*/${pattern}/*`, `/${withoutEndSlashes(name)}/`))) return true;
    return false;
  }

  /** Without -P, removes the start of a name that would lead out of the folder. */
  async relativeName(name: string): Promise<string> {
    if (this.settings.keepsAbsoluteNames) return name;
    const [prefix = ''] = /^(?:(?:.*\/)?\.\.(?=\/|$))?\/*/s.exec(name) ?? [];
    const start = hasBusybox(this.process) ? "removing leading '" : 'Removing leading `';
    if (!this.removedPrefixes.has(prefix)) await this.process.complain(`tar: ${start}${prefix}' from member names`);
    this.removedPrefixes.add(prefix);
    return name.slice(prefix.length) || '.';
  }

  /** Prints a member, as far as -t and -v ask for it. */
  async list(header: TarHeader): Promise<void> {
    const { process, settings } = this;
    const { detail } = settings;
    const usesStdout = settings.toStdout || (settings.mode === 'create' && this.archive === '-');
    if (detail > 0) await process.write(usesStdout ? 2 : 1, `${detail === 1 ? header.name : this.longLine(header)}\n`);
  }

  private longLine({ name, flag, mode, sizeBytes, modifiedMs, target, owner }: TarHeader): string {
    const names = this.settings.hasNumericOwners ? undefined : owner;
    const who = `${names?.user || owner?.uid || 0}/${names?.group || owner?.gid || 0} `;
    this.ownerAndSizeWidth = Math.max(this.ownerAndSizeWidth, `${who}${sizeBytes}`.length);
    const rights = ('-hlcbdp'[Number(flag)] ?? '-') + modeText(createFileNode(undefined, undefined, mode)).slice(1);
    const time = new Date(modifiedMs || 0).toISOString().slice(0, 16).replace('T', ' ');
    const link = flag === '2' ? ` -> ${target}` : flag === '1' ? ` link to ${target}` : '';
    return `${rights} ${who}${String(sizeBytes).padStart(this.ownerAndSizeWidth - who.length)} ${time} ${name}${link}`;
  }

  private enter(from: string, name: string): string {
    try {
      const { node } = this.process.system.files.get(pathBelow(from, name));
      if (node.kind !== 'folder') throw new FileError('ENOTDIR');
      return pathBelow(from, name);
    } catch (error) {
      throw error instanceof FileError ? new UsageError(`${name}: Cannot open: ${error.message}`) : error;
    }
  }
}

/** The absolute path of a name. An empty name stays empty, so it names no file. */
export const pathBelow = (folder: string, name: string): string =>
  name === '' || name.startsWith('/') ? name : joinPath(folder, name);
