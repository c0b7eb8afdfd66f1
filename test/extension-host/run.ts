import { runTests } from '@vscode/test-electron';
import { build } from 'esbuild';
import { cpSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { canRunDesktopCode } from '../../scripts/desktop-code.ts';
import { root } from '../../scripts/root.ts';

const suite = path.join(root, '.vscode-test', 'suite', 'suite.cjs');
await build({
  absWorkingDir: root,
  entryPoints: ['test/extension-host/suite/index.ts'],
  outfile: suite,
  bundle: true,
  platform: 'node',
  format: 'cjs',
  external: ['vscode', 'mocha'],
  define: { onlyTestsWith: JSON.stringify(process.argv[2] ?? '') },
  logLevel: 'error',
});
const home = mkdtempSync(path.join(tmpdir(), 'dd-home-'));
const workspace = path.join(home, 'workspace');
cpSync(path.join(root, 'media', 'sample-workspace'), workspace, { recursive: true });
// The lab of the tests must not be the user's.
Object.assign(process.env, { HOME: home, USERPROFILE: home });
process.env['PATH'] = `${path.join(root, 'node_modules', '.bin')}${path.delimiter}${process.env['PATH'] ?? ''}`;
const desktop = await canRunDesktopCode();
console.log(desktop ? 'in the desktop VS Code' : 'in code-server, since no desktop VS Code can be had here');
try {
  await runTests({
    ...(desktop ? {} : { vscodeExecutablePath: path.join(root, 'test', 'extension-host', 'code-server-stand-in.ts') }),
    extensionDevelopmentPath: root,
    extensionTestsPath: suite,
    // A socket in the profile's folder must have a short path on macOS.
    launchArgs: desktop ? [workspace, `--user-data-dir=${path.join(home, 'data')}`] : [workspace],
  });
} catch (error) {
  console.error(error instanceof Error ? error.message : error);
  process.exitCode = 1;
} finally {
  rmSync(home, { recursive: true, force: true, maxRetries: 3 });
}
