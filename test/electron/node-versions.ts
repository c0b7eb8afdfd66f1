import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import path from 'node:path';
import { downloadLimit } from '../../scripts/download-limit.ts';
import { root } from '../../scripts/root.ts';
import { needsNpmRegistry } from '../support/registries.ts';

/** The Node.js of VS Code 1.100, the oldest that Drydock supports, the line that VS Code has now, and the next one. */
export const electronNodeRanges = ['20.19', '24', '26'] as const;

/**
 * The path of a Node.js in a range: the one that runs the tests, or else the newest, which npm installs into a folder
 * that git ignores. Without a registry, it takes the one from an earlier run. Undefined if there is none.
 */
export function installNode(range: string): string | undefined {
  if (process.versions.node.startsWith(`${range}.`)) return process.execPath;
  const prefix = path.join(root, '.vscode-test', `node-${range}`);
  const args = ['install', '--prefix', prefix, '--no-save', '--no-package-lock', '--no-audit', `node@${range}`];
  if (!needsNpmRegistry().skip) spawnSync('npm', args, { ...downloadLimit, stdio: 'ignore' });
  const node = path.join(prefix, 'node_modules', 'node', 'bin', 'node');
  return existsSync(node) ? node : undefined;
}
