import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { applicationDefinition } from '../../../../src/control-plane/controllers/application/definition.ts';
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

it.each([
  ['tells a way out after Ctrl-C and for what it lacks, and its starter chart runs', 'own-words.txt'],
  ['refuses add-ons that the lab has built in or cannot run', 'add-ons.txt'],
])('%s', async (_, name) => {
  const file = path.join(import.meta.dirname, name);
  const folder = copyCharts();
  const played = await play(readFileSync(file, 'utf8'), folder, (await openHelmShell(folder)).run);
  if (process.env['UPDATE'] === '1') writeFileSync(file, played);
  expect(played).toBe(readFileSync(file, 'utf8'));
});

it.each([
  ['metrics-server', 'apiregistration.k8s.io/v1', 'APIService', 'v1beta1.metrics.k8s.io'],
  ['Argo CD', 'apiextensions.k8s.io/v1', 'CustomResourceDefinition', 'applications.argoproj.io'],
])('says that the lab has %s built in', async (addOn, apiVersion, kind, name) => {
  const folder = copyCharts();
  const write = (file: string, value: object) => writeFileSync(path.join(folder, file), JSON.stringify(value));
  mkdirSync(path.join(folder, 'add-on', 'templates'), { recursive: true });
  write('add-on/Chart.yaml', { apiVersion: 'v2', name: 'add-on', version: '1.0.0' });
  write('add-on/templates/a.yaml', { metadata: { name }, apiVersion, kind });
  const { run } = await openHelmShell(folder);
  await run(`kubectl create -f - <<EOF\n${JSON.stringify(applicationDefinition)}\nEOF`);
  expect(await run('helm install a ./add-on')).toContain(`Hint: This lab has its own ${addOn} built in`);
});
