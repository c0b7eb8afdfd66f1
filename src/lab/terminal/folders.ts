import { mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import type { ShellPlace } from '../../formats/messages/index.ts';
import { createFolderNode, DirectVolume, type MountPoint, readOnlyMount } from '../../linux/kernel/index.ts';
import { openDirectFolder } from '../../platform/real/systems/index.ts';

/** The terminal's user. */
export const learner = { name: 'learner', id: 1000, home: '/home/learner' } as const;

/** Where a place's folders are in the terminal. Paths are the terminal's. */
export interface TerminalFolders {
  readonly mounts: ReadonlyMap<string, MountPoint>;
  readonly workingFolder: string;
  /** The value of KUBECONFIG. */
  readonly kubeconfig: string;
}

/** Mounts the folders of a place, and the terminal's own. Creates its own if they are missing. */
export function mountFolders(place: ShellPlace, ownFolder: string): TerminalFolders {
  const direct = (mountPath: string, folder: string, additions?: ReadonlyMap<string, string>): [string, MountPoint] => {
    const volume = new DirectVolume(openDirectFolder(folder, additions), { ownerId: learner.id, mountPath });
    return [mountPath, { node: volume.root, volume, readOnly: false, source: folder }];
  };
  const own = (name: string): string => {
    const folder = path.join(ownFolder, name);
    mkdirSync(folder, { recursive: true, mode: 0o700 });
    return folder;
  };
  const sources = new Map<string, string>();
  const lesson = place.lesson ?? place.closedLesson;
  if (lesson !== undefined) sources.set(`/lessons/${safeName(lesson.id)}`, lesson.folder);
  for (const folder of place.workspaceFolders)
    sources.set(unusedName(sources, `/workspaces/${safeName(path.basename(folder))}`), folder);
  const inKube = new Map<string, string>();
  const kubeconfigs = place.kubeconfig.split(path.delimiter).filter((file) => file !== '');
  const kubeconfig = kubeconfigs.map((file) => {
    const inLesson = place.lesson && terminalPath([...sources].slice(0, 1), file);
    if (inLesson !== undefined) return inLesson;
    const name = unusedName(inKube, 'config');
    // Docker keeps its logins beside the kubeconfig.
    inKube.set(name, path.resolve(file)).set(`${name}.docker`, `${path.resolve(file)}.docker`);
    return `${learner.home}/.kube/${name}`;
  });
  const start = place.workingFolder ?? place.workspaceFolders[0];
  return {
    mounts: new Map([
      // Nothing can be made or moved in these, so a mount below can't get lost.
      ...['/workspaces', '/lessons', '/home'].map(
        (at) => [at, readOnlyMount(createFolderNode(undefined), 'tmpfs')] as const,
      ),
      ...[...sources].map(([at, folder]) => direct(at, folder)),
      direct('/tmp', own('tmp')),
      direct('/root', own('root')), // practice exams ask for answers there
      direct(learner.home, own('home')),
      direct(`${learner.home}/.kube`, own('kube'), inKube),
    ]),
    workingFolder: (start && terminalPath([...sources], start)) ?? learner.home,
    kubeconfig: kubeconfig.join(':'),
  };
}

const firstFilesOfEtc = {
  passwd: `root:x:0:0:root:/root:/bin/bash\n${learner.name}:x:${learner.id}:${learner.id}::${learner.home}:/bin/bash\n`,
  group: `root:x:0:\n${learner.name}:x:${learner.id}:\n`,
  hosts: '127.0.0.1\tlocalhost\n',
};

/** Opens the terminal's `/`, which keeps all that is written outside of the mounts. Restores missing files of `/etc`. */
export function openRootVolume(ownFolder: string): DirectVolume {
  const root = path.join(ownFolder, 'rootfs');
  mkdirSync(path.join(root, 'etc'), { recursive: true, mode: 0o700 });
  const present = readdirSync(path.join(root, 'etc'));
  for (const [name, text] of Object.entries(firstFilesOfEtc))
    if (!present.includes(name)) writeFileSync(path.join(root, 'etc', name), text);
  return new DirectVolume(openDirectFolder(root), { ownerId: learner.id, mountPath: '/' });
}

/** A folder of the computer at one of these paths would hide the terminal's own files. */
const ownPaths =
  /^\/(?:(?:tmp|etc|dev|bin|usr|usr\/bin|computer|home|home\/learner(?:\/\.kube)?)?$|(?:workspaces|lessons)(?:\/|$))/;

/** Lets the POSIX path that a workspace or lesson has on the computer lead to its mount. Other paths stay as they are. */
export function mapComputerPath(mounts: ReadonlyMap<string, MountPoint>, file: string): string {
  for (const [at, { source }] of mounts) {
    const isInside = file.startsWith(source) && (file[source.length] ?? '/') === '/';
    if (isInside && /^\/(?:workspaces|lessons)\//.test(at) && !ownPaths.test(source))
      return at + file.slice(source.length);
  }
  return file;
}

/** The terminal's path of a file of the computer. Undefined if none of the folders has it. */
export function terminalPath(
  sources: readonly (readonly [string, string])[],
  file: string,
  rules: typeof path = path,
): string | undefined {
  for (const [at, folder] of sources) {
    const relative = rules.relative(folder, file);
    const names = relative.split(rules.sep);
    if (names[0] !== '..' && !rules.isAbsolute(relative)) return path.posix.join(at, ...names);
  }
  return undefined;
}

/** Tutorials write $(pwd) without quotes, so a mount's name has no blank and no character that has a meaning there. */
const safeName = (name: string): string =>
  name
    .normalize('NFC')
    .replace(/[^\p{L}\p{N}._-]+/gu, '-')
    .replace(/^\.*$/, 'root');

function unusedName(taken: ReadonlyMap<string, unknown>, name: string): string {
  let number = 1;
  while (taken.has(number === 1 ? name : `${name}-${number}`)) number++;
  return number === 1 ? name : `${name}-${number}`;
}
