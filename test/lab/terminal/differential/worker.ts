// Runs as an ordinary user, in a scratch folder. It reads a Request from standard input, and prints a Report.
import fs from 'node:fs';
import { contentCommands } from './content-commands.ts';
import { createDice } from './dice.ts';
import { takeTree, writeTree } from './disk-tree.ts';
import { fileCommands } from './file-commands.ts';
import { createDraw, type DeclaredFlag, type Generator } from './generator.ts';
import { type Difference, knownDifferences, type Result } from './known-differences.ts';
import { randomTree } from './random-tree.ts';
import { openBash, openLabShell, type TestShell } from './shells.ts';

/** Which lines to run. Each seed makes one line and its tree. The commands take turns. */
export interface Request {
  readonly firstSeed: number;
  readonly count: number;
  readonly commands: readonly (readonly [name: string, flags: readonly DeclaredFlag[]])[];
}

/** What came of them. */
export interface Report {
  /** How many lines had each result: the same success, the same failure, or a known difference. */
  readonly counts: Record<string, number>;
  readonly differences: string[];
}

async function compareLines({ firstSeed, count, commands }: Request): Promise<Report> {
  const generators = { ...contentCommands, ...fileCommands };
  const [real, ours] = [openBash(process.cwd()), openLabShell(process.cwd())];
  const report: Report = { counts: {}, differences: [] };
  for (let seed = firstSeed; seed < firstSeed + count; seed++) {
    const [command, flags] = commands[seed % commands.length] as Request['commands'][number];
    const [dice, generator] = [createDice(seed), generators[command] as Generator];
    const line = (dice.chance(0.1) ? 'umask 027; ' : '') + generator.line(createDraw(dice, generator, flags));
    const tree = randomTree(dice, line);
    const run = async (shell: TestShell, text: string): Promise<Result> => {
      writeTree(`${shell.root}/w`, tree);
      return { ...(await shell.run(text)), tree: takeTree(shell.root) };
    };
    const [bash, lab] = await Promise.all([run(real, line), run(ours, line)]);
    const paths = [...new Set([...bash.tree.keys(), ...lab.tree.keys()])].filter(
      (path) => bash.tree.get(path) !== lab.tree.get(path),
    );
    let verdict: string | undefined = bash.code === 0 ? 'same success' : 'same failure';
    if (paths.length > 0 || bash.code !== lab.code) {
      const difference = { command, line, bash, lab, paths, before: (await run(real, ':')).tree };
      verdict = Object.entries(knownDifferences).find(([, explains]) => explains(difference))?.[0];
      if (verdict === undefined) report.differences.push(describeDifference(seed, difference));
    }
    if (verdict !== undefined) report.counts[verdict] = (report.counts[verdict] ?? 0) + 1;
  }
  real.close();
  return report;
}

function describeDifference(seed: number, { command, line, before, bash, lab, paths }: Difference): string {
  const outcome = ({ code, errors }: Result): string => `${code} ${JSON.stringify(errors.trim().slice(0, 160))}`;
  const shown = paths.slice(0, 3).map((path) => {
    const [old, left = '', right = ''] = [before, bash.tree, lab.tree].map((tree) => tree.get(path) ?? 'missing');
    let same = 0;
    while (left[same] === right[same]) same++;
    const part = (text = ''): string => JSON.stringify(text.slice(Math.max(0, same - 30), same + 40));
    return `\n  ${path}: before ${part(old)}, bash ${part(left)}, lab ${part(right)}`;
  });
  return `COMMANDS=${command} SEED=${seed}: ${line}\n  l ${before.get('w/l') ?? 'unused'}, bash ${outcome(bash)}, lab ${outcome(lab)}${shown.join('')}`;
}

void compareLines(JSON.parse(fs.readFileSync(0, 'utf8'))).then((report) =>
  process.stdout.write(JSON.stringify(report), () => process.exit()),
);
