import { UserFiles } from '../../shared/index.ts';
import { loadModel } from './compose-model.ts';
import type { ProjectHost } from './project-reader.ts';

/** The `build` of a Compose service. The paths are absolute. */
export interface ComposeBuild {
  readonly service: string;
  /** The service's `image`, and the `tags` of its build. */
  readonly images: readonly string[];
  readonly context: string;
  readonly dockerfile: string;
  readonly target: string | undefined;
  readonly args: Readonly<Record<string, string>>;
  /** The other keys below `build`. */
  readonly otherKeys: readonly string[];
  /** The folders and files of the computer that the service mounts. */
  readonly mounted: readonly string[];
}

const readKeys = ['context', 'dockerfile', 'target', 'args', 'tags'];

/**
 * The builds of a Compose project, in all profiles. Without `files` it takes the usual ones of the working folder.
 * Rejects if Compose would refuse them. A missing `env_file` does not count, because no build reads it.
 */
export async function readComposeBuilds(
  machine: ProjectHost['machine'],
  files: readonly string[],
): Promise<readonly ComposeBuild[]> {
  const directory = machine.workingFolder;
  const groupFlags = {
    'env-file': [],
    file: files,
    profile: [],
    'project-directory': directory,
    'project-name': 'run',
  };
  const host = { machine, groupFlags, userFiles: new UserFiles(machine.files), warn: async () => undefined };
  const { top } = await loadModel(host, [], true, false);
  return top
    .at('services')
    .named()
    .flatMap(([name, service]) => {
      const build = service.at('build');
      const context = build.at('context').text();
      const dockerfile = build.at('dockerfile').text();
      if (context === undefined || dockerfile === undefined) return [];
      const binds = service
        .at('volumes')
        .items()
        .filter((mount) => mount.at('type').text() === 'bind');
      return {
        service: name,
        images: [service.at('image').text() ?? [], build.at('tags').texts()].flat(),
        context,
        dockerfile: machine.files.resolve(context, dockerfile),
        target: build.at('target').text() || undefined,
        args: build.at('args').pairs(() => undefined),
        otherKeys: build.keys().filter((key) => !readKeys.includes(key) && build.at(key).raw !== undefined),
        mounted: binds.flatMap((mount) => mount.at('source').text() ?? []),
      };
    });
}
