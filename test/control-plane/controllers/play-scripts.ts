import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import type { ClusterSpec } from '../../../src/lab/cluster/index.ts';
import { startSimulatedLab } from '../../support/simulated-lab.ts';
import { type Exchange, formatTranscript, parseTranscript } from '../../tools/kubectl/transcript.ts';
import { openScriptShell } from './script-shell.ts';

/** Makes a test of each script in a folder. The scripts find the folder's manifests as `/<name>.yaml`. */
export function playScripts(folder: URL, spec: Partial<ClusterSpec> = {}): void {
  const read = (name: string) => readFileSync(new URL(name, folder), 'utf8');
  const named = (ending: string) => readdirSync(folder).filter((name) => name.endsWith(ending));
  const manifests = Object.fromEntries(named('.yaml').map((name) => [`/${name}`, read(name)]));
  for (const name of named('.txt'))
    it(name, async () => {
      const script = read(name);
      const { comment, exchanges } = parseTranscript(script);
      const cluster = await startSimulatedLab({ nodes: 3, ...spec });
      const shell = await openScriptShell(cluster, manifests);
      const played: Exchange[] = [];
      try {
        for (const exchange of exchanges) played.push({ ...exchange, output: await shell.run(exchange.command) });
      } finally {
        await shell.close();
        await cluster.stop();
      }
      if (process.env['UPDATE'] === '1') writeFileSync(new URL(name, folder), formatTranscript(comment, played));
      else expect(formatTranscript(comment, played)).toBe(script);
    });
}
