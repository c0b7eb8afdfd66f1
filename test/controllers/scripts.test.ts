import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { startConformanceCluster } from '../conformance/cluster.ts';
import { type Exchange, formatTranscript, parseTranscript } from '../kubectl/transcript.ts';
import { openScriptShell } from './script-shell.ts';

const testdata = new URL('testdata/', import.meta.url);

describe('golden scripts', () => {
  for (const name of readdirSync(testdata).filter((file) => file.endsWith('.txt')))
    it(name, async () => {
      const file = new URL(name, testdata);
      const script = readFileSync(file, 'utf8');
      const { comment, exchanges } = parseTranscript(script);
      const cluster = await startConformanceCluster(3);
      const shell = await openScriptShell(cluster);
      const played: Exchange[] = [];
      try {
        for (const exchange of exchanges) played.push({ ...exchange, output: await shell.run(exchange.command) });
      } finally {
        await shell.close();
        await cluster.stop();
      }
      if (process.env['UPDATE'] === '1') writeFileSync(file, formatTranscript(comment, played));
      else expect(formatTranscript(comment, played)).toBe(script);
    });
});
