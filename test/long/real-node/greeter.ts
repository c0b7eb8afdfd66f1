/** The project in testdata/greeter, a Go server with a MariaDB, and what the command line has to do with it. */
import assert from 'node:assert/strict';
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { root } from '../../../scripts/root.ts';
import type { Step } from '../../support/window/walk.ts';
import { retry } from './check-app.ts';
import { type RealNode, runClient } from './cluster.ts';

/** The guest has no provisioner. */
const volume = {
  apiVersion: 'v1',
  kind: 'PersistentVolume',
  metadata: { name: 'disk' },
  spec: { capacity: { storage: '1Gi' }, accessModes: ['ReadWriteOnce'], hostPath: { path: '/disk' } },
};

/** Copies the project into a user's home folder, and compiles its server. */
export async function createGreeter(node: RealNode, home: string) {
  const folder = path.join(home, 'greeter');
  cpSync(path.join(import.meta.dirname, 'testdata/greeter'), folder, { recursive: true });
  const { KUBECONFIG = '', DOCKER_HOST = '' } = node.environment;
  const PATH = `${writeKindStandIn(home, node)}:${process.env['PATH']}`;
  const kubectl = (line: string, input?: string) => runClient(node, ['kubectl', ...line.split(' ')], input);
  const compile = () =>
    execFileSync('go', ['build', '-o', 'server'], { cwd: folder, env: { ...process.env, CGO_ENABLED: '0' } });
  compile();
  await retry(() => runClient(node, ['docker', 'version']));
  await kubectl('apply -f -', JSON.stringify(volume));

  return {
    folder,
    environment: { KUBECONFIG, DOCKER_HOST, PATH },
    kubectl,
    get: (page: string) => kubectl(`get --raw /api/v1/namespaces/default/services/greeter:80/proxy/${page}`),
    edit(file: string, before: string, after: string): void {
      const text = readFileSync(path.join(folder, file), 'utf8');
      assert.ok(text.includes(before), `${file} lacks ${before}`);
      writeFileSync(path.join(folder, file), text.replace(before, after));
      compile();
    },
    /** Resolves with the output and the exit code of `drydock run`. It is killed when it has printed `killAt`. */
    async run(killAt?: string): Promise<string> {
      const args = ['--', path.join(root, 'dist/cli.js'), 'run', '--context', 'kind-guest', '--timeout', '10m'];
      const env = { ...node.environment, HOME: home, PATH, DRYDOCK_LANGUAGE: 'en' };
      const child = spawn(process.execPath, args, { cwd: folder, env, stdio: ['ignore', 'pipe', 'pipe'] });
      let printed = '';
      for (const output of [child.stdout, child.stderr])
        output.on('data', (chunk) => {
          printed += chunk;
          if (killAt !== undefined && printed.includes(killAt)) child.kill('SIGKILL');
        });
      const [code, signal] = await once(child, 'close');
      return `${printed}exit ${code ?? signal}`;
    },
  };
}

export type Greeter = Awaited<ReturnType<typeof createGreeter>>;

/** For a project that runs in its second edition, and has had one visit. */
export async function crashAndKill({ edit, get, kubectl, run }: Greeter, step: Step): Promise<void> {
  const databasePod = () => kubectl('get pod db-0 -o jsonpath={.metadata.uid}');
  const before = await databasePod();
  await step('a run without a change builds and writes nothing', async () => {
    const printed = await run();
    assert.match(printed, /The app is ready.*exit 0$/s);
    assert.doesNotMatch(printed, /docker build|kubectl apply|kubectl set image/);
  });
  await step('a crash ends the run with the program’s line', async () => {
    edit('k8s/app.yaml', 'value: db', 'value: database');
    assert.match(await run(), /cannot use the database: dial tcp: lookup database.*exit 1$/s);
    edit('k8s/app.yaml', 'value: database', 'value: db');
  });
  await step('a run goes on after a kill in its build, and after one in its wait', async () => {
    edit('main.go', '"second"', '"third"');
    assert.match(await run('Step 2/'), /exit SIGKILL$/);
    assert.match(await run('kubectl rollout status'), /exit SIGKILL$/);
    assert.match(await run(), /The app is ready.*exit 0$/s);
    assert.match(await get(''), /third edition, 1 visits/);
    assert.equal(await databasePod(), before);
  });
}

/** Writes a stand-in for `kind load`, which moves an image from the guest's Docker to its containerd. Returns its folder. */
function writeKindStandIn(home: string, { shellCommand }: RealNode): string {
  const folder = path.join(home, 'stand-ins');
  const script = `#!/bin/sh
[ "$1 $2 $3" = 'load docker-image --name=guest' ] || { echo "the stand-in for kind cannot run: $*"; exit 2; }
echo "docker -H unix:///run/docker.sock save '$4' | ctr -n k8s.io images import - && echo 'stand-in for kind: loaded'; exit" |
  '${shellCommand.join("' '")}' | grep 'kind: loaded'
`;
  mkdirSync(folder);
  writeFileSync(path.join(folder, 'kind'), script, { mode: 0o755 });
  return folder;
}
