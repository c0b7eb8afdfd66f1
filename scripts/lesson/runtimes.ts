import { globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { buildParts, type Program } from '../../test/tools/kubectl/cluster.ts';
import { copyPostgresFiles } from '../postgres-files.ts';
import { copyPythonFiles } from '../python/python-files.ts';

/** By the name of their image and their folder. They are large, so a program for tests begins without them. */
const runtimes = {
  python: { part: 'python/python', copyFiles: copyPythonFiles },
  postgres: { part: 'postgres/postgres-engine', copyFiles: copyPostgresFiles },
};

/** Lets a program for tests run Python or PostgreSQL. */
export async function addRuntime({ cliPath }: Program, name: keyof typeof runtimes): Promise<void> {
  const folder = path.join(path.dirname(cliPath), name);
  await buildParts([runtimes[name].part], folder);
  await runtimes[name].copyFiles(folder);
}

/** Adds the runtimes that the manifests, Dockerfiles or commands of these lessons name. */
export async function addRuntimesOfLessons(program: Program, folders: readonly string[]): Promise<void> {
  const texts = folders.flatMap((cwd) =>
    globSync(['**/*.{yaml,yml}', '**/Dockerfile'], { cwd }).map((file) => readFileSync(path.join(cwd, file), 'utf8')),
  );
  for (const name of ['python', 'postgres'] as const)
    if (texts.some((text) => text.includes(name))) await addRuntime(program, name);
}
