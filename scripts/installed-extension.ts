import { spawn } from 'node:child_process';
import { hash } from 'node:crypto';
import { cpSync, existsSync } from 'node:fs';
import { mkdir, mkdtemp, readdir, readFile, rename, rm, writeFile } from 'node:fs/promises';
import path from 'node:path';
import type { CodeServer } from './code-server.ts';
import { ended } from './command.ts';
import { root } from './root.ts';

/** Has the folder of extensions for the latest VSIX, named by its hash. */
const cache = path.join(root, '.vscode-test', 'installed');

/** Fills a new folder of extensions with a VSIX. code-server installs each VSIX only once, and this copies the result. */
export async function copyInstalledExtension(
  server: CodeServer,
  vsix: string,
  extensionsFolder: string,
): Promise<void> {
  const installed = path.join(cache, hash('sha1', await readFile(vsix)));
  if (!existsSync(installed)) await install(server, vsix, installed);
  cpSync(installed, extensionsFolder, { recursive: true });
}

async function install({ node, entry }: CodeServer, vsix: string, installed: string): Promise<void> {
  await mkdir(cache, { recursive: true });
  const older = (await readdir(cache)).filter((name) => name !== path.basename(installed));
  for (const name of older) await rm(path.join(cache, name), { recursive: true, force: true });

  const profile = await mkdtemp(`${cache}-`);
  const config = path.join(profile, 'config.yaml');
  const extensions = path.join(profile, 'extensions');
  try {
    await writeFile(config, 'auth: none\n');
    const folders = ['--config', config, '--user-data-dir', profile, '--extensions-dir', extensions];
    const child = spawn(node, [entry, ...folders, '--install-extension', vsix], {
      env: { ...process.env, XDG_DATA_HOME: profile, EXTENSIONS_GALLERY: '{}' },
      stdio: ['ignore', 'ignore', 'inherit'],
    });
    await ended(child, 'the installation of the extension');
    await rename(extensions, installed).catch((error: unknown) => {
      if (!existsSync(installed)) throw error; // otherwise, another test was quicker
    });
  } finally {
    await rm(profile, { recursive: true, force: true });
  }
}
