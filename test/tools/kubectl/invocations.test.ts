// @module-tag also-long
import { cpSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { formatInvocations, type InvocationFile, parseInvocations, showResult } from './invocation.ts';
import { startInvocationServer } from './invocation-server.ts';
import { findKubectls, kubectlEnvironment } from './kubectl.ts';
import { type Place, playOurs, playReal } from './play-invocation.ts';
import { everyNth } from '../../support/gate-sample.ts';

/** Asks the real kubectl anew and writes down what it says. */
const isRecording = process.env['RECORD'] === '1';
const folder = fileURLToPath(new URL('invocations/', import.meta.url));
const files = readdirSync(folder).filter((file) => file.endsWith('.txt'));
const fileMsMax = 300_000;

describe('our kubectl does what the real one does', () => {
  for (const file of everyNth(3, files)) {
    it(
      file.replace('.txt', ''),
      async () => {
        const recorded = parseInvocations(readFileSync(path.join(folder, file), 'utf8'));
        if (isRecording) return void writeFileSync(path.join(folder, file), formatInvocations(await record(recorded)));
        const played: string[] = [];
        await play(recorded, playOurs, (line, result) => {
          played.push(`${line}\n${showResult(result)}`);
        });
        const expected = recorded.invocations.map(
          ({ line, result, ours }) => `${line}\n${showResult(ours?.result ?? result)}`,
        );
        expect(played.join('\n')).toBe(expected.join('\n'));
      },
      fileMsMax,
    );
  }
});

async function record(recorded: InvocationFile): Promise<InvocationFile> {
  const [kubectl] = findKubectls();
  if (kubectl === undefined) throw new Error('there is no real kubectl on the PATH to ask');
  const results: InvocationFile['invocations'][number]['result'][] = [];
  await play(
    recorded,
    (line, place) => {
      const environment = kubectlEnvironment(kubectl, place.folder, place.environment['KUBECONFIG'] as string);
      return playReal(path.join(place.folder, 'bin', 'kubectl'), line, {
        ...place,
        environment: { ...place.environment, ...environment },
      });
    },
    (_line, result) => void results.push(result),
  );
  const ours: typeof results = [];
  if (recorded.invocations.some((invocation) => invocation.ours !== undefined))
    await play(recorded, playOurs, (_line, result) => void ours.push(result));
  return {
    invocations: recorded.invocations.map((invocation, index) => ({
      ...invocation,
      result: results[index] ?? invocation.result,
      ...(invocation.ours === undefined
        ? {}
        : { ours: { ...invocation.ours, result: ours[index] ?? invocation.ours.result } }),
    })),
  };
}

/** Plays a file against a server of its own, in a copy of invocations/files. */
async function play(
  { invocations }: InvocationFile,
  run: (line: string, place: Place) => ReturnType<typeof playOurs>,
  tell: (line: string, result: InvocationFile['invocations'][number]['result']) => void,
): Promise<void> {
  const server = await startInvocationServer();
  const scratch = temporaryFolder();
  try {
    cpSync(path.join(folder, 'files'), scratch, { recursive: true });
    const kubeconfig = path.join(scratch, 'kubeconfig');
    writeFileSync(kubeconfig, server.kubeconfig, { mode: 0o600 });
    const environment = {
      KUBECONFIG: kubeconfig,
      KUBECACHEDIR: path.join(scratch, 'cache'),
      HOME: scratch,
      TZ: 'UTC',
      PATH: process.env['PATH'],
    };
    for (const { line } of invocations) {
      const result = await run(line, { folder: scratch, environment });
      tell(line, { ...result, state: server.takeState() });
    }
  } finally {
    await server.close();
  }
}
