import { spawnSync } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { readYaml } from '../../../src/formats/index.ts';
import { runDocker } from '../../../src/tools/docker/run-docker.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { machineWith, type SavedFiles } from './machine-with.ts';

type Compose = (files: SavedFiles, args: string) => Promise<string>;

const testdata = path.join(import.meta.dirname, 'testdata');
const projects = readYaml(readFileSync(path.join(testdata, 'compose-projects.yaml'), 'utf8')) as Record<
  string,
  SavedFiles & { runs?: string[] }
>;

/** Its stdout, or after a failure its exit code and stderr. */
async function compose(files: SavedFiles, args: string, machine = machineWith(files)): Promise<string> {
  const printed = { output: '', errors: '' };
  const stream = (name: keyof typeof printed) => ({
    ...machine[name],
    write: async (text: unknown) => void (printed[name] += text),
  });
  const upgrade = () => Promise.reject(new Error('config needs no engine'));
  const code = await runDocker({ ...machine, output: stream('output'), errors: stream('errors'), upgrade }, [
    'compose',
    ...args.split(' '),
  ]);
  return code === 0 ? printed.output : `exit ${code}: ${printed.errors}`;
}

const realCompose: Compose = async (files, args) => {
  const home = temporaryFolder();
  const cwd = path.join(home, 'work');
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(path.dirname(path.join(cwd, name)), { recursive: true });
    writeFileSync(path.join(cwd, name), text);
  }
  const { status, stdout, stderr } = spawnSync(process.env['REAL_COMPOSE'] ?? '', args.split(' '), {
    cwd,
    env: { HOME: home },
  });
  return (status === 0 ? `${stdout}` : `exit ${status}: ${stderr}`).replaceAll(home, '');
};

async function transcriptOf(run: Compose): Promise<string> {
  let text = '';
  for (const [name, { runs = ['config'], ...files }] of Object.entries(projects))
    for (const args of runs) text += `# ${name}: ${args}\n${await run(files, args)}`;
  return text;
}

// UPDATE=1 REAL_COMPOSE=<path of docker-compose> records the output again.
it('prints what the real Compose prints', { timeout: 60_000 }, async () => {
  const recording = path.join(testdata, 'compose-config.txt');
  if (process.env['UPDATE'] && process.env['REAL_COMPOSE']) writeFileSync(recording, await transcriptOf(realCompose));
  expect(await transcriptOf(compose)).toBe(readFileSync(recording, 'utf8'));
});

it('writes a file that means the same as the project', async () => {
  const { runs: _, ...files } = projects['short syntax'] ?? {};
  const machine = machineWith(files);
  expect(await compose(files, 'config -o /work/all.yaml', machine)).toBe('');
  expect(await compose({ 'compose.yaml': await machine.files.read('/work/all.yaml') }, 'config')).toBe(
    await compose(files, 'config'),
  );
});

const numbered = <T>(length: number, entry: (index: number) => readonly [string, T]) =>
  Object.fromEntries(Array.from({ length }, (_, index) => entry(index)));
const withServices = (services: object) => ({ 'compose.yaml': JSON.stringify({ services }) });

it.each([
  [
    'more than 1000 files',
    {
      'compose.yaml': 'include: [f30]',
      ...numbered(31, (n) => [`f${n}`, n ? `include: [f${n - 1}, f${n - 1}]` : '{}']),
    },
  ],
  ['more than 100 services', withServices(numbered(200, (n) => [`s${n}`, { extends: `s${n + 1}` }]))],
  [
    'more than 1000000 values',
    withServices(numbered(999, (n) => [`s${n}`, n ? { extends: 's0' } : { image: 'a'.repeat(99_999) }])),
  ],
  ['more than 16 MiB', { 'compose.yaml': 'include: [big]', big: new Uint8Array(2 ** 24) }],
  ['/dev/zero, it reads more', { 'compose.yaml': 'include: [/dev/zero]' }],
  ['only local files', { 'compose.yaml': 'include: ["oci://example.com/app"]' }],
  [
    'Circular reference',
    {
      ...withServices({ a: { extends: { file: 'b', service: 'b' } } }),
      b: 'services: {b: {extends: {file: compose.yaml, service: a}}}',
    },
  ],
])('refuses a project with the message "%s"', async (message, files) => {
  expect(await compose(files, 'config')).toMatch(new RegExp(`^exit 1: .*${message}`));
});
