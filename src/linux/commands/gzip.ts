import { mayRead } from '../kernel/files/file-rights.ts';
import { FileError } from '../kernel/files/inodes.ts';
import { joinPath } from '../kernel/files/path.ts';
import { isDescriptorPath } from '../kernel/process/open-path.ts';
import type { Process, Program } from '../kernel/process/process.ts';
import { takeStep } from '../lib/cpu-and-memory.ts';
import { complainAbout, hasBusybox, programName } from '../lib/error-messages.ts';
import { chunksOf, inputsOf } from '../lib/input.ts';
import { writeTo } from '../lib/output.ts';
import { type Options, optionsOf } from '../lib/parse-options.ts';
import { replaceFile } from '../lib/replace-file.ts';
import { GzipError, recoded, unzipped } from '../lib/zlib.ts';

const longNames = {
  stdout: 'c',
  decompress: 'd',
  force: 'f',
  keep: 'k',
  test: 't',
  quiet: 'q',
  verbose: 'v',
  recursive: 'r',
  'no-name': 'n',
  fast: '1',
  best: '9',
};
const noEffect = { n: 'the name and the time are never stored' };

const zippedSuffix = /(?<=[^/])(?:[.-]g?z|_z|\.t[ga]z)$/i;

/** gzip, gunzip and zcat. A file is removed only after its replacement is complete. Exit code 2 means a warning. */
export const gzip: Program = async (process) => {
  const options = optionsOf(process, 'cdfknqrtv123456789', longNames, noEffect);
  const run = new GzipRun(process, options);
  for (const path of inputsOf(options.operands)) await run.visit(path);
  return run.status;
};

class GzipRun {
  status = 0;
  private readonly process: Process;
  private readonly options: Options;
  private readonly name: string;
  private readonly compresses: boolean;
  private readonly replacesFiles: boolean;
  private readonly verbosity: 'q' | 'v' | undefined;

  constructor(process: Process, options: Options) {
    this.process = process;
    this.options = options;
    this.name = programName(process);
    this.compresses = this.name === 'gzip' && !options.has('d', 't');
    this.replacesFiles = this.name !== 'zcat' && !options.has('c', 't');
    this.verbosity = options.last('q', 'v');
  }

  /** Handles one operand, and reports its errors. */
  async visit(given: string): Promise<void> {
    const { process, options } = this;
    const { files } = process.system;
    await takeStep(process);
    try {
      if (given === '-' || isDescriptorPath(given)) return await this.print(given);
      const path =
        this.compresses || zippedSuffix.test(given) || files.find(process.path(given), false) ? given : `${given}.gz`;
      const { node } = files.get(process.path(path), !this.replacesFiles || options.has('f') || hasBusybox(process));
      if (node.kind === 'link') throw new FileError('ELOOP');
      files.checkAccess(process.path(path), mayRead);
      if (node.kind === 'folder') {
        if (!options.has('r')) return await this.warn(`${path} is a directory -- ignored`);
        for (const name of files.list(process.path(path))) await this.visit(joinPath(path, name));
      } else if (this.replacesFiles) await this.replace(path);
      else if (!options.has('t') || !options.has('r') || (await this.hasFittingName(path))) await this.print(path);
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
    const { process, options } = this;
    const ratio = await this.convert(path, options.has('f'), async (chunk) =>
      options.has('t') ? undefined : process.write(1, chunk),
    );
    if (this.verbosity === 'v') await process.complain(`${path}:\t${options.has('t') ? ' OK' : ratio}`);
  }

  private async replace(path: string): Promise<void> {
    const { process, options } = this;
    const { files } = process.system;
    const { node } = files.get(process.path(path));
    if (node.kind !== 'file') return this.warn(`${path} is not a directory or a regular file - ignored`);
    if ((node.names ?? 1) > 1 && !options.has('f') && !hasBusybox(process))
      return this.warn(`${path} has other links -- file ignored`);
    if (!(await this.hasFittingName(path))) return;
    const target = this.compresses
      ? `${path}.gz`
      : path.replace(zippedSuffix, (suffix) => (/t/i.test(suffix) ? '.tar' : ''));
    if (!options.has('f') && files.find(process.path(target), false) !== undefined)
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
    if (!options.has('k')) files.remove(process.path(path));
    if (this.verbosity === 'v')
      await process.complain(`${path}:\t${ratio} -- ${options.has('k') ? 'created' : 'replaced with'} ${target}`);
  }

  /** False for a name that says that the work is done already. */
  private async hasFittingName(path: string): Promise<boolean> {
    const { process, options, verbosity } = this;
    const suffix = zippedSuffix.exec(path)?.[0];
    if (this.compresses ? suffix === undefined || options.has('f') || hasBusybox(process) : suffix !== undefined)
      return true;
    if (verbosity === 'q' || (verbosity === undefined && options.has('r'))) return false;
    if (this.compresses) await process.complain(`gzip: ${path} already has ${suffix} suffix -- unchanged`);
    else await this.warn(`${path}: unknown suffix -- ignored`);
    return false;
  }

  /** Resolves with the space that compression saves, as a percentage. Throws GzipError and FileError. */
  private async convert(
    path: string,
    copiesPlain: boolean,
    write: (chunk: Uint8Array) => Promise<void>,
  ): Promise<string> {
    const { process, options, compresses } = this;
    let [readBytes, writtenBytes] = [0, 0];
    async function* counted(): AsyncGenerator<Uint8Array> {
      for await (const chunk of chunksOf(process, path)) {
        readBytes += chunk.length;
        yield chunk;
      }
    }
    const chunks = compresses
      ? recoded(process, counted(), 'compress', Number(options.last(...'123456789') ?? 6))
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
    if (ignoresQuiet || this.verbosity !== 'q') await this.process.complain(`${this.name}: ${message}`);
    this.status ||= hasBusybox(this.process) ? 1 : 2;
  }
}
