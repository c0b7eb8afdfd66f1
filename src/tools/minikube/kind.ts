import { drydockVersion } from '../../base/index.ts';
import type { DockerMachine } from '../docker/index.ts';
import { flag } from '../shared/index.ts';
import { loadArchive, loadImage, localImageNames } from './images.ts';
import { ensureRunning, resetAfterAsking } from './lifecycle.ts';
import { nodeNames } from './nodes.ts';
import { defineCommand, runCommand, type Tool } from './run-command.ts';
import { type AskWindow, Session } from './session.ts';

/** Runs one command line of `kind`. Never rejects; resolves with the exit code. */
export function runKind(machine: DockerMachine, args: readonly string[], askWindow: AskWindow): Promise<number> {
  return runCommand(new Session(machine, askWindow), kind, args[0] === '--version' ? ['version'] : args);
}

const name = flag.notSimulated(flag.text('the lab is the only cluster', { short: 'n', default: 'drydock' }));

const createCluster = defineCommand({
  summary: 'Start the lab if it is stopped. No other cluster is created',
  flags: {
    name,
    ...flag.named('config image kubeconfig', flag.notSimulated(flag.text('the cluster exists already'))),
    wait: flag.noEffect(flag.duration('it always waits for the control plane')),
    retain: flag.noEffect(flag.boolean('nodes are never cleaned up')),
  },
  async run(session) {
    await ensureRunning(session);
    await session.note(session.t('There is a cluster already, so none was created. Use kubectl without --context.'));
    await session.note(
      (await nodeNames(session)).length === 1
        ? session.t('The lab is running with 1 node.')
        : session.t('The lab is running with {0} nodes.', (await nodeNames(session)).length),
    );
  },
});

const load = defineCommand({
  summary: 'Load images into the nodes',
  flags: { name, nodes: flag.notSimulated(flag.list('all nodes get the image')) },
  sharesFlags: true,
  commands: {
    'docker-image': {
      summary: "Load images from the lab's Docker",
      usage: 'IMAGE...',
      complete: localImageNames,
      async run(session, _flags, images) {
        for (const image of images)
          if (!(await loadImage(session, image))) throw new Error(`image: "${image}" not present locally`);
      },
    },
    'image-archive': {
      summary: 'Load images from archives that docker save has written',
      usage: 'FILE...',
      async run(session, _flags, files) {
        for (const file of files) await loadArchive(session, file);
      },
    },
  },
});

const get = defineCommand({
  summary: 'List clusters or nodes',
  lacks: 'kubeconfig',
  commands: {
    clusters: { summary: "Print the name of the lab's cluster", run: (session) => session.print(['drydock']) },
    nodes: {
      summary: "List the lab's nodes",
      flags: { name },
      run: async (session) => session.print(await nodeNames(session)),
    },
  },
});

/** All commands of kind. */
export const kind: Tool = {
  name: 'kind',
  summary: "This is not the real kind. Drydock translates these commands to the lab's cluster.",
  usageExitCode: 1,
  commands: {
    create: { summary: 'Start the lab', commands: { cluster: createCluster } },
    delete: {
      summary: 'Reset the lab',
      lacks: 'clusters',
      commands: { cluster: { summary: 'Reset the lab, after asking', flags: { name }, run: resetAfterAsking } },
    },
    get,
    load,
    version: {
      summary: "Print Drydock's version",
      run: (session) => session.print([`kind drydock-${drydockVersion}`]),
    },
  },
  lacks: 'build completion export',
};
