import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { buildProgram, type Program, type RunningCluster } from '../../tools/kubectl/cluster.ts';
import { kubectlEnvironment, ourKubectl } from '../../tools/kubectl/kubectl.ts';
import { runCommand } from '../../tools/kubectl/transcript.ts';
import { findWindowsNode, startOnWindows } from './windows-host.ts';

const node = findWindowsNode();

describe.skipIf(node === undefined)('drydock up as a Windows process', () => {
  let program: Program;
  let folder: string;
  const started: RunningCluster[] = [];
  const start = async (args: readonly string[]) => {
    const cluster = await startOnWindows(node as string, program, folder, args);
    started.push(cluster);
    return cluster;
  };
  beforeAll(async () => {
    program = await buildProgram();
    folder = await mkdtemp(path.join(tmpdir(), 'drydock 김철수 kim-'));
  }, 60_000);
  afterAll(async () => {
    await Promise.all(started.map((cluster) => cluster.stop()));
    await program?.remove();
    await rm(folder, { recursive: true, force: true, maxRetries: 5 });
  });

  it('runs a Node.js image that answers, tells how a program ended, and goes on after it was killed', {
    timeout: 120_000,
    meta: { skipReason: 'there is no Wine with a Node.js for Windows (WINDOWS_NODE)' },
  }, async () => {
    const args = ['--nodes', '1', '--data-dir', path.join(folder, 'lab')];
    const first = await start(args);
    const env = kubectlEnvironment(ourKubectl(program), folder, first.kubeconfig);
    const run = (command: string) => runCommand(command, { cwd: folder, env });
    await run('kubectl run kubia --image=luksa/kubia');
    await run(`kubectl run once --image=node --restart=Never --command -- node -e 'process.exitCode = 3'`);
    await run('kubectl wait pod/kubia --for=condition=Ready --timeout=30s');
    await expect.poll(() => run('kubectl exec kubia -- curl -s localhost:8080')).toBe("You've hit kubia\n");
    await run('kubectl wait pod/once --for=jsonpath={.status.phase}=Failed --timeout=30s');
    expect(await run('kubectl get pod once -o jsonpath={.status.containerStatuses[0].state.terminated.exitCode}')).toBe(
      '3\n',
    );

    await expect(start(args)).rejects.toThrow(' is in use by process ');
    await first.stop();
    await start(args);
    expect(await run('kubectl get pods -o name')).toBe('pod/kubia\npod/once\n');
  });
});
