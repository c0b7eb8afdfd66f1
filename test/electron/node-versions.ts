import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import path from 'node:path';
import { root } from '../../scripts/root.ts';

/** The Node.js of VS Code 1.100, the oldest that Drydock supports, and the newest of the line that VS Code has now. */
export const electronNodeRanges = ['20.19', '24'] as const;

/**
 * Installs the newest Node.js in a range with npm, into a folder that git ignores, and returns its path. Without a
 * registry, it takes the one from an earlier run. Undefined if there is none.
 */
export function installNode(range: string): string | undefined {
  const prefix = path.join(root, '.vscode-test', `node-${range}`);
  const args = ['install', '--prefix', prefix, '--no-save', '--no-package-lock', '--no-audit', `node@${range}`];
  spawnSync('npm', args, { stdio: 'ignore', timeout: 300_000 });
  const node = path.join(prefix, 'node_modules', 'node', 'bin', 'node');
  return existsSync(node) ? node : undefined;
}
