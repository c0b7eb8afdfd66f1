// @module-tag fixed-ports
/**
 * Apps as the readers of a course write them: from a Dockerfile and a Compose file, and then from manifests. They need
 * the npm registry, for their packages and their versions of Node.js.
 */
import { execFile, execSync } from 'node:child_process';
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import path from 'node:path';
import { promisify } from 'node:util';
import { beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { type Terminal, createTerminal } from '../../scripts/lesson/terminal.ts';
import { downloadLimit } from '../../scripts/download-limit.ts';
import { copyPostgresFiles } from '../../scripts/postgres-files.ts';
import { root } from '../../scripts/root.ts';
import { needsNpmRegistry } from '../support/registries.ts';
import { type LabProcess, spawnLab } from '../support/spawned-lab.ts';
import { type Program, buildParts, buildProgram } from '../support/program.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { type Project, dockerfileOf, nodeStage, projects, writeProject } from './build-projects.ts';
import { inTurns, sampleOf } from './sample.ts';

const needsRegistry = needsNpmRegistry();
const patience = { timeout: 120_000, interval: 500 };

const home = temporaryFolder();
let program: Program;
let cluster: LabProcess;
let terminal: Terminal;
beforeAll(async () => {
  program = await buildProgram();
  const postgres = path.join(path.dirname(program.cliPath), 'postgres');
  await buildParts(['postgres/postgres-engine'], postgres);
  await copyPostgresFiles(postgres);
  cluster = await spawnLab(program, home, ['--data-dir', path.join(home, 'lab')], {
    npm_config_userconfig: path.join(homedir(), '.npmrc'),
    ...process.env,
    XDG_CACHE_HOME: path.join(root, '.vscode-test', 'cache'),
  });
});

function enter(app: string): () => void {
  cpSync(path.join(import.meta.dirname, 'testdata', app), path.join(home, app), { recursive: true });
  terminal = createTerminal(path.join(home, app), program.cliPath, cluster.kubeconfig);
  return terminal.dispose;
}

/** Types a command that must succeed. Returns its output. */
async function type(run: string): Promise<string> {
  const { output, hasFailed } = await terminal.run({ run });
  if (hasFailed) throw new Error(terminal.transcript + cluster.log());
  return output.trim();
}

async function ask(port: string, target: string, body?: object): Promise<string> {
  const post = { method: 'POST', headers: { 'content-type': 'application/json' }, body: JSON.stringify(body) };
  return (await fetch(`http://127.0.0.1:${port}${target}`, body && post)).text();
}

/** Waits until the app answers. If it never does, shows what the command prints. */
async function whenUp(port: string, logs: string): Promise<string> {
  try {
    await expect.poll(() => ask(port, '/health'), patience).toBe('ok');
    return port;
  } catch {
    return failWith(logs);
  }
}

async function failWith(logs: string): Promise<never> {
  await type(logs);
  throw new Error(terminal.transcript + cluster.log());
}

async function composeUp(port: string): Promise<string> {
  await type('docker compose up -d --build').catch(() => failWith('docker compose logs'));
  return whenUp(port, 'docker compose logs');
}

/** Returns the app's node port. */
async function deploy(app: string): Promise<string> {
  await type(`docker build -t reader/${app}:1.0 .`);
  await type('docker login -u reader -p secret');
  await type(`docker push reader/${app}:1.0`);
  await type('kubectl apply -f k8s.yaml');
  const port = await type(`kubectl get service ${app} -o jsonpath={.spec.ports[0].nodePort}`);
  await whenUp(port, `kubectl logs deployment/${app}`);
  await type(`kubectl rollout status deployment/${app}`);
  return port;
}

describe('express with redis', needsRegistry, () => {
  beforeAll(() => enter('visits'));

  it('counts visits with Compose, in the Node.js of its Dockerfile', async () => {
    await type('docker pull node:18-alpine');
    const port = await composeUp('28081');
    expect([await ask(port, '/'), await ask(port, '/')]).toEqual(['Visits: 1', 'Visits: 2']);
    expect(await type('docker compose exec -T redis redis-cli get visits')).toBe('2');
    expect(await type('docker compose exec -T web cat visits.log')).toBe('1\n2');
    expect(await type('docker compose exec -T web node -v')).toMatch(/^v18\./);
    await type('docker compose down');
  });

  it('counts the visits of two pods together', async () => {
    const port = await deploy('visits');
    for (let count = 1; count <= 6; count++) expect(await ask(port, '/')).toBe(`Visits: ${count}`);
    expect(await type('kubectl exec deployment/visits -- node -v')).toMatch(/^v18\./);
    await type('kubectl delete -f k8s.yaml');
  });

  it('starts again when the reader saves a file in the mounted folder', async () => {
    await type('docker compose -f docker-compose.yml -f compose.dev.yml up -d');
    const port = await whenUp('28081', 'docker compose logs');
    const file = path.join(home, 'visits', 'index.js');
    writeFileSync(file, readFileSync(file, 'utf8').replace("'ok'", 'process.env.NODE_ENV'));
    await expect.poll(() => ask(port, '/health'), patience).toBe('development');
    await ask(port, '/');
    await expect.poll(() => readFileSync(path.join(home, 'visits', 'visits.log'), 'utf8'), patience).toBe('1\n');
    await type('docker compose down -v');
  });
});

describe('express with postgres', needsRegistry, () => {
  beforeAll(() => enter('todos'));
  const todo = { id: 1, title: '우유 사기' };

  it('keeps its rows on a volume with Compose', async () => {
    const port = await composeUp('28082');
    expect(await ask(port, '/todos', { title: todo.title })).toBe(JSON.stringify(todo));
    await type('docker compose down');
    await composeUp(port);
    expect(await ask(port, '/todos')).toBe(JSON.stringify([todo]));
    await type('docker compose down -v');
  });

  it('gets its password from a Secret', async () => {
    const port = await deploy('todos');
    expect(await ask(port, '/todos', { title: todo.title })).toBe(JSON.stringify(todo));
    expect(await type('kubectl exec deployment/db -- psql -U app -d todos -tAc "select title from todos"')).toBe(
      todo.title,
    );
    await type('kubectl delete -f k8s.yaml');
  });
});

describe('a nightly backup of postgres', needsRegistry, () => {
  beforeAll(() => enter('backup'));
  const sql = (text: string) => type(`kubectl exec shop-db-0 -- psql -U postgres -tAc "${text}"`);
  const startDatabase = async () => {
    await type('kubectl apply -f database.yaml');
    await type('kubectl rollout status statefulset/shop-db');
  };
  const complete = (job: string) =>
    type(`kubectl wait --for=condition=Complete job/${job} --timeout=60s`).catch(() =>
      failWith(`kubectl logs job/${job}`),
    );

  it('brings the rows back after the claim of the database is lost', async () => {
    await startDatabase();
    await sql("create table orders as select 1 id, '우유' item");
    await type('kubectl apply -f backup.yaml');
    await type('kubectl create job tonight --from=cronjob/backup');
    await complete('tonight');
    await type('kubectl delete statefulset/shop-db pvc/data-shop-db-0');
    await startDatabase();
    expect(await sql("select to_regclass('orders') is null")).toBe('t');
    await type('kubectl apply -f restore.yaml');
    await complete('restore');
    expect(await sql('table orders')).toBe('1|우유');
  });
});

describe('multi-stage builds', needsRegistry, () => {
  const turn = inTurns(['a project', 'a package manager']);
  const outside = (name: string, line: string) =>
    execSync(line, {
      ...downloadLimit,
      cwd: path.join(home, name),
      encoding: 'utf8',
      stdio: 'pipe',
      env: { ...process.env, CI: undefined },
    });

  function create(name: string, project: Project): void {
    writeProject(path.join(home, name), project);
    terminal = createTerminal(path.join(home, name), program.cliPath, cluster.kubeconfig);
    onTestFinished(terminal.dispose);
  }

  /** Builds the image, and waits until its pod answers. */
  async function serve(name: string): Promise<void> {
    // A build may take longer than a command of the terminal may.
    await promisify(execFile)(process.execPath, [program.cliPath, 'docker', 'build', '-t', `reader/${name}`, name], {
      ...downloadLimit,
      cwd: home,
      env: { HOME: home, DRYDOCK_KUBECONFIG: cluster.kubeconfig },
    }).catch((error) => expect.fail(error.stdout + error.stderr));
    await type('docker login -u reader -p secret');
    await type(`docker push reader/${name}`);
    await type(`kubectl run ${name} --image reader/${name} --port 80`);
    await type(`kubectl expose pod ${name} --type NodePort`);
    const port = await type(`kubectl get service ${name} -o jsonpath={.spec.ports[0].nodePort}`);
    await expect.poll(() => ask(port, '/'), patience).toContain('hello');
  }

  it.each(sampleOf('projects', Object.entries(projects), 1))(
    '%s ends as a pod that answers',
    turn('a project'),
    async (name, project) => {
      create(name, project);
      outside(name, 'npm install --package-lock-only --no-audit');
      await serve(name);
    },
  );

  /** Prints the version that each package finds for each of its dependencies and peers. */
  const listVersions = `const fs = require('fs'), files = new Set([process.cwd() + '/package.json']), lines = new Set();
    const read = (file) => JSON.parse(fs.readFileSync(file));
    for (const file of files) {
      const { name, version, dependencies, peerDependencies } = read(file);
      for (const other in { ...dependencies, ...peerDependencies }) {
        const found = require('module').createRequire(file).resolve.paths('a')
          .map((folder) => folder + '/' + other + '/package.json').find(fs.existsSync);
        if (found) files.add(fs.realpathSync(found));
        lines.add([name, version, other, found ? read(found).version : 'missing'].join(' '));
      }
    }
    console.log([...lines].sort().join('\\n'));`;

  const managers = [
    ['yarn1', 'yarn@1', 'yarn install --frozen-lockfile', 'yarn build && yarn --production && yarn cache clean'],
    [
      'yarn4',
      '@yarnpkg/cli-dist@4',
      'corepack enable && yarn install --immutable',
      'yarn build && yarn workspaces focus --production',
    ],
    ['pnpm8', 'pnpm@8', 'npm i -g pnpm@8 && pnpm fetch && pnpm i --offline', 'pnpm build && pnpm i -P'],
    [
      'pnpm12',
      'pnpm@12',
      '--mount=type=cache,id=pnpm,target=/pnpm/store corepack enable pnpm && pnpm i --frozen-lockfile',
      'pnpm run build && pnpm prune --prod',
    ],
  ] as const;

  it.each(sampleOf('package managers', managers, 1))(
    '%s installs the same versions as the original',
    turn('a package manager'),
    async (name, original, install, build) => {
      const manager = name.slice(0, 4);
      const registry = outside('.', 'npm config get registry').trim();
      create(name, {
        Dockerfile: dockerfileOf(install, build, nodeStage),
        '.yarnrc': `registry "${registry}"`,
        '.yarnrc.yml': { nodeLinker: 'node-modules', enableTelemetry: false, npmRegistryServer: registry },
        'package.json': {
          scripts: { build: 'cp -r src dist' },
          // schema-utils has plugins that need ajv 8 as their peer.
          dependencies: { ajv: '^6', 'schema-utils': '^4', ms: '<2.1.2', old: 'npm:ms@1' },
          devDependencies: { '@types/ms': 'latest' },
        },
        'src/main.js': "require('http').createServer((_, response) => response.end('hello')).listen(80);",
        'src/versions.js': listVersions,
      });
      outside(name, `npx -y -p ${original} ${manager} install`);
      // Now the range allows a newer version than the locked one.
      for (const file of ['package.json', manager === 'yarn' ? 'yarn.lock' : 'pnpm-lock.yaml']) {
        const target = path.join(home, name, file);
        writeFileSync(target, readFileSync(target, 'utf8').replaceAll('<2.1.2', '<2.9.9'));
      }
      await serve(name);
      expect(await type(`kubectl exec ${name} -- node dist/versions.js`)).toBe(
        outside(name, 'node src/versions.js').trim(),
      );
      await type(`kubectl exec ${name} -- test ! -e node_modules/@types/ms`);
    },
  );
});
