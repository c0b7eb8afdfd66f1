// The commands of a golden script.
// `kubectl …`: any command that needs no file, also `exec`, `logs`, `wait` and `rollout status`. Time passes while it
// waits, at most 10 minutes. Words may be quoted, and a here-document is its input. There is no shell: no pipes, no
// variables.
// `curl HOST:PORT/PATH`: sends a request from outside the cluster, as a browser would, and prints the status and the
// first line or the title.
// `sleep 1h30m`: lets time pass.
// `events [KIND or REASON …]`: prints the events since the last `events`, with the time since the start: all, or only
// those with one of these kinds or reasons.
// `stop-node NAME`, `start-node NAME`: cuts a node's power, and switches it on again.
// `# words`: a comment, as the first lines of a command.
import { Agent } from 'node:http';
import { createRequire } from 'node:module';
import { duplexPair } from 'node:stream';
import { vi } from 'vitest';
import { parseDuration } from '../../../src/formats/index.ts';
import { startHttpServer } from '../../../src/control-plane/apiserver/http/index.ts';
import { decodeText, encodeText, messageOf } from '../../../src/base/index.ts';
import { version } from '../../../src/lab/cluster/version.ts';
import { createHttpClient } from '../../../src/tools/shared/node/http-client.ts';
import { runKubectl } from '../../../src/tools/kubectl/run-kubectl.ts';
import { testCertificates } from '../apiserver/http/harness.ts';
import { admin, type SimulatedLab } from '../../support/simulated-lab.ts';
import { createFakeMachine } from '../../tools/kubectl/fake-machine.ts';
import type { Loose } from '../../support/resource.ts';

/** Runs the commands of golden scripts. */
export interface ScriptShell {
  /** Runs one or more lines. Resolves with all that they print, and each exit code that is not 0. */
  run(lines: string): Promise<string>;
  close(): Promise<void>;
}

globalThis.require ??= createRequire(import.meta.url); // kubectl is built as CommonJS
const commandMsMax = 600_000;
const kubeconfig = JSON.stringify({
  clusters: [{ name: 'lab', cluster: { server: 'http://127.0.0.1:6443' } }],
  contexts: [{ name: 'lab', context: { cluster: 'lab' } }],
  'current-context': 'lab',
});

/** Our kubectl reaches the cluster over HTTP in memory, so that the seed still decides everything. So do the other programs. */
export async function openScriptShell(
  fixture: SimulatedLab,
  files: Readonly<Record<string, string>> = {},
  programs: Readonly<Record<string, typeof runKubectl>> = {},
): Promise<ScriptShell> {
  const { world, cluster } = fixture;
  const server = await startHttpServer({
    apiServer: cluster.apiServer,
    world,
    port: 0,
    certificates: await testCertificates(),
    kubelets: cluster.kubelets,
    dialer: cluster.network,
    version,
  });
  const events = followEvents(fixture);
  const podNames = numberPods(fixture);

  /** Lets time pass in growing steps. Loading a module takes real time, so the clock waits for that. */
  async function pass(durationMs: number, isOver = () => false): Promise<void> {
    for (let passedMs = 0; passedMs < durationMs;) {
      await vi.dynamicImportSettled();
      if (isOver()) return;
      const stepMs = Math.min(durationMs - passedMs, Math.max(100, Math.floor(passedMs / 4)));
      await world.clock.advance(stepMs);
      passedMs += stepMs;
    }
  }

  async function runProgram(program: typeof runKubectl, args: readonly string[], input: string): Promise<string> {
    let activity = 0;
    const agent = new Agent();
    agent.createConnection = () => {
      const [near, far] = duplexPair();
      near.once('close', () => far.destroy());
      far.on('error', () => undefined);
      server.serve(far, admin);
      activity++;
      return near;
    };
    const machine = createFakeMachine({ files: { ...files, '/none': kubeconfig }, input });
    let exitCode: number | undefined;
    void program(
      {
        ...machine,
        clock: world.clock,
        errors: machine.output,
        connect: (address) => createHttpClient(address, agent),
      },
      args,
    ).then((code) => (exitCode = code));
    // Time stands still until kubectl has ended or waits for something.
    for (let seen = -1; seen !== activity;) {
      seen = activity;
      await vi.dynamicImportSettled();
      for (let turn = 0; turn < 20; turn++) await new Promise(setImmediate);
    }
    await pass(commandMsMax, () => exitCode !== undefined);
    agent.destroy();
    await world.clock.advance(100); // as long as typing the next command takes
    const end = exitCode === 0 ? '' : exitCode === undefined ? '[still running]\n' : `[exit ${exitCode}]\n`;
    return machine.printed.output.replace(/(?<=[^\n])$/, '\n') + end;
  }

  /** Asks from the machine. Prints the status and the first line of the body, or a page's title. */
  async function curl(url: string): Promise<string> {
    const [, host, port, path = '/'] = /^([^:]+):(\d+)(\/.*)?$/.exec(url) ?? [];
    let answer: string | undefined;
    const ask = async () => {
      const { reader, writer } = await world.sockets.connect(Number(port));
      await writer.write(encodeText(`GET ${path} HTTP/1.0\r\nHost: ${host}\r\n\r\n`));
      let text = '';
      for (let chunk = await reader.read(); chunk !== undefined; chunk = await reader.read()) text += decodeText(chunk);
      return `${text.split(' ')[1]} ${(/<title>(.*)<\/title>/.exec(text) ?? /\r\n\r\n(.*)/.exec(text))?.[1]}`;
    };
    void ask()
      .catch(messageOf)
      .then((text) => (answer = text));
    await pass(commandMsMax, () => answer !== undefined);
    return `${url} → ${answer}\n`;
  }

  async function runOne([name, ...args]: readonly string[], input: string): Promise<string> {
    const [first = ''] = args;
    const program = name === 'kubectl' ? runKubectl : programs[name ?? ''];
    if (program !== undefined) return runProgram(program, args, input);
    if (name === 'curl') return curl(first);
    if (name === 'events') return events.take(args);
    if (name === 'sleep') await pass(parseDuration(first));
    else if (name === 'stop-node') await cluster.stopNode(first);
    else if (name === 'start-node') cluster.startNode(first);
    else throw new Error(`a script has no command ${name}`);
    return '';
  }

  return {
    async run(lines) {
      let output = '';
      for (const [, line = '', , input = ''] of lines.matchAll(/^([^#\n].*?)(?: <<'?(\w+)'?\n([^]*?)^\2)?$/gm)) {
        const words = podNames.toReal(line).match(/(?:'[^']*'|"[^"]*"|[^\s'"])+/g) ?? [];
        output += await runOne(
          words.map((word) => word.replace(/'([^']*)'|"([^"]*)"/g, '$1$2')),
          input,
        );
      }
      return podNames.toNumbered(output.replace(/ +$/gm, ''));
    },
    close() {
      events.stop();
      podNames.stop();
      return server.close();
    },
  };
}

/** Collects each new or repeated event with the time at which it was written. */
function followEvents({ apiServer, world }: SimulatedLab) {
  const startMs = world.clock.nowMs();
  const seen: { readonly event: Loose; readonly atMs: number }[] = [];
  const watch = apiServer.watch(
    admin,
    { group: '', version: 'v1', resource: 'events' },
    {
      onEvents(batch) {
        for (const { type, object } of batch)
          if (type === 'ADDED' || type === 'MODIFIED') seen.push({ event: object as Loose, atMs: world.clock.nowMs() });
      },
      onClose: () => undefined,
    },
  );
  return {
    stop: () => watch.dispose(),
    take: (wanted: readonly string[]): string =>
      seen
        .splice(0)
        .filter(({ event }) => !(Date.parse(event.metadata.creationTimestamp ?? '') < startMs))
        .map(({ event: { type, reason, message, involvedObject }, atMs }) => {
          if (wanted.length > 0 && !wanted.includes(reason) && !wanted.includes(involvedObject.kind)) return '';
          const seconds = Math.floor((atMs - startMs) / 1000);
          const time = `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`;
          return `${time} ${type} ${reason} ${involvedObject.kind.toLowerCase()}/${involvedObject.name}: ${message}\n`;
        })
        .join(''),
  };
}

/** Numbers the pods that have random names. Otherwise one more use of chance anywhere would change every script. */
function numberPods({ apiServer }: SimulatedLab) {
  const numbered = new Map<string, string>();
  const real = new Map<string, string>();
  const counts = new Map<string, number>();
  const watch = apiServer.watch(
    admin,
    { group: '', version: 'v1', resource: 'pods' },
    {
      onEvents(batch) {
        for (const { type, object } of batch) {
          const { name = '', generateName = '' } = (object as Loose).metadata;
          if (type !== 'ADDED' || generateName === '' || !/[a-z0-9]{5}$/.test(name.slice(generateName.length)))
            continue;
          const count = (counts.get(generateName) ?? 0) + 1;
          const shown = generateName + String(count).padStart(5, '0');
          counts.set(generateName, count);
          numbered.set(name, shown);
          real.set(shown, name);
        }
      },
      onClose: () => undefined,
    },
  );
  /** Volumes and their attachments have random names too. They are numbered when they are first shown. */
  const numberVolumes = (text: string) =>
    text.replace(/\b(pvc|csi)-[0-9a-f-]{36,64}\b/g, (name, kind: string) => {
      if (!numbered.has(name) && !real.has(name)) {
        counts.set(kind, (counts.get(kind) ?? 0) + 1);
        const shown = `${kind}-${String(counts.get(kind)).padStart(name.length - 4, '0')}`;
        numbered.set(name, shown);
        real.set(shown, name);
      }
      return name;
    });
  const rename = (text: string, names: ReadonlyMap<string, string>) =>
    text.replace(/[a-z0-9-]+/g, (word) => names.get(word) ?? word);
  return {
    stop: () => watch.dispose(),
    toReal: (text: string) => rename(text, real),
    /** Also sorts the rows of such pods again. */
    toNumbered: (text: string) =>
      rename(numberVolumes(text), numbered).replace(/(^[a-z0-9/-]+-\d{5}\b.*\n)+/gm, (rows) =>
        rows.split(/^/m).sort().join(''),
      ),
  };
}
