// Records what the real Helm 4.2 makes of the pairs in testdata: `HELM=/path/to/helm node test/tools/helm/chart/record.ts`.
// It asks only about new and changed pairs. With --all, it asks about all.
import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { gzipSync } from 'node:zlib';
import { temporaryFolder } from '../../../support/temporary-folder.ts';
import { keyOf, type Pair, readPairs, readRecords, recordFile, showsNotes, timeZone } from './pairs.ts';

function askHelm({ files, flags }: Pair): string {
  const folder = temporaryFolder();
  const helm = (...args: string[]) => {
    const env = { PATH: process.env.PATH, HOME: folder, TZ: timeZone };
    const result = spawnSync(process.env.HELM ?? 'helm', [...args, ...flags], { cwd: folder, env, encoding: 'utf8' });
    if (result.error) throw result.error;
    return result;
  };
  for (const [name, text] of Object.entries(files)) {
    const file = path.join(folder, 'chart', name);
    mkdirSync(path.dirname(file), { recursive: true });
    writeFileSync(file, text);
  }
  const { status, stdout, stderr } = helm('template', 'web', './chart', '--include-crds');
  if (status !== 0)
    return stderr
      .slice(stderr.search(/^Error: /m))
      .replace(/\n+Use --debug flag.*/, '')
      .trimEnd();
  if (files['templates/NOTES.txt'] === undefined || !showsNotes(flags)) return stdout;
  return (
    stdout + (JSON.parse(helm('install', 'web', './chart', '--dry-run=client', '-o', 'json').stdout).info.notes ?? '')
  );
}

const known = existsSync(recordFile) && !process.argv.includes('--all') ? readRecords() : {};
const records = Object.fromEntries(readPairs().map((pair) => [keyOf(pair), known[keyOf(pair)] ?? askHelm(pair)]));
writeFileSync(recordFile, gzipSync(JSON.stringify(records), { level: 9 }));
console.log(`${Object.keys(records).length} pairs are recorded.`);
