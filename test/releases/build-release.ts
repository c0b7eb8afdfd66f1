import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { root } from '../../scripts/root.ts';
import type { Program } from '../support/program.ts';
import { type Release, releases } from './releases.ts';

/** False in a shallow clone, or without git. */
export const hasReleases = releases.every(
  (release) => spawnSync('git', ['cat-file', '-e', `${release}^{commit}`], { cwd: root }).status === 0,
);

/** Builds a released commit with today's packages. The result stays in .vscode-test for the next run. */
export function buildRelease(release: Release): Program & { readonly checkout: string } {
  const checkout = path.join(root, '.vscode-test', 'releases', release);
  const mark = path.join(checkout, 'dist', 'is-built');
  if (!existsSync(mark)) {
    rmSync(checkout, { recursive: true, force: true });
    mkdirSync(checkout, { recursive: true });
    const input = execFileSync('git', ['archive', release], { cwd: root, maxBuffer: 2 ** 30 });
    execFileSync('tar', ['-x', '-f', '-'], { cwd: checkout, input });
    symlinkSync(path.join(root, 'node_modules'), path.join(checkout, 'node_modules'), 'junction');
    execFileSync(process.execPath, ['scripts/build.ts'], { cwd: checkout });
    writeFileSync(mark, '');
  }
  return { checkout, cliPath: path.join(checkout, 'dist', 'cli.js') };
}
