/**
 * Apps as the readers of a course write them: from a Dockerfile and a Compose file, and then from manifests. They need
 * the npm registry, for their packages and their versions of Node.js.
 */
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { homedir, tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { type Terminal, createTerminal } from '../../scripts/lesson/terminal.ts';
import { copyPostgresFiles } from '../../scripts/postgres-files.ts';
import { root } from '../../scripts/root.ts';
import { type Program, type RunningCluster, buildParts, buildProgram, startCluster } from '../tools/kubectl/cluster.ts';

const patience = { timeout: 120_000, interval: 500 };

let home: string;
let program: Program;
let cluster: RunningCluster;
let terminal: Terminal;
beforeAll(async () => {
  home = mkdtempSync(path.join(tmpdir(), 'drydock-apps-'));
  program = await buildProgram();
  const postgres = path.join(path.dirname(program.cliPath), 'postgres');
  await buildParts(['postgres/postgres-engine'], postgres);
  await copyPostgresFiles(postgres);
  cluster = await startCluster(program, home, ['--data-dir', path.join(home, 'lab')], {
    npm_config_userconfig: path.join(homedir(), '.npmrc'),
    ...process.env,
    XDG_CACHE_HOME: path.join(root, '.vscode-test', 'cache'),
  });
});
afterAll(async () => {
  await cluster.stop();
  await program.remove();
  rmSync(home, { recursive: true, force: true });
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

describe('express with redis', () => {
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

describe('express with postgres', () => {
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

describe('a nightly backup of postgres', () => {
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
