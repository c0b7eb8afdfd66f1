// @module-tag whole-machine
// All sample apps of `drydock trial`. ROUNDS=20 repeats each sound one so often while all cores are busy.
import { spawn } from 'node:child_process';
import { availableParallelism } from 'node:os';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { addRuntime } from '../../scripts/lesson/runtimes.ts';
import { buildProgram, type Program } from '../support/program.ts';
import { databaseOf, filesOfApp, ingressOf, soundApps, weakApps } from '../project/trial/sample-apps.ts';
import { expectToFail, expectToPass, tryApp } from '../project/trial/trial-fixture.ts';
import { sampleOf, shareOf } from './sample.ts';

const rounds = Number(process.env['ROUNDS'] ?? shareOf(2));
/** It ends when its input does, however this process ends. */
const busyLoop = `process.stdin.on('end', process.exit).resume();
(function spin() { for (const end = Date.now() + 100; Date.now() < end; ); setImmediate(spin); })();`;

let program: Program;
beforeAll(async () => {
  program = await buildProgram();
  await addRuntime(program, 'postgres');
  await addRuntime(program, 'python');
}, 600_000);

it.for(sampleOf('weak apps', Object.keys(weakApps) as (keyof typeof weakApps)[], 2))(
  'fails an app with %s',
  (name, { signal }) => expectToFail({ program, signal }, name),
);

it.for(sampleOf('sound apps', Object.entries(soundApps), 1))('passes a sound app: %s', async ([, app], { signal }) => {
  await expectToPass({ program, signal }, app);
});

it('names the line of an Ingress whose backend does not exist', async ({ signal }) => {
  const app = { more: ingressOf({ '/': 'front' }) };
  const { exitCode, report, output } = await tryApp({ program, signal }, app);
  const line = filesOfApp(app)['k8s/app.yaml']?.split('\n')[(report.problem?.place?.line ?? 0) - 1];
  expect([exitCode, line], output).toEqual([2, expect.stringContaining('name: front')]);
});

it('finds a claim that the VOLUME of postgres:16 hides, and passes with the fix', async ({ signal }) => {
  const setting = 'env: [{ name: POSTGRES_PASSWORD, value: example }]';
  const mountedAt = (folder: string) => ({ more: databaseOf('db', 'postgres:16', 5432, { setting, folder }) });
  const flags = ['--scenario', 'data/db'];
  const { exitCode, report, output } = await tryApp({ program, signal }, mountedAt('/var/lib/postgresql'), ...flags);
  const cause = report.scenarios[0]?.findings[0]?.cause;
  expect([exitCode, cause?.advice, cause?.place?.file, cause?.fix?.title], output).toEqual([
    1,
    expect.stringContaining('VOLUME'),
    'k8s/app.yaml',
    'Set mountPath: /var/lib/postgresql/data',
  ]);
  await expectToPass({ program, signal }, mountedAt('/var/lib/postgresql/data'), ...flags);
});

// The sound apps have the CMD as a list.
it.for(
  sampleOf(
    'instructions',
    [
      ['CMD', 'CMD exec node server.js'],
      ['ENTRYPOINT', 'ENTRYPOINT ["node", "server.js"]'],
    ] as const,
    1,
  ),
)('leads to a %s in shell form, and passes with %s', async ([name, followed], { signal }) => {
  const podSpec = 'terminationGracePeriodSeconds: 15';
  const flags = ['--scenario', 'rollout/cart'];
  const { report, output } = await tryApp({ program, signal }, { podSpec, start: `${name} node server.js` }, ...flags);
  expect(report.scenarios[0]?.findings[0]?.cause, output).toMatchObject({
    advice: expect.stringContaining(`${name} ["node", "server.js"]`),
    place: { file: 'cart/Dockerfile', line: 3 },
  });
  await expectToPass({ program, signal }, { podSpec, start: followed }, ...flags);
});

/** Servers without a handler for SIGTERM, which have room for one more line. */
const deafServers = {
  'Node.js': (line: string) => ({
    'cart/Dockerfile': 'FROM node:24\nCOPY server.js .\nCMD exec node server.js\n',
    'cart/server.js': `const server = require('http').createServer((_, response) => response.end()).listen(8080);\n${line}\n`,
  }),
  Python: (line: string) => ({
    'cart/Dockerfile': 'FROM python:3.13\nCOPY server.py .\nCMD ["python", "server.py"]\n',
    'cart/server.py': `from http.server import BaseHTTPRequestHandler, HTTPServer
class Handler(BaseHTTPRequestHandler):
    def do_GET(self):
        self.send_response(200)
        self.end_headers()
${line}
HTTPServer(('', 8080), Handler).serve_forever()
`,
  }),
};

it.for(sampleOf('languages', Object.entries(deafServers), 1))(
  'gives the line that handles SIGTERM in %s, and passes with it',
  async ([language, filesWith], { signal }) => {
    const app = { replicas: 1, budget: '', podSpec: 'terminationGracePeriodSeconds: 15' };
    const flags = ['--scenario', 'rollout/cart'];
    const { report, output } = await tryApp({ program, signal }, { ...app, files: filesWith('') }, ...flags);
    const advice = report.scenarios[0]?.findings[0]?.cause?.advice ?? '';
    const [, line = ''] = advice.split(`In ${language}, `)[1]?.match(/\n(.*)/) ?? [];
    expect(line, output).toContain('SIGTERM');
    await expectToPass({ program, signal }, { ...app, files: filesWith(line) }, ...flags);
  },
);

describe('while all cores are busy', () => {
  let loops: readonly { kill(): boolean }[] = [];
  beforeAll(() => {
    loops = Array.from({ length: availableParallelism() }, () => spawn(process.execPath, ['-e', busyLoop]));
  });
  afterAll(() => {
    for (const loop of loops) loop.kill();
  });

  const cases = sampleOf('sound apps on busy cores', Object.entries(soundApps), 1).flatMap(([name, app]) =>
    Array.from({ length: rounds }, (_, at) => [name, at + 1, app] as const),
  );
  it.for(cases)('passes a sound app: %s, round %i', async ([, , app], { signal }) => {
    await expectToPass({ program, signal }, app);
  });
});
