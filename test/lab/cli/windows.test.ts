import { writeFile } from 'node:fs/promises';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { needs } from '../../support/needs.ts';
import type { LabProcess } from '../../support/spawned-lab.ts';
import { kubectlEnvironment, ourKubectl } from '../../tools/kubectl/kubectl.ts';
import { runCommand } from '../../tools/kubectl/transcript.ts';
import { buildProgram, type Program } from '../../support/program.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { findWindowsNode, startOnWindows } from './windows-host.ts';

/** Prints what differs between Windows and Linux, through CommonJS and ES modules. */
const linuxScript = `cd /tmp
cat > a.js <<'END'
const [fs, os, path] = ['fs', 'os', 'path'].map(require);
console.log(process.platform, os.type(), JSON.stringify(os.EOL), path.resolve('a'), path.sep, path.win32.join('a', 'b'));
console.log(__dirname[0], path.join(__dirname, 'x'), process.argv[1] === fs.realpathSync(__filename));
console.log(String(require('child_process').execSync('head -c5 ' + __filename)));
import('./b.mjs');
END
cat > b.mjs <<'END'
import path, { join } from 'node:path';
import { createRequire } from 'node:module';
import { fileURLToPath } from 'node:url';
const file = fileURLToPath(import.meta.url);
console.log(join('a', 'b'), path.delimiter, file[0], file, createRequire(file)('./c.json'));
END
echo 7 > c.json
node a.js
`;

const node = findWindowsNode();
const needsWine = needs(node !== undefined, 'Wine and a Node.js for Windows (WINDOWS_NODE)');

describe('drydock up as a Windows process', needsWine, () => {
  let program: Program;
  let folder: string;
  const started: LabProcess[] = [];
  const start = async (args: readonly string[]) => {
    const cluster = await startOnWindows(node as string, program, folder, args);
    started.push(cluster);
    return cluster;
  };
  beforeAll(async () => {
    program = await buildProgram();
    folder = temporaryFolder('drydock 김철수 kim-');
  }, 60_000);
  afterAll(() => Promise.all(started.map((cluster) => cluster.stop())));

  it('runs a Node.js image that answers, tells how a program ended, and goes on after it was killed', {
    timeout: 120_000,
  }, async () => {
    const args = ['--nodes', '1', '--data-dir', path.join(folder, 'lab')];
    const first = await start(args);
    const env = kubectlEnvironment(ourKubectl(program), folder, first.kubeconfig);
    const run = (command: string) => runCommand(command, { cwd: folder, env });
    await run('kubectl run kubia --image=luksa/kubia');
    await run(`kubectl run once --image=node --restart=Never --command -- node -e 'process.exitCode = 3'`);
    await run('kubectl wait pod/kubia --for=condition=Ready --timeout=30s');
    await expect.poll(() => run('kubectl exec kubia -- curl -s localhost:8080')).toBe("You've hit kubia\n");
    await writeFile(path.join(folder, 'linux.sh'), linuxScript);
    expect(await run('kubectl exec -i kubia -- sh < linux.sh')).toBe(
      'linux Linux "\\n" /tmp/a / a\\b\n/ /tmp/x true\nconst\na/b : / /tmp/b.mjs 7\n',
    );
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
