import { messageOf } from '../../../base/index.ts';
import { parseImageReference } from '../../../formats/index.ts';
import { flag } from '../../shared/index.ts';
import { type Docker, DockerExit, dockerCommand, forEachName } from '../docker-command.ts';
import type { RemovedImage } from '../engine-answers.ts';
import { readAnswer } from '../engine-client.ts';
import { platformFlag } from '../input/ignored-flags.ts';
import { readImageName } from '../input/parse-flag-values.ts';
import { checkOutputFolder } from '../output/output-folder.ts';
import { noProgress, type ProgressOutput, showProgress } from '../output/show-progress.ts';
import { loginHeader, loginKey, savedLogins } from '../saved-logins.ts';
import { warnIfMissing } from './container-actions.ts';

const quiet = flag.boolean('Suppress verbose output', { short: 'q' });

/** Commands that move and name images. */
export const imageActions = {
  pull: dockerCommand({
    summary: 'Download an image from a registry',
    usage: 'NAME[:TAG|@DIGEST]',
    flags: { quiet, platform: platformFlag },
    async run(docker, { quiet }, [image = '']) {
      const { name, hasDefaultTag } = readImageName(image);
      if (hasDefaultTag && !quiet) await docker.print('Using default tag: latest');
      await requestPull(docker, image, quiet ? noProgress : docker.machine.output);
      await docker.print(name);
    },
  }),
  push: dockerCommand({
    summary: 'Upload an image to a registry',
    usage: 'NAME[:TAG]',
    flags: { quiet, 'all-tags': flag.boolean('Push all tags of an image to the repository', { short: 'a' }) },
    async run(docker, { quiet: isQuiet, 'all-tags': isAll }, [image = '']) {
      const { name, repository, tag, hasDefaultTag } = readImageName(image);
      if (isAll && !hasDefaultTag) throw new Error("tag can't be used with --all-tags/-a");
      if (tag === undefined) throw new Error('cannot push a digest reference');
      if (hasDefaultTag && !isAll && !isQuiet) await docker.print('Using default tag: latest');
      await requestPush(docker, repository, isAll ? '' : tag, isQuiet ? noProgress : docker.machine.output);
      if (isQuiet) await docker.print(isAll ? repository : name);
    },
  }),
  save: dockerCommand({
    summary: 'Save one or more images to a tar archive (streamed to STDOUT by default)',
    usage: 'IMAGE [IMAGE...]',
    flags: { output: flag.text('Write to a file, instead of STDOUT', { short: 'o' }) },
    async run({ engine, machine, warn }, { output }, names) {
      if (output === '' && machine.output.isTerminal)
        throw new Error('cowardly refusing to save to a terminal. Use the -o flag or redirect');
      if (output !== '') await checkOutputFolder(machine.files, output);
      const archive = await readAnswer(await engine.open('GET', '/images/get', { query: { names } }));
      await (output === '' ? machine.output.write(archive) : machine.files.write(output, archive, 0o600, 'name'));
      await warn(
        machine.errors.t(
          'hint: An image of the lab runs only in the lab. For a real Docker or cluster, build or pull it with your real Docker.',
        ),
      );
    },
  }),
  load: dockerCommand({
    summary: 'Load an image from a tar archive or STDIN',
    flags: { input: flag.text('Read from tar archive file, instead of STDIN', { short: 'i' }) },
    async run({ engine, machine }, { input }) {
      if (input === '' && machine.input.isTerminal) throw new Error('requested load from stdin, but stdin is empty');
      const body = await (input === '' ? machine.input.readAll() : machine.files.read(input));
      await showProgress(await engine.open('POST', '/images/load', { body }), machine.output);
    },
  }),
  tag: dockerCommand({
    summary: 'Create a tag TARGET_IMAGE that refers to SOURCE_IMAGE',
    usage: 'SOURCE_IMAGE[:TAG] TARGET_IMAGE[:TAG]',
    async run(docker, _flags, [source = '', target = '']) {
      readTag(source);
      const { repository, tag, digest } = readTag(target);
      if (digest !== undefined) throw new Error('refusing to create a tag with a digest reference');
      await docker.engine.post(`/images/${source}/tag`, { repo: repository, tag });
    },
  }),
};

export const rmiCommand = dockerCommand({
  summary: 'Remove one or more images',
  usage: 'IMAGE [IMAGE...]',
  flags: {
    force: flag.boolean('Force removal of the image', { short: 'f' }),
    'no-prune': flag.boolean('Do not delete untagged parents'),
  },
  run: (docker, { force, 'no-prune': noprune }, names) =>
    forEachName(names, (name) =>
      docker.engine
        .delete<readonly RemovedImage[]>(`/images/${name}`, { force, noprune })
        .then(
          (removed) =>
            docker.print(
              ...removed.map(({ Deleted, Untagged }) => (Deleted ? `Deleted: ${Deleted}` : `Untagged: ${Untagged}`)),
            ),
          warnIfMissing(docker, force),
        ),
    ),
});

/** Lets the engine pull an image, and shows the progress. */
export async function requestPull(docker: Docker, image: string, output: ProgressOutput): Promise<void> {
  const { repository, tag, digest } = readImageName(image);
  const call = {
    query: { fromImage: repository, tag: digest ?? tag },
    headers: await loginHeader(docker.machine, repository),
  };
  await showProgress(await docker.engine.open('POST', '/images/create', call), output);
}

function readTag(text: string) {
  try {
    return readImageName(text);
  } catch (error) {
    throw new Error(`Error parsing reference: "${text}" is not a valid repository/tag: ${messageOf(error)}`);
  }
}

/** How registries refuse a push without a login, or by somebody who does not own the name. */
const accessDenied = /^(?:denied: requested access|unauthorized: |no basic auth credentials)/;

/** Pushes one tag of a repository, or all of them if `tag` is empty. */
export async function requestPush(
  docker: Docker,
  repository: string,
  tag: string,
  output: ProgressOutput,
): Promise<void> {
  const call = { query: { tag }, headers: await loginHeader(docker.machine, repository) };
  try {
    await showProgress(await docker.engine.open('POST', `/images/${repository}/push`, call), output);
  } catch (error) {
    if (!(error instanceof DockerExit) || !accessDenied.test(error.message)) throw error;
    throw new DockerExit(error.exitCode, error.message, await loginHint(docker, repository));
  }
}

/** For a push that a registry has denied. Empty if the user has a login. */
async function loginHint({ machine }: Docker, repository: string): Promise<string> {
  const [registry = '', owner = '', ...rest] = parseImageReference(repository).repository.split('/');
  if (loginKey(registry) in (await savedLogins(machine))) return '';
  const isHub = registry === 'docker.io';
  return isHub && owner === 'library'
    ? machine.errors.t(
        "Log in with 'docker login -u NAME', and tag the image as NAME/{0}. The lab takes any name and password.",
        rest.join('/'),
      )
    : machine.errors.t(
        "Log in first with 'docker login -u {0}'. The lab takes any password.",
        isHub ? owner : `NAME ${registry}`,
      );
}
