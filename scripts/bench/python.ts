import { execFileSync } from 'node:child_process';
import { readFileSync, readdirSync } from 'node:fs';
import path from 'node:path';
import { type Lab, createLab } from '../../test/nodes/containers/lab.ts';
import { copyPythonFiles } from '../python/python-files.ts';
import { root } from '../root.ts';
import { buildParts } from '../../test/support/program.ts';
import { type Row, costRow, middleOf } from './row.ts';

const rounds = 5;
const requestCount = 100;
/** The unit of processor time in /proc. */
const tickMs = 10;

const app = `from flask import Flask
app = Flask(__name__)
app.get("/")(lambda: "hello")
app.run("0.0.0.0", 5000)`;

interface Sample {
  readonly cpuMs: number;
  readonly memoryMiB: number;
  readonly requestMs: number;
}

/**
 * What a Flask container costs until its first answer: the processor time of its process and of the lab, and the size of
 * its process. The peer is Pyodide, loaded in its usual way and without Flask. It reads /proc, so it needs Linux.
 */
export async function measurePython(folder: string): Promise<Row[]> {
  await buildParts(['python/python'], path.join(folder, 'python'));
  await copyPythonFiles(path.join(folder, 'python'));
  const lab = createLab({
    processFiles: { preloadPath: path.join(folder, 'pod-preload.js'), rootFolder: path.join(folder, 'pods') },
  });
  const { id, sandbox } = await lab.run({ image: 'python:3.14', command: ['sleep', 'infinity'] });
  const installed = await lab.exec(id, ['pip', 'install', 'flask']);
  if (installed.code !== 0) throw new Error(installed.stderr);
  const samples: Sample[] = [];
  for (let round = 0; round <= rounds; round++) samples.push(await timeFlask(lab, id));
  await lab.runtime.removePodSandbox(sandbox.id);
  const [first, ...later] = samples;
  const middle = (part: keyof Sample) => middleOf(later.map((sample) => sample[part]));
  const peerMs = timePlainPyodide();
  return [
    costRow(
      'Flask, first start of an image: CPU to the first answer; peer: plain Pyodide',
      first?.cpuMs ?? 0,
      'ms',
      peerMs,
    ),
    costRow('Flask, later starts: CPU to the first answer; peer: plain Pyodide', middle('cpuMs'), 'ms', peerMs),
    costRow('Flask: size of the process', middle('memoryMiB'), 'MiB'),
    costRow('Flask: one request on a new connection', middle('requestMs'), 'ms'),
  ];
}

async function timeFlask(lab: Lab, id: string): Promise<Sample> {
  const sh = (script: string) => lab.exec(id, ['sh', '-c', script]);
  const before = process.cpuUsage();
  const running = lab.exec(id, ['sh', '-c', 'echo $$ > /tmp/pid; exec python -c "$0"', app]);
  await sh('until curl -sf localhost:5000; do sleep 0.2; done');
  const { user, system } = process.cpuUsage(before);
  const { cpuMs, memoryMiB } = measureChild();
  const startMs = performance.now();
  await sh(`for i in $(seq ${requestCount}); do curl -sf localhost:5000; done`);
  const requestMs = (performance.now() - startMs) / requestCount;
  await sh('kill $(cat /tmp/pid)');
  await running;
  return { cpuMs: cpuMs + (user + system) / 1000, memoryMiB, requestMs };
}

function measureChild(): Omit<Sample, 'requestMs'> {
  const read = (pid: string | number, name: string) => readFileSync(`/proc/${pid}/${name}`, 'utf8');
  const children = readdirSync('/proc/self/task').flatMap(
    (task) => read('self', `task/${task}/children`).match(/\d+/g) ?? [],
  );
  const pid = children.find((child) => read(child, 'cmdline').includes('python.js')) ?? '';
  const [user = 0, system = 0] = read(pid, 'stat').split(') ')[1]?.split(' ').slice(11, 13).map(Number) ?? [];
  return { cpuMs: (user + system) * tickMs, memoryMiB: Number(/VmRSS:\s+(\d+)/.exec(read(pid, 'status'))?.[1]) / 1024 };
}

function timePlainPyodide(): number {
  const script = `await (await import('pyodide')).loadPyodide(); const { user, system } = process.cpuUsage(); console.log(user + system)`;
  return Number(execFileSync(process.execPath, ['--input-type=module', '-e', script], { cwd: root })) / 1000;
}
