import { mayRead } from '../kernel/files/file-rights.ts';
import { FileError } from '../kernel/files/inodes.ts';
import { joinPath } from '../kernel/files/path.ts';
import { isDescriptorPath } from '../kernel/process/open-path.ts';
import type { Process } from '../kernel/process/process.ts';
import { takeStep } from '../lib/cpu-and-memory.ts';
import { complainAbout, hasBusybox, programName } from '../lib/error-messages.ts';
import { chunksOf, inputsOf } from '../lib/input.ts';
import { writeTo } from '../lib/output.ts';
import { type DescribedProgram, defineCommand, flag, type Flag } from '../lib/command/index.ts';
import { replaceFile } from '../lib/replace-file.ts';
import { GzipError, recoded, unzipped } from '../lib/zlib.ts';

const zippedSuffix = /(?<=[^/])(?:[.-]g?z|_z|\.t[ga]z)$/i;

interface Settings {
  readonly compresses: boolean;
  readonly replacesFiles: boolean;
  readonly tests: boolean;
  readonly keeps: boolean;
  readonly forces: boolean;
  readonly isRecursive: boolean;
  readonly verbosity: 'quiet' | 'verbose' | undefined;
  readonly level: number;
}

const levelSpellings = ['-1 --fast', '-2', '-3', '-4', '-5', '-6', '-7', '-8', '-9 --best'];
const levels = flag.lastOf(
  Object.fromEntries(levelSpellings.map((syntax, at) => [at + 1, flag.boolean(syntax, `Compress at level ${at + 1}`)])),
);
const noLevels = flag.group({ levels: flag.noEffect(levelSpellings.join(), 'nothing is compressed') }, () => undefined);

export const gzip = gzipCommand('Compress each FILE into FILE.gz', levels);

export const gunzip = gzipCommand('Decompress each FILE.gz into FILE', noLevels);

export const zcat = gzipCommand('Print the contents of compressed files', noLevels);

/** A file is removed only after its replacement is complete. Exit code 2 means a warning. */
function gzipCommand(summary: string, levelFlags: Flag<string | undefined>): DescribedProgram {
  return defineCommand({
    summary,
    usage: '[FILE]...',
    flags: {
      toStdout: flag.boolean('-c --stdout', 'Print the result, and leave the files as they are'),
      decompresses: flag.boolean('-d --decompress', 'Decompress'),
      tests: flag.boolean('-t --test', 'Only check compressed files for damage'),
      keeps: flag.boolean('-k --keep', "Don't remove the input files"),
      forces: flag.boolean('-f --force', 'Overwrite files, and accept links and unexpected input'),
      isRecursive: flag.boolean('-r --recursive', 'Take all files in directories'),
      verbosity: flag.lastOf({
        quiet: flag.boolean('-q --quiet', 'Hide warnings'),
        verbose: flag.boolean('-v --verbose', 'Name each file, with the space saved'),
      }),
      level: levelFlags,
      noName: flag.noEffect('-n --no-name', 'the name and the time are never stored'),
    },
    async run(process, { toStdout, decompresses, tests, keeps, forces, isRecursive, verbosity, level }, operands) {
      const name = programName(process);
      const run = new GzipRun(process, {
        compresses: name === 'gzip' && !decompresses && !tests,
        replacesFiles: name !== 'zcat' && !toStdout && !tests,
        tests,
        keeps,
        forces,
        isRecursive,
        verbosity,
        level: Number(level ?? 6),
      });
      for (const path of inputsOf(operands)) await run.visit(path);
      return run.status;
    },
  });
}

class GzipRun {
  status = 0;
  private readonly process: Process;
  private readonly settings: Settings;
  private readonly name: string;

  constructor(process: Process, settings: Settings) {
    this.process = process;
    this.settings = settings;
    this.name = programName(process);
  }

  /** Handles one operand, and reports its errors. */
  async visit(given: string): Promise<void> {
    const { process, settings } = this;
    const { files } = process.system;
    await takeStep(process);
    try {
      if (given === '-' || isDescriptorPath(given)) return await this.print(given);
      const path =
        settings.compresses || zippedSuffix.test(given) || files.find(process.path(given), false)
          ? given
          : `${given}.gz`;
      const { node } = files.get(process.path(path), !settings.replacesFiles || settings.forces || hasBusybox(process));
      if (node.kind === 'link') throw new FileError('ELOOP');
      files.checkAccess(process.path(path), mayRead);
      if (node.kind === 'folder') {
        if (!settings.isRecursive) return await this.warn(`${path} is a directory -- ignored`);
        for (const name of files.list(process.path(path))) await this.visit(joinPath(path, name));
      } else if (settings.replacesFiles) await this.replace(path);
      else if (!settings.tests || !settings.isRecursive || (await this.hasFittingName(path))) await this.print(path);
    } catch (error) {
      if (!(error instanceof GzipError)) this.status = await complainAbout(process, given, error);
      else if (hasBusybox(process))
        this.status = await process.complain(
          `${this.name}: ${error.message.replace('not in gzip format', 'invalid magic')}`,
        );
      else this.status = await process.complain(`gzip: ${given === '-' ? 'stdin' : given}: ${error.message}`);
    }
  }

  private async print(path: string): Promise<void> {
    const { process, settings } = this;
    const ratio = await this.convert(path, settings.forces, async (chunk) =>
      settings.tests ? undefined : process.write(1, chunk),
    );
    if (settings.verbosity === 'verbose') await process.complain(`${path}:\t${settings.tests ? ' OK' : ratio}`);
  }

  private async replace(path: string): Promise<void> {
    const { process, settings } = this;
    const { files } = process.system;
    const { node } = files.get(process.path(path));
    if (node.kind !== 'file') return this.warn(`${path} is not a directory or a regular file - ignored`);
    if ((node.names ?? 1) > 1 && !settings.forces && !hasBusybox(process))
      return this.warn(`${path} has other links -- file ignored`);
    if (!(await this.hasFittingName(path))) return;
    const target = settings.compresses
      ? `${path}.gz`
      : path.replace(zippedSuffix, (suffix) => (/t/i.test(suffix) ? '.tar' : ''));
    if (!settings.forces && files.find(process.path(target), false) !== undefined)
      return this.warn(
        hasBusybox(process) ? `can't open '${target}': File exists` : `${target} already exists; not overwritten`,
        true,
      );
    let ratio = '';
    await replaceFile(
      process,
      target,
      async (file) => {
        ratio = await this.convert(path, false, (chunk) => writeTo(process, file, chunk));
      },
      { replaces: 'name', mode: node.mode, modifiedAtMs: node.modifiedAtMs },
    );
    if (!settings.keeps) files.remove(process.path(path));
    if (settings.verbosity === 'verbose')
      await process.complain(`${path}:\t${ratio} -- ${settings.keeps ? 'created' : 'replaced with'} ${target}`);
  }

  /** False for a name that says that the work is done already. */
  private async hasFittingName(path: string): Promise<boolean> {
    const { process, settings } = this;
    const { verbosity } = settings;
    const suffix = zippedSuffix.exec(path)?.[0];
    if (settings.compresses ? suffix === undefined || settings.forces || hasBusybox(process) : suffix !== undefined)
      return true;
    if (verbosity === 'quiet' || (verbosity === undefined && settings.isRecursive)) return false;
    if (settings.compresses) await process.complain(`gzip: ${path} already has ${suffix} suffix -- unchanged`);
    else await this.warn(`${path}: unknown suffix -- ignored`);
    return false;
  }

  /** Resolves with the space that compression saves, as a percentage. Throws GzipError and FileError. */
  private async convert(
    path: string,
    copiesPlain: boolean,
    write: (chunk: Uint8Array) => Promise<void>,
  ): Promise<string> {
    const { process, settings } = this;
    const { compresses, level } = settings;
    let [readBytes, writtenBytes] = [0, 0];
    async function* counted(): AsyncGenerator<Uint8Array> {
      for await (const chunk of chunksOf(process, path)) {
        readBytes += chunk.length;
        yield chunk;
      }
    }
    const chunks = compresses
      ? recoded(process, counted(), 'compress', level)
      : unzipped(process, counted(), copiesPlain ? 'copy' : 'refuse');
    for await (const chunk of chunks) {
      writtenBytes += chunk.length;
      await write(chunk);
    }
    const [plain, zipped] = compresses ? [readBytes, writtenBytes] : [writtenBytes, readBytes];
    const frameBytes = 18;
    return `${(plain && 100 * (1 - (zipped - frameBytes) / plain)).toFixed(1).padStart(5)}%`;
  }

  private async warn(message: string, ignoresQuiet = false): Promise<void> {
    if (ignoresQuiet || this.settings.verbosity !== 'quiet') await this.process.complain(`${this.name}: ${message}`);
    this.status ||= hasBusybox(this.process) ? 1 : 2;
  }
}
