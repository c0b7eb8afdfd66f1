// @module-tag also-long
import { spawnSync } from 'node:child_process';
import { readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { mkdir } from 'node:fs/promises';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { beforeAll, describe, expect, it } from 'vitest';
import manifest from '../../../package.json' with { type: 'json' };
import { needs } from '../../support/needs.ts';
import { spawnLab } from '../../support/spawned-lab.ts';
import { type Program, buildProgram } from '../../support/program.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { findKubectls, kubectlEnvironment, ourKubectl } from './kubectl.ts';
import { runLineHere } from '../../support/run-here.ts';
import { type Exchange, formatTranscript, normalise, parseTranscript, runCommand } from './transcript.ts';
import { sweepOf } from '../../support/gate-sample.ts';

const testdata = fileURLToPath(new URL('testdata/', import.meta.url));
const transcripts = readdirSync(testdata)
  .filter((file) => file.endsWith('.txt'))
  .map((file) => file.slice(0, -'.txt'.length));
const wanted = process.env['KUBECTL_VERSIONS']?.split(',');
const found = findKubectls();
const newest = found[0]?.version;
/** The version whose output follows a plain `----`, whichever is the newest on this machine. */
const baseVersion = '1.33';
const versions = ['ours', ...found.map(({ version }) => version)];
/** Here the real one uses parts of the API server that ours does not: protobuf and OpenAPI. */
const playedByReal = ['create', 'explain'];
/** Only in npm run test:long: more for the newest version, and an older one, whose requests differ. */
const playedAtLength = new Map([
  ['1.31', ['create', 'get', 'programs']],
  [
    newest,
    [...playedByReal, 'apply', 'auth', 'cluster', 'crd', 'describe', 'get', 'kinds', 'programs', 'set-rollouts'],
  ],
]);
/** Ours plays the others only in npm run test:long. invocations.test.ts has many of their commands. */
const swept = sweepOf('transcripts', transcripts, ['apply', 'auth', 'get'], 3);
/** Ours plays all, others what only they can prove, unless versions are asked for. */
const isPlayed = (name: string, version: string): boolean => {
  if (wanted !== undefined) return wanted.includes(version);
  if (!swept.includes(name)) return version === newest && name === 'explain';
  if (version === 'ours') return true;
  if (isUpdate || process.env['LONG'] === '1') return playedAtLength.get(version)?.includes(name) === true;
  return version === newest && name === 'explain';
};
/** Such a command needs a process of its own, which has the time zone UTC. */
const hasLocalTime = (command: string) => command.includes('describe netpol');
const isUpdate = process.env['UPDATE'] === '1';
const transcriptMsMax = 240_000;

// The transcripts are written for GNU's tools.
const hasTools = spawnSync('bash', ['-c', 'sed --version && type jq openssl script timeout']).status === 0;
const needsTools = needs(hasTools, 'bash, GNU sed, jq, openssl, script and timeout');

describe.concurrent('what kubectl prints is what it prints of a real cluster', needsTools, () => {
  let program: Program;
  beforeAll(async () => {
    program = await buildProgram();
  });

  for (const name of transcripts) {
    const file = path.join(testdata, `${name}.txt`);
    const { comment, exchanges } = parseTranscript(readFileSync(file, 'utf8'));
    if (isUpdate) {
      it(
        name,
        async () => {
          const runs = await Promise.all(
            versions
              .filter((version) => isPlayed(name, version))
              .map(async (version) => ({ version, outputs: await play(version, exchanges) })),
          );
          writeFileSync(
            file,
            formatTranscript(
              comment,
              exchanges.map((exchange, index) =>
                withOutputs(
                  exchange,
                  runs.map(({ version, outputs }) => ({ version, output: outputs[index] as string })),
                ),
              ),
            ),
          );
        },
        transcriptMsMax,
      );
    } else {
      for (const version of versions.filter((item) => isPlayed(name, item))) {
        it(
          version === 'ours' ? `${name}, our kubectl` : `${name}, kubectl ${version}`,
          async () => {
            const outputs = await play(version, exchanges);
            const forVersion = (exchange: Exchange, output: string) => ({
              command: exchange.command,
              output,
              outputByVersion: {},
            });
            expect(
              formatTranscript(
                '',
                exchanges.map((exchange, index) => forVersion(exchange, outputs[index] as string)),
              ),
            ).toBe(
              formatTranscript(
                '',
                exchanges.map((exchange) => forVersion(exchange, exchange.outputByVersion[version] ?? exchange.output)),
              ),
            );
          },
          transcriptMsMax,
        );
      }
    }
  }

  /** Runs a transcript's commands one after another against a new cluster. */
  async function play(version: string, exchanges: readonly Exchange[]): Promise<readonly string[]> {
    const kubectl = found.find((item) => item.version === version) ?? ourKubectl(program);
    const folder = temporaryFolder();
    const cluster = await spawnLab(program, folder);
    try {
      const cwd = path.join(folder, 'work');
      await mkdir(cwd);
      const env = kubectlEnvironment(kubectl, folder, cluster.kubeconfig);
      const outputs: string[] = [];
      for (const { command } of exchanges)
        outputs.push(
          normalise(
            (await (version === 'ours' && !hasLocalTime(command) ? runLineHere(command, { cwd, env }) : undefined)) ??
              (await runCommand(command, { cwd, env })),
          )
            .replace(/^Warning: .*On a real cluster this would .*\n/gm, '') // portability-rules.test.ts has these
            .replace(/\n+$/, '\n')
            .replace(/(?<=" (?:force )?deleted) from \S+ namespace/g, '') // since 1.34; invocations/delete.txt has it
            .replaceAll(`drydock://${manifest.version}`, 'drydock://<lab-version>')
            .replaceAll(folder, '<home>'),
        );
      return outputs;
    } finally {
      expect(await cluster.stop(), cluster.log()).toBe(0);
    }
  }
});

/**
 * The base version's output is the transcript's; others are kept beside it where they differ. Ours is kept only where
 * a reason stands in the file already.
 */
function withOutputs(
  exchange: Exchange,
  runs: readonly { readonly version: string; readonly output: string }[],
): Exchange {
  const others = runs.filter(
    ({ version }) => version !== baseVersion && (version !== 'ours' || exchange.oursBecause !== undefined),
  );
  return {
    ...exchange,
    output: runs.find(({ version }) => version === baseVersion)?.output ?? exchange.output,
    outputByVersion: {
      ...exchange.outputByVersion,
      ...Object.fromEntries(others.map(({ version, output }) => [version, output])),
    },
  };
}
