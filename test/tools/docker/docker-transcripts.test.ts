// @module-tag also-long
import { beforeAll, describe, expect, it } from 'vitest';
import { formatTranscript } from '../kubectl/transcript.ts';
import { buildProgram, type Program } from '../../support/program.ts';
import { needsGnuTools, dockerTranscripts, playDocker } from './play-docker.ts';
import { isSampled } from '../../support/gate-sample.ts';

const transcriptMsMax = 180_000;

// test/long/real-docker.test.ts records these transcripts with the real programs.
describe.concurrent('our docker prints what the real one prints', needsGnuTools, () => {
  let program: Program;
  beforeAll(async () => {
    program = await buildProgram();
  });

  for (const { name, exchanges } of dockerTranscripts) {
    if (name.startsWith('real-') || !isSampled(name, ['compose', 'kubia'])) continue;
    it(name, { timeout: transcriptMsMax }, async () => {
      const expected = exchanges.map(({ command, output, outputByVersion }) => ({
        command,
        output: outputByVersion['ours'] ?? output,
        outputByVersion: {},
      }));
      expect(formatTranscript('', await playDocker(program, exchanges))).toBe(formatTranscript('', expected));
    });
  }
});
