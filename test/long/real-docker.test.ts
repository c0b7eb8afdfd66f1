// @module-tag fixed-ports
import { writeFileSync } from 'node:fs';
import { beforeAll, describe, expect, it } from 'vitest';
import { findProgram } from '../../src/editor/extension/views/terminal/find-program.ts';
import { needsGnuTools, dockerTranscripts, playDocker } from '../tools/docker/play-docker.ts';
import { formatTranscript } from '../tools/kubectl/transcript.ts';
import { buildProgram, type Program } from '../support/program.ts';

// Recorded with docker 28.2, Compose 2.40 and skopeo from the PATH. UPDATE=1 records again; read the diff.
// Compose 2.40.1 itself fails in slow-compose-privileges: it takes the name of a user for a number.
const [docker, compose, skopeo] = await Promise.all(
  ['docker', 'docker-compose', 'skopeo'].map((name) => findProgram(name, process.env['PATH'] ?? '')),
);

describe("the real docker works with the lab's engine", needsGnuTools, () => {
  let program: Program;
  beforeAll(async () => {
    program = await buildProgram();
  });

  for (const { name, file, comment, exchanges } of dockerTranscripts)
    it(name, async ({ skip }) => {
      if (docker === undefined) return skip('there is no docker on the PATH');
      skip(name.includes('compose') && compose === undefined, 'there is no docker-compose on the PATH');
      skip(name.includes('skopeo') && skopeo === undefined, 'there is no skopeo on the PATH');
      const played = await playDocker(program, exchanges, { docker, compose });
      const recorded = formatTranscript(
        comment,
        exchanges.map((exchange, index) => ({ ...exchange, output: played[index]?.output ?? '' })),
      );
      if (process.env['UPDATE'] === '1') writeFileSync(file, recorded);
      else expect(recorded).toBe(formatTranscript(comment, exchanges));
    });
});
