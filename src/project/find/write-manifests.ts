import { message, MessageError } from '../../base/index.ts';
import { DockerfileError } from '../../formats/index.ts';
import { guessPairs } from '../images/index.ts';
import { isInFolder, isSamePath, nameOfPath, relativePath } from '../files/paths.ts';
import type { ProjectFile, ProjectFiles } from '../files/project-files.ts';
import type { Choosing } from './choosing.ts';
import { isPort, type PortHints, readPortHints } from './exposed-ports.ts';
import { isDeploymentFolder } from './project-folders.ts';
import { starterManifests, validNameOf } from './starter-manifests.ts';

/** Asks, and then writes manifests for one of the Dockerfiles into a new file. Undefined if the user cancels. */
export async function writeManifests(
  choosing: Choosing,
  dockerfiles: readonly ProjectFile[],
): Promise<ProjectFile | undefined> {
  const { files, listed, request } = choosing;
  if (choosing.isReadOnly)
    throw new MessageError(
      message(
        'No manifest runs {0} yet, and a trial writes no files. Use Run first, which offers to write one.',
        dockerfiles.map(({ file }) => shown(listed, file)).join(', '),
      ),
    );
  const isAnswered = request.given?.writesManifests === true && dockerfiles.length === 1;
  const dockerfile = isAnswered ? dockerfiles[0] : await askToWrite(choosing, dockerfiles);
  const port = dockerfile && (await findPort(choosing, dockerfile));
  if (dockerfile === undefined || port === undefined) return undefined;

  const name = appNameOf(listed, dockerfile);
  const text = starterManifests(name, await imageFor(choosing, dockerfile, name), port);
  const file = await freeFileFor(choosing, dockerfile);
  const folder = files.resolve(file, '..');
  await files.makeFolder(folder);
  await files.write(file, text);
  choosing.onEvent({
    type: 'note',
    text: message('Wrote {0} with a Deployment and a Service. It is yours to edit.', shown(listed, file)),
  });
  return { type: 'manifests', file, folder, text };
}

async function askToWrite(choosing: Choosing, dockerfiles: readonly ProjectFile[]): Promise<ProjectFile | undefined> {
  const { listed, machine } = choosing;
  const choices = await Promise.all(
    dockerfiles.map(async (each) => ({
      title: message('Write {0}', shown(listed, await freeFileFor(choosing, each))),
      flag:
        dockerfiles.length === 1
          ? '--write-manifests'
          : `--write-manifests ${relativePath(listed.paths, machine.workingFolder, each.file)}`,
    })),
  );
  const hasCompose = listed.files.some(
    ({ type, folder }) => type === 'compose' && dockerfiles.some(({ file }) => isInFolder(listed.paths, folder, file)),
  );
  const index = await choosing.ask({
    type: 'choice',
    text: message('No manifest runs {0} yet.', dockerfiles.map(({ file }) => shown(listed, file)).join(', ')),
    details: [
      message('Drydock can write a Deployment and a Service into a new file, and run them.'),
      ...(hasCompose
        ? [message('They get nothing from the Compose file. To run that, use “{0}”.', 'docker compose up')]
        : []),
    ],
    choices,
  });
  return typeof index === 'number' ? dockerfiles[index] : undefined;
}

async function findPort({ ask, listed, request }: Choosing, dockerfile: ProjectFile): Promise<number | undefined> {
  const { file } = dockerfile;
  const { exposed, suggested } = portHintsOf(listed, dockerfile);
  const known = request.given?.port ?? (exposed.length === 1 ? exposed[0] : undefined);
  if (known !== undefined) return known;
  const answer = await ask({
    type: 'port',
    text:
      exposed.length === 0
        ? message('{0} has no EXPOSE for a TCP port. On which port does the app listen?', shown(listed, file))
        : message(
            '{0} exposes the ports {1}. On which one does the app listen?',
            shown(listed, file),
            exposed.join(', '),
          ),
    suggested,
    flag: `--write-manifests --port ${suggested ?? 'PORT'}`,
  });
  if (answer === undefined || isPort(answer)) return answer;
  throw new MessageError(message('A port is a number from 1 to 65535.'));
}

function portHintsOf(listed: ProjectFiles, { file, text }: ProjectFile): PortHints {
  try {
    return readPortHints(text);
  } catch (error) {
    if (!(error instanceof DockerfileError)) throw error;
    throw new MessageError(message('{0} has a mistake: {1}', shown(listed, file), error.message));
  }
}

/** A Dockerfile in `docker/` or `deploy/` is for the app above that folder. */
function homeOf({ paths, root }: ProjectFiles, { folder }: ProjectFile): string {
  const isAside = isDeploymentFolder(folder) || /^(\.?docker|build)$/i.test(nameOfPath(folder));
  return isAside && !isSamePath(folder, root) ? paths.resolve(folder, '..') : folder;
}

/** The folder's name, and `worker` of `Dockerfile.worker`. */
function appNameOf(listed: ProjectFiles, dockerfile: ProjectFile): string {
  const suffix = nameOfPath(dockerfile.file).replace(/(docker|container)file/i, '');
  return validNameOf(`${nameOfPath(homeOf(listed, dockerfile))} ${suffix}`);
}

/** The name of a public image, such as that of a folder `nginx`, would be pulled and not built. */
async function imageFor({ machine, listed }: Choosing, { folder }: ProjectFile, name: string): Promise<string> {
  const { pulled } = await guessPairs(machine, { project: listed, images: [`${name}:dev`], near: [folder] });
  return pulled.length === 0 ? `${name}:dev` : `my-${name}:dev`;
}

/** A path at which nothing exists, and which no kustomization or chart would claim. */
async function freeFileFor({ files, listed }: Choosing, dockerfile: ProjectFile): Promise<string> {
  const home = homeOf(listed, dockerfile);
  const name = appNameOf(listed, dockerfile);
  const isClaimed = (folder: string): boolean =>
    listed.files.some((each) => ['kustomize', 'chart'].includes(each.type) && isSamePath(each.folder, folder));
  for (let count = 1; ; count++) {
    const numbered = (word: string): string => (count === 1 ? word : `${word}-${count}`);
    const usual = files.join(home, 'k8s');
    const isUsable = (await files.stat(usual))?.isFolder !== false && !isClaimed(usual);
    const file = files.join(isUsable ? usual : files.join(home, 'manifests'), `${numbered(name)}.yaml`);
    if ((await files.stat(file)) === undefined && (await files.linkTarget(file)) === undefined) return file;
  }
}

const shown = ({ paths, root }: ProjectFiles, path: string): string => relativePath(paths, root, path);
