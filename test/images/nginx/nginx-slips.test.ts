// Compares `nginx -t` with the real one on valid files with one slip each. To record, as root on Linux:
// NGINX=/usr/sbin/nginx UPDATE=1 npx vitest run nginx-slips. With NGINX and SEED, other slips are compared.
import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { createSimulatedWorld } from '../../../src/platform/simulated/index.ts';
import { createLab, filesMount } from '../../nodes/containers/lab.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const file = (name: string) => path.join(import.meta.dirname, 'testdata', name);
const { NGINX, SEED = '1', UPDATE } = process.env;

/** 200 different files, each with a description of its slip. */
function slips(seed: number): ReadonlyMap<string, string> {
  const { random } = createSimulatedWorld(seed);
  const below = (count: number) => Buffer.from(random.bytes(4)).readUInt32LE() % count;
  const pick = <T>(items: readonly T[]) => items[below(items.length)] as T;
  const change = (pattern: RegExp, to: (match: string) => string) => (line: string) => {
    const match = pick([...line.matchAll(pattern)]);
    return match ? line.slice(0, match.index) + to(match[0]) + line.slice(match.index + match[0].length) : line;
  };
  const argument = / [^ ;{]+/g;
  const edits: readonly ((line: string, other: string) => string)[] = [
    () => '',
    (line) => `${line} ${line}`,
    (line, other) => `${line} ${other}`,
    change(/[;{"'()$]/g, () => ''),
    change(/\w/g, () => ''),
    change(/(?<= .*)\w/g, (letter) => `${letter}x`),
    change(argument, () => ''),
    change(argument, (word) => `${word} extra`),
    change(argument, () => pick([' true', ' 10MB', ' ${PORT}', ' /site/no/file', ' http://app:80', ' 99999'])),
  ];
  const made = new Map<string, string>();
  while (made.size < 200) {
    const name = pick(['site', 'proxy']);
    const lines = readFileSync(file(`valid-${name}.conf`), 'utf8')
      .trim()
      .split(/\s*\n\s*/);
    const index = below(lines.length);
    const line = pick(edits)(lines[index] ?? '', pick(lines));
    if (line !== lines[index]) made.set(`${name}:${index + 1} ${line}`, `${lines.with(index, line).join('\n')}\n`);
  }
  return made;
}

const script = (nginx: string) => `cd /site; echo 'types { text/html html; }' > mime.types
  openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -keyout tls.key -out tls.crt -subj /CN=a 2> /dev/null
  for n in $(seq 0 199); do cat /given/$n > nginx.conf; ${nginx} -t -p /site/ -c /site/nginx.conf -g 'pid pid;' 2>&1; echo "exit $?"; done`;

/** The real nginx gets no network, and a /var of its own. */
function askReal(nginx: string, files: Readonly<Record<string, string>>): string {
  const folder = temporaryFolder();
  const moved = (text: string) => text.replaceAll(/(?<= )\/(?=(?:s\w{2,4}|ite|given)\b)/g, `${folder}/`);
  execFileSync('mkdir', ['site', 'given'], { cwd: folder });
  for (const [name, text] of Object.entries(files)) writeFileSync(`${folder}/given/${name}`, moved(text));
  const setup = 'mount -t tmpfs none /var && mkdir -p /var/lib/nginx /var/log/nginx || exit';
  return String(execFileSync('unshare', ['-n', '-m', 'sh', '-c', `${setup}; ${moved(script(nginx))}`])).replaceAll(
    folder,
    '',
  );
}

it('nginx -t judges slips as the real one does', { timeout: 120_000 }, async () => {
  const cases = slips(NGINX ? Number(SEED) : 1);
  const files = Object.fromEntries([...cases.values()].entries());
  const verdicts = (output: string) => {
    const outputs = output.split(/(?<=^exit \d+\n)/m);
    return [...cases.keys()].map((slip, index) => {
      const text = outputs[index] ?? '';
      const message = [...text.matchAll(/\[(?:emerg|crit|warn)\] (?:\d+#\d+: )?(.*)/g)].at(-1)?.[1];
      return `${slip} → ${text.endsWith('exit 0\n') ? 'ok' : message}`;
    });
  };
  const real = NGINX ? verdicts(askReal(NGINX, files)) : readFileSync(file('slips.txt'), 'utf8').trim().split(/\r?\n/);
  if (NGINX && UPDATE) writeFileSync(file('slips.txt'), `${real.join('\n')}\n`);
  const lab = createLab();
  const { id } = await lab.run({
    image: 'nginx:1.22.1',
    command: ['sleep', 'infinity'],
    mounts: [filesMount('/given', files)],
  });
  const ours = verdicts((await lab.exec(id, ['sh', '-c', `mkdir /site; ${script('nginx')}`])).stdout);
  await lab.runtime.stopContainer(id, 0);
  expect(ours.flatMap((line, index) => (line === real[index] ? [] : [{ ours: line, real: real[index] }]))).toEqual([]);
});
