// @module-tag long
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import type { RenderRequest } from '../../../src/kubernetes/api/index.ts';
import { answer } from '../../../src/add-ons/argo-cd/repo-server/answer.ts';
import type { RepoServer } from '../../../src/platform/index.ts';
import { startSimulatedLab } from '../../support/simulated-lab.ts';
import { type Exchange, formatTranscript, parseTranscript } from '../../tools/kubectl/transcript.ts';
import { createRepository } from './repo-server/repository.ts';
import { openScriptShell } from '../../control-plane/controllers/script-shell.ts';

const folder = new URL('./application/', import.meta.url);

// Golden scripts with a real repository at /repo, and two more commands: `git …`, and `commit FILE <<EOF`.
for (const name of readdirSync(folder))
  it(name, async () => {
    const script = readFileSync(new URL(name, folder), 'utf8');
    const { comment, exchanges } = parseTranscript(script);
    const repository = createRepository();
    const waiting = new Set<() => void>();
    const repoServer: RepoServer = {
      async ask(request, onChange) {
        const { source } = request as RenderRequest;
        const repoURL = source.repoURL.replace(/^\/repo$/, repository.folder);
        const answered = answer({ ...(request as RenderRequest), source: { ...source, repoURL } });
        cluster.world.clock.holdFor?.(answered);
        waiting.add(onChange);
        return { value: await answered, dispose: () => void waiting.delete(onChange) };
      },
    };
    const cluster = await startSimulatedLab({ nodes: 1, repoServer });
    const shell = await openScriptShell(cluster);
    const run = async (command: string): Promise<string> => {
      const [first = '', ...lines] = command.split('\n');
      const [program, ...words] = first.split(' ');
      if (program === 'git') repository.git(...words);
      else if (program !== 'commit') return shell.run(command);
      else repository.commit(`Write ${words[0]}`, { [words[0] ?? '']: lines.slice(0, -1).join('\n') });
      for (const onChange of [...waiting]) onChange();
      return shell.run('sleep 1s');
    };
    const played: Exchange[] = [];
    try {
      for (const exchange of exchanges) played.push({ ...exchange, output: await run(exchange.command) });
    } finally {
      await shell.close();
      await cluster.stop();
    }
    expect(waiting.size).toBe(0);
    if (process.env['UPDATE'] === '1') writeFileSync(new URL(name, folder), formatTranscript(comment, played));
    else expect(formatTranscript(comment, played)).toBe(script);
  });
