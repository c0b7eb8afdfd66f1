import { expect, it } from 'vitest';
import { allCommands } from '../../../src/tools/docker/command-tree.ts';
import { completeDocker } from '../../../src/tools/docker/docker-completion.ts';
import type { EngineClient } from '../../../src/tools/docker/engine-client.ts';

const answers: Readonly<Record<string, unknown>> = {
  '/images/json': [{ RepoTags: ['nginx:latest'] }, { RepoTags: null }],
  '/networks': [{ Name: 'bridge' }],
  '/volumes': { Volumes: [{ Name: 'data' }] },
};
const engine = { containers: async () => [{ Names: ['/web'] }], get: async (path: string) => answers[path] };

it.each([
  ['ru', 'run\n'],
  ['volume pr', 'prune\n'],
  ['run --rm --det', '--detach\n'],
  ['logs --tail 5 ', 'web\n'],
  ['exec -it web ', ''],
  ['rm a ', 'web\n'],
  ['run -dp 80 ', 'nginx:latest\n'],
  ['run --name ', ''],
  ['network connect ', 'bridge\n'],
  ['network connect bridge ', 'web\n'],
  ['volume rm ', 'data\n'],
  ['constructor ', ''],
])('completes "docker %s"', async (line, answer) => {
  expect(await completeDocker(engine as unknown as EngineClient, allCommands, line.split(' '))).toBe(answer);
});
