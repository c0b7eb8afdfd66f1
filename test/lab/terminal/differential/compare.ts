import { execFile, spawnSync } from 'node:child_process';
import path from 'node:path';
import { promisify } from 'node:util';
import { build } from 'esbuild';
import { createOrdinaryUser } from '../../../ordinary-user.ts';
import { commands } from '../../../../src/linux/commands/index.ts';
import { needsValue } from '../../../../src/linux/lib/command/getopt.ts';
import { commandOf, flag } from '../../../../src/linux/lib/index.ts';
import { contentCommands } from './content-commands.ts';
import { fileCommands } from './file-commands.ts';
import type { DeclaredFlag } from './generator.ts';
import type { Report, Request } from './worker.ts';

/** Each command that writes, with its generator and the flags that it declares. */
export const writingCommands = await Promise.all(
  Object.entries({ ...contentCommands, ...fileCommands }).map(async ([name, generator]) => ({
    name,
    generator,
    flags: await declaredFlags(name),
  })),
);

/** Without those that the lab warns of. Operands such as dd's `bs=BYTES` count as long flags. */
async function declaredFlags(name: string): Promise<DeclaredFlag[]> {
  const program = commands.get(name);
  if (program === undefined) return []; // syntax of the shell
  const command = await commandOf(program);
  if (command === undefined) throw new Error(`${name} is not a typed command`);
  const operands = command.details?.match(/(?<=^ +)\w+(?==)/gm) ?? [];
  return [
    ...flag.optionsIn(command.flags ?? {}),
    ...operands.flatMap((word) => flag.text(`--${word} VALUE`, '').options),
  ]
    .filter(({ unused }) => unused !== 'warns')
    .flatMap((option) => {
      const { spellings, placeholder } = option;
      const value = placeholder === undefined ? 'none' : needsValue(option) ? 'required' : 'optional';
      const long = spellings.filter((each, at) => at > 0 && each.length > 2);
      return spellings
        .filter((each) => !long.includes(each))
        .map((first) => ({ name: first.replace(/^-+/, ''), spellings: [first, ...long], value }));
    });
}

/** Why the comparison can't run on this machine, if so. The tools change details between versions, such as `cp -n`. */
export function missingOriginals(): string | undefined {
  const versions =
    process.platform === 'linux'
      ? spawnSync('bash', ['-c', 'cp --version; awk -W version'], { encoding: 'utf8' }).stdout
      : '';
  return /GNU coreutils\) 9\.1\n.*mawk/s.test(versions)
    ? undefined
    : "needs Debian 12's tools: GNU coreutils 9.1 and mawk";
}

/** Runs random lines in bash and in the lab's terminal. SEED, SEEDS, FIRST_SEED and COMMANDS choose others. */
export async function compareWithBash(count: number, firstSeed = 1): Promise<Report> {
  const { SEED, SEEDS, FIRST_SEED, COMMANDS } = process.env;
  const chosen = writingCommands.filter(({ name }) => COMMANDS?.split(',').includes(name) ?? true);
  const request: Request = {
    firstSeed: Number(SEED ?? FIRST_SEED ?? firstSeed),
    count: Number(SEEDS ?? (SEED && COMMANDS ? 1 : count)),
    commands: chosen.map(({ name, flags }) => [name, flags]),
  };
  const user = await createOrdinaryUser([]);
  try {
    const outfile = path.join(user.folder, 'worker.cjs');
    await build({
      entryPoints: [path.join(import.meta.dirname, 'worker.ts')],
      outfile,
      bundle: true,
      platform: 'node',
      logLevel: 'error',
    });
    user.own(outfile);
    const running = promisify(execFile)(user.nodePath, [outfile], {
      ...user.spawnOptions,
      cwd: user.makeFolder(),
      maxBuffer: 2 ** 26,
    });
    running.child.stdin?.end(JSON.stringify(request));
    return JSON.parse((await running).stdout);
  } finally {
    user.remove();
  }
}
