import { chmod, mkdir, readdir, readFile, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { system } from '../../../../platform/real/systems/index.ts';

/**
 * Copies our kubectl, and the scripts that keep it first in the shells (media/terminal), to a folder where they may
 * run. Does not touch files that have not changed, because a shell may be reading them.
 */
export async function writeTerminalFiles(source: string, bin: string): Promise<void> {
  const entries = await readdir(source, { recursive: true, withFileTypes: true });
  for (const entry of entries) {
    if (!entry.isFile()) continue;
    const from = path.join(entry.parentPath, entry.name);
    const to = path.join(bin, path.relative(source, from));
    // cmd finds its labels only if lines end as on Windows, but sh can't read such files
    const lines = (await readFile(from, 'utf8')).replaceAll('\r\n', '\n');
    const text = entry.name.endsWith('.cmd') ? lines.replaceAll('\n', '\r\n') : lines;
    const old = await readFile(to, 'utf8').catch(() => undefined); // the first time, there is none
    if (old === text) continue;
    await mkdir(path.dirname(to), { recursive: true });
    const temporary = `${to}.${process.pid}`;
    await writeFile(temporary, text);
    await chmod(temporary, 0o755);
    await system.replaceFile(temporary, to); // a shell may be reading the old file
  }
}
