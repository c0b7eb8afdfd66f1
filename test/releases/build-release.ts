import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, renameSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { ensureCodeServer } from '../../scripts/code-server.ts';
import { root } from '../../scripts/root.ts';
import type { Program } from '../support/program.ts';
import { type Release, releases } from './releases.ts';

/** The commit of the oldest site whose stored work must open in today's. */
export const firstSite: Release = 'ff99b666';

/** False in a shallow clone, or without git. */
export const hasCommit = (commit: string): boolean =>
  spawnSync('git', ['cat-file', '-e', `${commit}^{commit}`], { cwd: root }).status === 0;

/** True if the clone has each released commit. */
export const hasReleases = releases.every(hasCommit);

/** Builds a released commit with today's packages. The result stays in .vscode-test for the next run. */
export function buildRelease(release: Release): Program & { readonly checkout: string } {
  const checkout = path.join(root, '.vscode-test', 'releases', release);
  const mark = path.join(checkout, 'dist', 'is-built');
  if (!existsSync(mark)) {
    console.log(`Building the release ${release}. This happens once, and can take a few minutes.`);
    // Another test may build the same release now, so the checkout gets its name when it is whole.
    const draft = `${checkout}-${process.pid}`;
    mkdirSync(draft, { recursive: true });
    try {
      const input = execFileSync('git', ['archive', release], { cwd: root, maxBuffer: 2 ** 30 });
      execFileSync('tar', ['-x', '-f', '-'], { cwd: draft, input });
      symlinkSync(path.join(root, 'node_modules'), path.join(draft, 'node_modules'), 'junction');
      execFileSync(process.execPath, ['scripts/build.ts'], { cwd: draft });
      writeFileSync(path.join(draft, 'dist', 'is-built'), '');
      if (!existsSync(mark)) {
        rmSync(checkout, { recursive: true, force: true });
        renameSync(draft, checkout);
      }
    } finally {
      rmSync(draft, { recursive: true, force: true });
    }
  }
  return { checkout, cliPath: path.join(checkout, 'dist', 'cli.js'), isRelease: true };
}

/** Builds the site of `firstSite` like a release, and resolves with its folder. */
export async function buildFirstSite(): Promise<string> {
  const { checkout } = buildRelease(firstSite);
  const site = path.join(checkout, 'site');
  const mark = path.join(checkout, 'dist', 'has-site');
  if (existsSync(mark)) return site;

  // If that commit names another version of code-server, it downloads its own.
  const installed = path.join((await ensureCodeServer(console.log)).folder, '..', '..');
  const link = path.join(checkout, '.vscode-test', path.basename(installed));
  mkdirSync(path.dirname(link), { recursive: true });
  if (!existsSync(link)) symlinkSync(installed, link, 'junction');
  const script = "import('./scripts/site/build-site.ts').then(({ buildSite }) => buildSite())";
  execFileSync(process.execPath, ['-e', script], { cwd: checkout });
  writeFileSync(mark, '');
  return site;
}
