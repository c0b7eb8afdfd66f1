import { parseImageReference } from '../../formats/index.ts';
import { EngineClient, findEngine, ifFound, loadIntoNodesVariable, runDocker } from '../docker/index.ts';
import { flag, FlagError } from '../shared/index.ts';
import { listNodes } from './nodes.ts';
import { type Command, defineCommand } from './run-command.ts';
import { checkExitCode, type Session } from './session.ts';

const loadedImagesPath = '/drydock/node-images';

const load = defineCommand({
  summary: "Load images into all nodes, from the lab's Docker, its registry or an archive",
  usage: 'IMAGE|ARCHIVE...',
  flags: {
    daemon: flag.boolean("Look only in the lab's Docker"),
    overwrite: flag.notSimulated(flag.boolean('an image always replaces one of the same name', { default: true })),
  },
  complete: localImageNames,
  async run(session, { daemon }, names) {
    for (const name of names) {
      if (name === '-' || /\.(?:tar|tgz|tar\.gz)$/.test(name)) await loadArchive(session, name);
      else if (!(await loadImage(session, name))) {
        if (daemon) throw new Error(`No such image: ${name}`);
        await pullImage(session, name);
      }
    }
  },
});

const pull: Command = {
  summary: "Pull images from the lab's registry into all nodes",
  usage: 'IMAGE...',
  async run(session, _flags, names) {
    for (const name of names) await pullImage(session, name);
  },
};

const build = defineCommand({
  summary: 'Build an image, and load it into all nodes',
  usage: 'PATH',
  flags: {
    tag: flag.text('The name of the image', { short: 't' }),
    file: flag.text('The Dockerfile, relative to PATH', { short: 'f' }),
    'build-opt': flag.texts('A flag for docker build, such as build-arg=KEY=VALUE'),
    all: flag.noEffect(flag.boolean('all nodes get the image')),
    node: flag.notSimulated(flag.text('all nodes get the image', { short: 'n' })),
  },
  async run(session, { tag, file, 'build-opt': options }, [folder = '']) {
    if (tag === '') throw new FlagError('the image needs a name: add -t NAME:TAG');
    const dockerfile = file === '' ? [] : ['--file', session.machine.files.resolve(folder, file)];
    const others = options.map((option) => `--${option}`);
    await dockerOnNodes(session, ['build', '--tag', tag, ...dockerfile, ...others, '--', folder]);
    await reportLoaded(session, tag);
  },
});

const list: Command = {
  summary: 'List the images that were loaded or that nodes have pulled',
  async run(session) {
    const pulled = (await listNodes(session)).flatMap(({ status }) => status?.images ?? []);
    const names = [...(await loadedImageNames(session)), ...pulled.flatMap((each) => each.names ?? [])];
    await session.print([...new Set(names)].filter((name) => !name.includes('@')).sort());
  },
};

const remove: Command = {
  summary: 'Remove loaded images from the nodes',
  usage: 'IMAGE...',
  complete: loadedImageNames,
  async run(session, _flags, names) {
    for (const name of names) await engineOf(session).delete(`${loadedImagesPath}/${name}`);
  },
};

/** `minikube image`. */
export const image: Command = {
  summary: 'Put images on the nodes without a registry',
  commands: { load, pull, build, ls: list, list, rm: remove, remove },
  lacks: 'push save tag',
};

/** `minikube cache`, which older tutorials use in place of `minikube image`. */
export const cache: Command = {
  summary: 'The older form of minikube image',
  lacks: 'reload',
  commands: {
    add: load,
    delete: remove,
    list: { summary: 'List the loaded images', run: async (session) => session.print(await loadedImageNames(session)) },
  },
};

/** `minikube docker-env`. */
export const dockerEnv: Command = defineCommand({
  summary: 'Make docker load new images into the nodes: eval $(minikube docker-env)',
  flags: {
    unset: flag.boolean('Undo it', { short: 'u' }),
    shell: flag.text('bash, sh or zsh', { default: 'bash' }),
  },
  async run(session, { unset, shell }) {
    const { t, machine } = session;
    if (!['bash', 'sh', 'zsh'].includes(shell))
      throw new FlagError(t('In this terminal, on every system, run: eval $(minikube docker-env)'));
    if (unset) return session.print([`unset ${loadIntoNodesVariable};`]);
    await session.print([`export ${loadIntoNodesVariable}="minikube"`]);
    await session.note(
      machine.output.isTerminal
        ? t('In this terminal, on every system, run: eval $(minikube docker-env)')
        : t(
            'Images that you build, tag or pull in this shell from now on are also loaded into the nodes. docker ps does not show pods.',
          ),
    );
  },
});

/** Loads an image of the lab's Docker into all nodes. Resolves with false if Docker does not have it. */
export async function loadImage(session: Session, name: string): Promise<boolean> {
  if ((await ifFound(engineOf(session).post(`${loadedImagesPath}/${name}`))) === undefined) return false;
  await reportLoaded(session, name);
  return true;
}

/** Loads the images of an archive into Docker and all nodes. `-` is standard input. */
export function loadArchive(session: Session, file: string): Promise<void> {
  return dockerOnNodes(session, file === '-' ? ['load'] : ['load', '--input', file]);
}

/** The names that `docker images` shows. */
export async function localImageNames(session: Session): Promise<readonly string[]> {
  const images = await engineOf(session).get<readonly { readonly RepoTags: readonly string[] }[]>('/images/json');
  return images.flatMap(({ RepoTags }) => RepoTags);
}

function loadedImageNames(session: Session): Promise<readonly string[]> {
  return engineOf(session).get(loadedImagesPath);
}

async function pullImage(session: Session, name: string): Promise<void> {
  await dockerOnNodes(session, ['pull', '--quiet', '--', name]);
  await session.note(session.t('Loaded {0} into all nodes.', name));
}

async function reportLoaded(session: Session, name: string): Promise<void> {
  await session.note(session.t('Loaded {0} into all nodes.', name));
  if (parseImageReference(name).tag === 'latest')
    await session.note(
      session.t('Pods pull the tag latest from a registry by default. Set imagePullPolicy to Never or IfNotPresent.'),
    );
}

/** Runs docker as after `eval $(minikube docker-env)`. */
async function dockerOnNodes({ machine }: Session, args: readonly string[]): Promise<void> {
  const environment = { ...machine.environment, [loadIntoNodesVariable]: 'minikube' };
  checkExitCode(await runDocker({ ...machine, environment }, args));
}

function engineOf({ machine }: Session): EngineClient {
  return new EngineClient(machine, () => findEngine(machine));
}
