import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdir, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { build } from 'esbuild';
import { bundles } from '../build.ts';

/** Builds the program and runs `drydock up`, with a home of its own. The caller ends the process. */
export async function startBuiltCluster(folder: string) {
  const cli = await buildProgram(folder, ['cli', 'kubectl', 'yaml', 're2js', 'pod-preload']);
  const home = path.join(folder, 'home');
  const lab = path.join(home, '.drydock', 'lab');
  await mkdir(lab, { recursive: true });
  const kubeconfig = path.join(lab, 'kubeconfig');
  const environment = { PATH: process.env['PATH'] ?? '', HOME: home, KUBECONFIG: kubeconfig };
  const cluster = spawn(process.execPath, [cli, 'up', '--memory', '--kubeconfig', kubeconfig], {
    env: environment,
    stdio: ['ignore', 'pipe', 'ignore'],
  });
  await once(cluster.stdout, 'data');
  return { cli, environment, cluster };
}

/** Builds the bundles with these names into a folder. Returns the path of cli.js. */
export async function buildProgram(folder: string, names: readonly string[]): Promise<string> {
  const program = path.join(folder, 'program');
  const parts = bundles.filter(({ entryPoints }) =>
    new RegExp(`"(${names.join('|')})"`).test(JSON.stringify(entryPoints)),
  );
  await Promise.all(parts.map((options) => build({ ...options, outdir: program })));
  await writeFile(path.join(program, 'package.json'), '{"type":"commonjs"}');
  return path.join(program, 'cli.js');
}
