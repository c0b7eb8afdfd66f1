// Runs the conformance specs of upstream's e2e.test against labs. test/conformance/README.md describes it.
import { createHash } from 'node:crypto';
import { appendFileSync, existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import path from 'node:path';
import { parseArgs } from 'node:util';
import { parse } from 'yaml';
import type * as library from '../src/lab/library/library.d.ts';
import { exitWithError } from './command.ts';
import { isolate } from './conformance/isolate.ts';
import { compareWithKnown, type KnownFailure, type SpecResult } from './conformance/results.ts';
import { listSpecs, runSpec, type Suite } from './conformance/suite.ts';
import { root } from './root.ts';

const usage = `Usage: npm run conformance -- PATH_TO_E2E_TEST [options]

  --focus REGEXP   Only the specs whose names match
  --kubectl PATH   The kubectl that specs run. Default: the built-in one
  --labs N         How many specs run at a time, each in its own lab. Default: 8
  --timeout N      Seconds for a spec; slow ones get 300 more. Default: 150
  --resume         Goes on with the last run`;

const folder = path.join(root, '.vscode-test', 'conformance');
const knownFile = path.join(root, 'test', 'conformance', 'known-failures.yaml');
const libraryFile = path.join(root, 'dist', 'library.js');

await main().catch(exitWithError);

async function main(): Promise<void> {
  const { suite, focus, labCount, resumes } = readOptions();
  if (!existsSync(libraryFile)) throw new Error('There is no build. Run: npm run build');
  isolate();
  const known = parse(readFileSync(knownFile, 'utf8')) as readonly KnownFailure[];
  const names = listSpecs(suite.binary).filter((name) => focus.test(name));
  if (names.length === 0) throw new Error(`No spec matches ${focus}`);
  const resultsFile = resultsFileOf(suite, focus);
  const results = openResults(resultsFile, resumes);
  const leftOut = known.filter(({ kind }) => kind === 'left out').map(({ spec }) => spec);
  const queue = names.filter((name) => !results.has(name) && !leftOut.includes(name));
  let doneCount = names.length - queue.length;
  const record = (result: SpecResult): void => {
    const { name, seconds, failure } = result;
    results.set(name, result);
    appendFileSync(resultsFile, `${JSON.stringify(result)}\n`);
    console.log(`${++doneCount}/${names.length} ${failure === undefined ? 'ok' : 'FAIL'} ${seconds}s ${name}`);
    if (failure !== undefined) console.log(`  ${path.join(folderOf(name), 'log')}`);
  };
  await Promise.all(Array.from({ length: labCount }, () => runQueue(suite, queue, record)));
  const { lines, isExpected } = compareWithKnown(names, results, known);
  console.log(`\n${lines.join('\n')}`);
  process.exitCode = isExpected ? 0 : 1;
}

function readOptions(): { suite: Suite; focus: RegExp; labCount: number; resumes: boolean } {
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: {
      focus: { type: 'string', default: '' },
      kubectl: { type: 'string' },
      labs: { type: 'string', default: '8' },
      timeout: { type: 'string', default: '150' },
      resume: { type: 'boolean', default: false },
    },
  });
  const [binary, ...others] = positionals;
  const hasCounts = [values.labs, values.timeout].every((text) => /^[1-9]\d*$/.test(text));
  if (binary === undefined || others.length > 0 || !hasCounts) throw new Error(usage);
  mkdirSync(folder, { recursive: true });
  const kubectl = values.kubectl === undefined ? writeKubectlScript() : existingFile(values.kubectl);
  return {
    suite: { binary: existingFile(binary), kubectl, timeoutSeconds: Number(values.timeout) },
    focus: new RegExp(values.focus),
    labCount: Number(values.labs),
    resumes: values.resume,
  };
}

function existingFile(given: string): string {
  const file = path.resolve(process.env['INIT_CWD'] ?? '', given);
  if (!existsSync(file)) throw new Error(`${file} does not exist`);
  return file;
}

function writeKubectlScript(): string {
  const file = path.join(folder, 'kubectl');
  const words = [process.execPath, path.join(root, 'dist', 'cli.js')].map(
    (word) => `'${word.replaceAll("'", "'\\''")}'`,
  );
  writeFileSync(file, `#!/bin/sh\nexec ${words.join(' ')} kubectl "$@"\n`, { mode: 0o755 });
  return file;
}

/** Results count only for the same build, suite and selection. */
function resultsFileOf({ binary, kubectl }: Suite, focus: RegExp): string {
  const hash = createHash('sha256').update(`${binary}\n${kubectl}\n${focus}`);
  for (const bundle of ['drydock.js', 'kubectl.js']) hash.update(readFileSync(path.join(root, 'dist', bundle)));
  return path.join(folder, `results-${hash.digest('hex').slice(0, 8)}.jsonl`);
}

/** The results so far, or none for a new run. */
function openResults(resultsFile: string, resumes: boolean): Map<string, SpecResult> {
  if (!resumes) writeFileSync(resultsFile, '');
  if (!existsSync(resultsFile)) throw new Error('There is no run to resume for this build, suite, kubectl and focus');
  const lines = readFileSync(resultsFile, 'utf8').split('\n').slice(0, -1);
  return new Map(lines.map((line) => JSON.parse(line) as SpecResult).map((result) => [result.name, result]));
}

function folderOf(name: string): string {
  return path.join(folder, createHash('sha256').update(name).digest('hex').slice(0, 8));
}

/** Takes specs from the queue, one after the other. A failed spec may leave taints or webhooks, so its lab is replaced. */
async function runQueue(suite: Suite, queue: string[], record: (result: SpecResult) => void): Promise<void> {
  const { startCluster } = createRequire(import.meta.url)(libraryFile) as typeof library;
  let lab: library.Cluster | undefined;
  for (let name = queue.shift(); name !== undefined; name = queue.shift()) {
    lab ??= await startCluster({ strictInit: false });
    const result = await runSpec(suite, name, lab.kubeconfig, folderOf(name));
    record(result);
    if (result.failure === undefined) continue;
    await lab.stop();
    lab = undefined;
  }
  await lab?.stop();
}
