import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, truncateSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { readFingerprints } from '../../scripts/test-fingerprint.ts';
import { type Part, type RunOptions, runParts } from '../../scripts/test-resume.ts';
import { formatTallies } from '../../scripts/test-tally.ts';

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(path.join(tmpdir(), 'drydock-resume-'));
});
afterEach(() => rmSync(folder, { recursive: true, force: true }));

const fingerprintOf = (checkout: string, env: NodeJS.ProcessEnv) => readFingerprints(checkout, env)([]);
const pass = async () => ({ passed: 1, failures: [], skips: [] });
const fail = async () => ({ passed: 1, failures: ['wrong'], skips: [] });
const skip = async () => ({ passed: 0, failures: [], skips: ['no helm'] });

async function play(results: Record<string, Part['run']>, options: Partial<RunOptions> = {}) {
  const ran: string[] = [];
  const parts = Object.entries(results).map(([name, result]) => ({
    name,
    run() {
      ran.push(name);
      return result();
    },
  }));
  const { signal } = new AbortController();
  const tallies = await runParts(parts, {
    folder,
    resumes: true,
    laneCount: 1,
    readFingerprints: () => () => 'one',
    signal,
    log: () => undefined,
    ...options,
  });
  return { ran, summary: formatTallies(tallies) };
}

it('repeats only what has not passed, and sums up the whole run', async () => {
  const parts = { 'walks/a': pass, b: fail, c: () => Promise.reject(new Error('no package')), d: skip };
  const summary = 'skipped: no helm\nfailed: wrong\nfailed: c: Error: no package\n\n2 passed, 2 failed, 1 skipped\n';
  expect(await play(parts)).toEqual({ ran: ['walks/a', 'b', 'c', 'd'], summary });
  expect(await play(parts)).toEqual({ ran: ['b', 'c', 'd'], summary });
});

it('goes on after a run that never ended and left half a file', async () => {
  await new Promise((reached) => void play({ a: pass, b: pass, c: () => new Promise(reached) }));
  truncateSync(path.join(folder, 'b.json'), 10);
  expect((await play({ a: pass, b: pass, c: pass })).ran).toEqual(['b', 'c']);
});

it('names the failures so far when it is interrupted', async () => {
  const interruption = new AbortController();
  const a = () => fail().finally(() => interruption.abort());
  expect((await play({ a, b: pass }, { signal: interruption.signal })).summary).toBe(
    'failed: wrong\nfailed: interrupted before b; go on with --resume\n\n1 passed, 2 failed, 0 skipped\n',
  );
});

it('keeps both lanes busy, but shares neither the fixed ports nor the machine', async () => {
  const needs = { a: 'ports', b: 'ports', c: undefined, d: 'machine', e: undefined, f: undefined } as const;
  const running = new Set<string>();
  const together: string[] = [];
  const parts = Object.entries(needs).map(([name, needs]) => ({
    name,
    needs,
    async run() {
      together.push([...running.add(name)].join(''));
      await setImmediate();
      running.delete(name);
      return pass();
    },
  }));
  const { signal } = new AbortController();
  const options = { folder, resumes: false, laneCount: 2, readFingerprints: () => () => 'one', signal, log() {} };
  expect(await runParts(parts, options)).toHaveLength(6);
  expect(together).toEqual(['a', 'ac', 'cb', 'be', 'ef', 'd']);
});

it('forgets a pass after a later failure', async () => {
  await play({ a: pass });
  await play({ a: fail }, { resumes: false });
  expect((await play({ a: pass })).ran).toEqual(['a']);
});

it('trusts no pass of another source tree, or of one that changed during the run', async () => {
  await play({ a: pass }, { readFingerprints: () => () => 'two' });
  const trees = ['one'];
  await play({ b: pass }, { readFingerprints: () => () => trees.shift() ?? 'two' });
  expect((await play({ a: pass, b: pass })).ran).toEqual(['a', 'b']);
});

it('tells source trees apart by their files and by the variables that tests read', () => {
  const write = (file: string, text: string) => writeFileSync(path.join(folder, file), text);
  execFileSync('git', ['init', '-q'], { cwd: folder });
  mkdirSync(path.join(folder, 'test'));
  write('.gitignore', '*.log');
  write('test/a.ts', "process.env['SEEDS']");
  const first = fingerprintOf(folder, {});
  write('run.log', '');
  execFileSync('git', ['add', 'test'], { cwd: folder });
  expect(fingerprintOf(folder, { OTHER: '1' })).toBe(first);
  const seen = new Set([first, fingerprintOf(folder, { SEEDS: '1' })]);
  for (const change of [
    () => write('new', 'a'),
    () => write('new', 'b'),
    () => rmSync(path.join(folder, 'test/a.ts')),
  ]) {
    change();
    seen.add(fingerprintOf(folder, {}));
  }
  expect(seen.size).toBe(5);
});

it.each([
  ['README.md', ['docs.test']],
  ['docs/cluster.md', ['docs.test']],
  ['test/plain.test.ts', ['plain.test']],
  ['test/browser/helper.ts', ['browser/walk']],
  ['lessons/pods/en.md', ['docs.test', 'plain.test', 'browser/walk']],
  ['src/a.ts', ['docs.test', 'plain.test', 'browser/walk']],
])('repeats after a change of %s only %j', (changed, repeated) => {
  const write = (file: string, text: string) => {
    mkdirSync(path.dirname(path.join(folder, file)), { recursive: true });
    writeFileSync(path.join(folder, file), text);
  };
  execFileSync('git', ['init', '-q'], { cwd: folder });
  const tests = { 'docs.test': "read('docs', 'a.md')", 'plain.test': '', 'browser/walk': "load('./helper.ts')" };
  for (const [name, text] of Object.entries(tests)) write(`test/${name}.ts`, text);
  const before = readFingerprints(folder, {});
  write(changed, 'new');
  const after = readFingerprints(folder, {});
  expect(Object.keys(tests).filter((name) => before([`test/${name}.ts`]) !== after([`test/${name}.ts`]))).toEqual(
    repeated,
  );
});
