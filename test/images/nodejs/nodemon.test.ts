import { afterEach, expect, it } from 'vitest';
import { createLab, filesMount, logHas } from '../../nodes/containers/lab.ts';

/** No Node.js starts: `node` in node_modules/.bin prints its arguments. */
const lab = createLab({ processFiles: { preloadPath: 'unused', rootFolder: 'unused' } });
const pods: string[] = [];
afterEach(async () => {
  for (const pod of pods.splice(0)) await lab.runtime.removePodSandbox(pod);
});

async function start(files: Record<string, unknown>, args = ''): Promise<string> {
  const texts = Object.entries(files).map(([name, value]) => [
    name,
    typeof value === 'string' ? value : JSON.stringify(value),
  ]);
  const script = `cp /source/* .; mkdir -p src node_modules/.bin; chmod +x node; mv node node_modules/.bin; exec node bin/nodemon ${args}`;
  const { id, sandbox } = await lab.run({
    image: 'node:alpine',
    args: ['sh', '-c', script],
    workingDir: '/app',
    mounts: [filesMount('/source', { node: '#!/bin/sh\necho "ran $*."', ...Object.fromEntries(texts) })],
  });
  pods.push(sandbox.id);
  return id;
}

it.each([
  [{ 'nodemon.json': { exec: 'node a && node $B', env: { B: 7 } } }, '', 'ran a.\nran 7.'],
  [{ 'nodemon.json': { exec: 'false' } }, `--exec 'true && node' 'a;b' -- -x`, 'ran a;b -x.'],
  [{ 'dev.json': { execMap: { ts: 'node {{filename}} last' } } }, '--config dev.json a.ts', 'ran a.ts last.'],
  [{ 'package.json': { main: 'm.js', nodemonConfig: { nodeArgs: ['-a'], args: ['b'] } } }, '-L', 'ran -a m.js b.'],
  [{ 'package.json': { scripts: { start: 'node www' } } }, '', 'ran www.'],
  [{ 'nodemon.json': { events: {} } }, 'a.js', '[nodemon] "events" has no effect in this lab'],
  [{ 'package.json': { main: 'm.js' } }, '-r dotenv/config', 'ran -r dotenv/config m.js.'],
  [{ 'nodemon.json': { script: 's.js' } }, '-- --port 3000', 'ran s.js --port 3000.'],
  [{ 'index.js': '', 'a.js': '' }, '-- a.js b', 'ran a.js b.'],
  [{}, '--inspect=9229 a.js', '[nodemon] --inspect=9229 has no effect in this lab'],
])('runs %j with "%s"', async (files, args, expected) => {
  const id = await start(files, args);
  await logHas(lab, id, 'waiting for file changes');
  expect(await lab.log(id)).toContain(expected);
});

it.each([
  [{ 'nodemon.json': '{,}' }, '', 'Failed to parse config /app/nodemon.json'],
  [{}, '-x nothing', 'failed to start process, "nothing" exec not found'],
  [{}, '-x false --exitcrash', 'app crashed\n'],
])('fails for %j with "%s"', async (files, args, expected) => {
  const id = await start(files, args);
  expect(await lab.exit(id)).toBe(1);
  expect(await lab.log(id)).toContain(expected);
});

it('restarts only for the files of watch, ext and ignore', async () => {
  const exec = 'echo run >> runs; touch a.ts src/a.js src/a.spec.ts; sleep 1.2; echo "$(wc -l < runs) runs"';
  const id = await start({ 'nodemon.json': { exec, watch: ['src'], ext: '.ts json', ignore: '*.{spec,test}.ts' } });
  await logHas(lab, id, 'clean exit');
  expect(await lab.log(id)).toContain('\n1 runs\n');
  await lab.exec(id, ['touch', 'src/a.ts']);
  await logHas(lab, id, 'restarting due to changes');
});
