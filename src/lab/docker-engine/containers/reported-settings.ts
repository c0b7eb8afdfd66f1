// What the user has given a container, for its report.
import { concealValueChange, type ValueChange } from '../../../base/index.ts';
import { familiarName } from '../../../formats/index.ts';
import type { CommandSources, DockerMount } from '../../../kubernetes/api/index.ts';
import type { Engine } from '../engine.ts';
import { type RunConfig, variablesOf } from '../run-config.ts';
import type { ContainerRecord } from './container-record.ts';
import type { RunObserver } from './run-observer.ts';

const filesMax = 16;
const anonymousName = /^[\da-f]{64}$/;

/** The variables that do not come from the image. */
export function ownVariablesOf({ config, imageId }: ContainerRecord, { images }: Engine): ReadonlyMap<string, string> {
  const ofImage = new Set(images.byId.get(imageId)?.config.Env);
  return variablesOf(config.Env.filter((line) => !ofImage.has(line)));
}

/** The name of the catalog's image from which a build has started. Undefined if the image was not built here. */
export function baseImageOf({ imageId }: ContainerRecord, { images }: Engine): string | undefined {
  let image = images.byId.get(imageId);
  if (image?.isOfLab) return undefined;
  while (image?.parent !== undefined) image = images.byId.get(image.parent);
  const name = image?.isOfLab ? image.names[0] : undefined;
  return name && familiarName(name);
}

/** The image's ENTRYPOINT and CMD, and what the container has in their place. */
export function reportCommand(own: RunConfig, image: RunConfig, mask: (text: string) => string): CommandSources {
  const wordsOf = (words: readonly string[] | null): readonly string[] => (words ?? []).map(mask);
  const differs = (field: 'Entrypoint' | 'Cmd'): boolean => String(own[field] ?? '') !== String(image[field] ?? '');
  return {
    imageEntrypoint: wordsOf(image.Entrypoint),
    imageCmd: wordsOf(image.Cmd),
    ...(differs('Entrypoint') && { entrypoint: wordsOf(own.Entrypoint) }),
    ...(own.Cmd?.length && (differs('Cmd') || differs('Entrypoint')) && { cmd: wordsOf(own.Cmd) }),
  };
}

/** The changed values. One that has a secret of another variable keeps only its lengths. */
export function reportChanges(
  { changes }: ContainerRecord,
  mask: (text: string) => string,
): readonly ValueChange[] | undefined {
  return changes?.map(({ cause, detail, usedIn, written, value, ...rest }) => {
    const change = {
      ...rest,
      cause: cause as ValueChange['cause'],
      ...(detail !== null && { detail }),
      ...(usedIn !== null && { usedIn }),
      ...(written !== null && value !== null && { written, value }),
    };
    const texts = (written ?? '') + (value ?? '');
    return mask(texts) === texts ? change : concealValueChange(change);
  });
}

/** The mounts, with the names of their first files. */
export function reportMounts(
  { mounts }: ContainerRecord,
  run: RunObserver,
  mask: (text: string) => string,
): readonly DockerMount[] {
  const nameOf = (path: string): string => path.slice(path.lastIndexOf('/') + 1).toLowerCase();
  const missed = new Set([...run.access.entries('missing'), ...run.access.entries('hidden')].map(nameOf));
  return mounts.map(({ Type, Source, Target, ReadOnly }): DockerMount => {
    const mount = { name: Type === 'volume' ? Source : Target, mountPath: Target, readOnly: ReadOnly, source: Source };
    const all = run.mountedFiles.get(Target);
    if (all === 'file') return { ...mount, type: 'file' };
    if (Type === 'tmpfs') return { ...mount, type: 'tmpfs' };
    const type = Type === 'bind' ? 'folder' : anonymousName.test(Source) ? 'anonymous' : 'volume';
    if (all === undefined) return { ...mount, type };
    const ranked = [...new Set([...all.filter((path) => missed.has(nameOf(path))), ...all.slice(0, filesMax + 1)])];
    const files = ranked.slice(0, filesMax).map(mask);
    return { ...mount, type, files: ranked.length > filesMax ? [...files, '…'] : files };
  });
}
