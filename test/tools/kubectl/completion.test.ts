import { spawn, spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { needs } from '../../support/needs.ts';
import { buildProgram, type Program } from '../../support/program.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { type InvocationServer, startInvocationServer } from './invocation-server.ts';
import { kubectlEnvironment, ourKubectl } from './kubectl.ts';

// WSL's bash can't start a program by its Windows path.
const hasBash = spawnSync('bash', ['-c', `'${process.execPath}' --version`]).status === 0;

describe('bash completes what is typed', needs(hasBash, 'bash'), () => {
  let program: Program;
  let server: InvocationServer;
  let folder: string;
  let environment: NodeJS.ProcessEnv;
  beforeAll(async () => {
    [program, server] = await Promise.all([buildProgram(), startInvocationServer()]);
    folder = temporaryFolder();
    writeFileSync(path.join(folder, 'kubeconfig'), server.kubeconfig, { mode: 0o600 });
    environment = kubectlEnvironment(ourKubectl(program), folder, path.join(folder, 'kubeconfig'));
  }, 60_000);
  afterAll(() => server.close());

  /** What bash offers with the cursor at the line's end. */
  const complete = (line: string): Promise<string> =>
    new Promise((resolve) => {
      const [tool] = line.split(' ');
      const script = `helm() { '${process.execPath}' '${program.cliPath}' helm "$@"; }
source <(${tool} completion bash)
COMP_LINE='${line}'; COMP_POINT=\${#COMP_LINE}
read -ra COMP_WORDS <<< "$COMP_LINE"; [[ "$COMP_LINE" == *' ' ]] && COMP_WORDS+=('')
COMP_CWORD=$(( \${#COMP_WORDS[@]} - 1 ))
__start_${tool}
echo "\${COMPREPLY[@]}"`;
      const bash = spawn('bash', ['--norc', '-c', script], {
        env: environment,
      });
      let output = '';
      bash.stdout.on('data', (chunk: Buffer) => (output += chunk.toString()));
      bash.stderr.on('data', (chunk: Buffer) => (output += chunk.toString()));
      bash.on('close', () => resolve(output.trim()));
    });

  it.each([
    ['helm repo u', 'update'],
    ['kubectl ge', 'get'],
    ['kubectl get nod', 'nodeconfigs.lab.drydock.dev nodes nodes.metrics.k8s.io'],
    ['kubectl get nodes ', 'node-1 node-2'],
    ['kubectl describe node/', 'node/node-1 node/node-2'],
    ['kubectl get pods --all', '--all-namespaces --allow-missing-template-keys'],
    ['kubectl get pods -n kube-p', 'kube-public'],
    ['kubectl get pods -o js', 'json jsonpath jsonpath-as-json jsonpath-file'],
    ['kubectl config use', 'use-context'],
    ['kubectl -n default get ns def', 'default'],
  ])('%s', async (line, expected) => {
    expect(await complete(line)).toBe(expected);
  });
});
