// @module-tag also-long
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { root } from '../../../scripts/root.ts';
import { writeTerminalFiles } from '../../../src/editor/extension/views/terminal/terminal-files.ts';
import { runKubectl } from '../../../src/tools/kubectl/index.ts';
import { needsGnuTools } from '../docker/play-docker.ts';
import { type LabProcess, spawnLab } from '../../support/spawned-lab.ts';
import { createFakeMachine } from '../kubectl/fake-machine.ts';
import { formatTranscript, parseTranscript, runCommand } from '../kubectl/transcript.ts';
import { buildProgram, type Program } from '../../support/program.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

// UPDATE=1 rewrites the scripts.
describe('kubectl and helm in containers', needsGnuTools, () => {
  const home = temporaryFolder();
  const lab = path.join(home, 'lab');
  let program: Program;
  let cluster: LabProcess;
  beforeAll(async () => {
    program = await buildProgram();
    cluster = await spawnLab(program, home, ['--nodes', '1', '--data-dir', lab]);
    await writeTerminalFiles(path.join(root, 'media', 'terminal'), path.join(home, 'bin'));
  }, 120_000);
  afterAll(() => cluster.stop());

  const scripts = readdirSync(import.meta.dirname).filter((name) => name.endsWith('.txt'));
  it.for(scripts)('%s', { timeout: 600_000 }, async (name, { skip }) => {
    skip(name.startsWith('slow-') && process.env['LONG'] !== '1', 'it is slow, so npm run test:long plays it');
    const file = path.join(import.meta.dirname, name);
    const { comment, exchanges } = parseTranscript(readFileSync(file, 'utf8'));
    const env = {
      PATH: `${home}/bin:${process.env['PATH']}`,
      HOME: home,
      DRYDOCK_LAB: lab,
      DRYDOCK_KUBECONFIG: cluster.kubeconfig,
      DRYDOCK_NODE: process.execPath,
      DRYDOCK_PROGRAMS: path.dirname(program.cliPath),
    };
    const played = [];
    for (const exchange of exchanges) {
      const output = await runCommand(exchange.command, { cwd: home, env });
      played.push({ ...exchange, output: output.replaceAll(cluster.kubeconfig, "<the lab's kubeconfig>") });
    }
    if (process.env['UPDATE'] === '1') writeFileSync(file, formatTranscript(comment, played));
    else expect(formatTranscript('', played)).toBe(formatTranscript('', exchanges));
  });
});

it("uses a pod's new token as soon as the kubelet has replaced it", async () => {
  const account = '/var/run/secrets/kubernetes.io/serviceaccount';
  const fake = createFakeMachine({
    files: { [`${account}/token`]: 'old', [`${account}/ca.crt`]: '', [`${account}/namespace`]: 'shop' },
    environment: { KUBERNETES_SERVICE_HOST: '10.96.0.1', KUBERNETES_SERVICE_PORT: '443' },
  });
  const connect: typeof fake.connect = (server) => {
    const client = fake.connect(server);
    return {
      ...client,
      send: (request) => client.send(request).finally(() => fake.written.set(`${account}/token`, 'new')),
    };
  };
  await runKubectl({ ...fake, connect }, ['describe', 'pod', 'a']);
  expect(
    fake.requests
      .slice(0, 1)
      .concat(fake.requests.slice(-1))
      .map(({ headers }) => headers['authorization']),
  ).toEqual(['Bearer old', 'Bearer new']);
});
