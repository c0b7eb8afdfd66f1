import { workflowText } from '../../../base/index.ts';
import { pullImage } from '../container/images.ts';
import { fileEntry, runnerFolder, textIn } from '../container/job-container.ts';
import { resolveIn } from '../container/paths.ts';
import type { RunningStep } from '../run/run.ts';
import type { Action } from './action.ts';

/** actions/setup-node: the Node.js of the lab's image `node` with that tag. */
export const setupNode: Action = {
  inputs: 'node-version node-version-file check-latest token cache cache-dependency-path',
  async run(step, input) {
    const { run, container, log, env, path } = step;
    const wanted = input('node-version') || (await versionIn(step, input('node-version-file')));
    const tag = /\d+(\.\d+){0,2}/.exec(wanted)?.[0] ?? (/^(latest|current|node)$/.test(wanted) ? 'latest' : 'lts');
    const version = (await pullImage(run.engine, `node:${tag}`, log)).get('NODE_VERSION') ?? '';
    const folder = `${runnerFolder}/node`; // the job's own image may have none
    await container.put(
      ['node', 'npm', 'npx', 'yarn'].map((name) => fileEntry(`${folder}/${name}`, `#!drydock ${name}\n`, 0o755)),
    );
    path.unshift(folder);
    env['NODE_VERSION'] = version;
    log.say(workflowText("Node.js comes from the lab's image node:{0}.", tag));
    if (input('cache') !== '') log.say(workflowText('The lab keeps no cache of packages between runs.'));
    log.outputs.set('node-version', `v${version}`);
  },
};

async function versionIn({ run, container }: RunningStep, name: string): Promise<string> {
  if (name === '') return '';
  const file = resolveIn(run.contexts.github.workspace, name);
  const text = textIn(await container.get(file), file).trim();
  if (text === '') throw new Error(`The specified node version file at: ${file} does not exist`);
  return name.endsWith('package.json') ? (/"node"\s*:\s*"([^"]*)"/.exec(text)?.[1] ?? '') : text;
}
