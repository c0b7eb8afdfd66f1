import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdir, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { type Lab, createLab } from '../../test/nodes/containers/lab.ts';
import { buildParts } from '../../test/support/program.ts';
import { type Row, costRow, middleOf } from './row.ts';

const rounds = 15;
/** Lets the process of the last sample end. */
const pauseMs = 150;

const server = "require('http').createServer().listen(0, '127.0.0.1', () => console.log('up'));";

/** From a new sandbox to a program that runs. A Node.js program runs when it has printed that it listens. */
export async function measureContainers(folder: string): Promise<Row[]> {
  await buildParts(['pod-preload'], folder);
  const lab = createLab({
    processFiles: { preloadPath: path.join(folder, 'pod-preload.js'), rootFolder: path.join(folder, 'pods') },
  });
  const rows: Row[] = [];
  for (const image of ['registry.k8s.io/pause:3.9', 'nginx']) {
    const times: number[] = [];
    for (let round = 0; round < 200; round++) times.push(await timeContainer(lab, image, image === 'nginx'));
    rows.push(costRow(`start of a built-in container: ${image}`, middleOf(times), 'ms'));
  }
  const apps = [
    { id: 'one file', files: { '/app.js': server }, isNew: true },
    { id: 'node_modules of the size of express', files: largeApp(), isNew: false },
    { id: 'the same, first start of its image', files: largeApp(), isNew: true },
  ];
  for (const { id, files, isNew } of apps) {
    for (const [name, text] of Object.entries(files)) {
      await mkdir(path.dirname(path.join(folder, 'bare', name)), { recursive: true });
      await writeFile(path.join(folder, 'bare', name), text);
    }
    const { config, layers = [] } = lab.registry.resolve('node');
    const ours: number[] = [];
    const bare: number[] = [];
    for (let round = 0; round < rounds; round++) {
      if (isNew || round === 0)
        lab.registry.add({
          names: ['app'],
          config: { ...config, command: ['node', 'app.js'] },
          layers: [...layers, files, { '/round': `${id} ${round}` }],
        });
      ours.push(await timeContainer(lab, 'app', true));
      await sleep(pauseMs);
      bare.push(await timeBare(path.join(folder, 'bare', 'app.js')));
    }
    rows.push(costRow(`start of a Node.js container: ${id}; peer: bare Node.js`, middleOf(ours), 'ms', middleOf(bare)));
  }
  return rows;
}

async function timeContainer(lab: Lab, image: string, prints: boolean): Promise<number> {
  const startMs = performance.now();
  const { id, sandbox } = await lab.run({ image });
  if (prints) await lab.runtime.readLog(id, { follow: true, timestamps: false }).read();
  const tookMs = performance.now() - startMs;
  const log = await lab.log(id);
  if (image === 'app' && log !== 'up\n') throw new Error(`the app did not start: ${log}`);
  await lab.runtime.removePodSandbox(sandbox.id);
  return tookMs;
}

async function timeBare(file: string): Promise<number> {
  const startMs = performance.now();
  const child = spawn(process.execPath, [file], { env: {} });
  await once(child.stdout, 'data');
  const tookMs = performance.now() - startMs;
  child.kill();
  await once(child, 'exit');
  return tookMs;
}

/** About as large as express: 66 packages with 600 files and 2 MB, of which 132 modules are loaded. */
function largeApp(): Record<string, string> {
  const code = Array.from(
    { length: 80 },
    (_, index) => `exports.f${index} = function (a) { return a + ${index}; };\n`,
  ).join('');
  const names = Array.from({ length: 66 }, (_, index) => `package-${index}`);
  const files: Record<string, string> = { '/app.js': names.map((name) => `require('${name}');`).join('') + server };
  for (const name of names) {
    files[`/node_modules/${name}/package.json`] = JSON.stringify({ name, main: 'index.js' });
    files[`/node_modules/${name}/index.js`] = `require('./lib/used');${code}`;
    for (const file of ['lib/used.js', 'lib/other.js', 'index.d.ts', 'README.md', 'HISTORY.md', 'LICENSE', '.eslintrc'])
      files[`/node_modules/${name}/${file}`] = code;
  }
  return files;
}
