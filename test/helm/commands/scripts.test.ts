import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { copyCharts, openHelmShell, play, testdata, withoutExtras } from './play.ts';

// UPDATE=1 npm run test:long helm records these with the real helm.
it.each(readdirSync(testdata).filter((name) => name.endsWith('.txt')))(
  'prints what Helm 4 prints: %s',
  async (name) => {
    const script = readFileSync(path.join(testdata, name), 'utf8');
    const folder = copyCharts();
    const shell = await openHelmShell(folder);
    expect(await play(script, folder, (line) => shell.run(line).then(withoutExtras))).toBe(script);
  },
);

it('tells a way out after Ctrl-C and for what it lacks, and its starter chart runs', async () => {
  const file = path.join(import.meta.dirname, 'own-words.txt');
  const folder = copyCharts();
  const played = await play(readFileSync(file, 'utf8'), folder, (await openHelmShell(folder)).run);
  if (process.env['UPDATE'] === '1') writeFileSync(file, played);
  expect(played).toBe(readFileSync(file, 'utf8'));
});
