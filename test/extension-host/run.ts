import { runTests } from '@vscode/test-electron';
import { build } from 'esbuild';
import { cpSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import manifest from '../../package.json' with { type: 'json' };
import { canRunDesktopCode, installInDesktopCode, namedDesktopCode } from '../../scripts/desktop-code.ts';
import { root } from '../../scripts/root.ts';

const suite = path.join(root, '.vscode-test', 'suite', 'suite.cjs');
await build({
  absWorkingDir: root,
  entryPoints: ['test/extension-host/suite/index.ts'],
  outfile: suite,
  bundle: true,
  platform: 'node',
  format: 'cjs',
  external: ['vscode'], // Mocha is bundled: before Node.js 23, require('mocha') does not return its class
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
const extensions = path.join(home, 'extensions');
// A socket in the profile's folder must have a short path on macOS.
const profile = [`--user-data-dir=${path.join(home, 'data')}`, `--extensions-dir=${extensions}`];
const executable = desktop ? namedDesktopCode : path.join(root, 'test', 'extension-host', 'code-server-stand-in.ts');
try {
  await runTests({
    ...(executable === undefined ? {} : { vscodeExecutablePath: executable }),
    ...(namedDesktopCode === undefined
      ? { extensionDevelopmentPath: root, extensionTestsPath: suite }
      : await installWithSuite(namedDesktopCode)),
    launchArgs: desktop ? [workspace, ...profile] : [workspace],
  });
} catch (error) {
  console.error(error instanceof Error ? error.message : error);
  process.exitCode = 1;
} finally {
  rmSync(home, { recursive: true, force: true, maxRetries: 3 });
}

/** Installs the VSIX. The suite goes into its folder, because only there does it get the same `vscode` object. */
async function installWithSuite(
  code: string,
): Promise<{ extensionDevelopmentPath: string; extensionTestsPath: string }> {
  await installInDesktopCode(code, profile, path.join(root, `drydock-${manifest.version}.vsix`));
  const extensionDevelopmentPath = path.join(extensions, `drydock.drydock-${manifest.version}`);
  const extensionTestsPath = path.join(extensionDevelopmentPath, 'suite.cjs');
  cpSync(suite, extensionTestsPath);
  return { extensionDevelopmentPath, extensionTestsPath };
}
