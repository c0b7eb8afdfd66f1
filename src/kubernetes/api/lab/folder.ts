import type { KubernetesObject } from '../meta.ts';
import { nameIsDnsSubdomain, validateObjectMeta, validateObjectMetaUpdate } from '../object-meta-validation.ts';
import { ageColumn, column, nameColumn } from '../printers/columns.ts';
import { flag, objectOf, text } from '../schema/open-api-parts.ts';
import { defineLabResource } from './define-lab-resource.ts';

/** A folder that was not trusted when its editor window opened. It decides if Node.js programs from there may run. */
export interface Folder extends KubernetesObject {
  readonly spec: {
    /** The folder's path for the user. */
    readonly path?: string;
    readonly trusted?: boolean;
  };
}

/** The folders from which an object came, separated by commas. Absent if it came from a trusted source. */
export const foldersAnnotation = 'lab.drydock.dev/folders';
const groupPrefix = 'lab.drydock.dev:folder:';
/** Used if the folder is unknown. It is never trusted. */
export const unknownFolder = 'unknown';

const schema = objectOf(
  'Folder is a folder that was not trusted when it was opened. Pods from it can run their own Node.js programs only after the user trusts it.',
  {
    spec: objectOf("The user's decision.", {
      path: text('Path of the folder.'),
      trusted: flag('Whether programs that came from the folder may run.'),
    }),
  },
);

/** Folders that are not trusted, or were not trusted at first. */
export const folders = defineLabResource<Folder>({
  resource: 'folders',
  kind: 'Folder',
  openApi: schema,
  columns: [
    nameColumn,
    column('Path', 'string', 'Path of the folder.', ({ spec }) => spec?.path ?? ''),
    column('Trusted', 'boolean', 'Whether programs that came from it may run.', ({ spec }) => spec?.trusted === true),
    ageColumn,
  ],
  strategy: {
    validateCreate: (folder) => validateObjectMeta(folder.metadata, false, nameIsDnsSubdomain),
    validateUpdate: (next, old) => validateObjectMetaUpdate(next.metadata, old.metadata),
  },
});

/** The folders from which an object came. Some of them may not be trusted. */
export function foldersOf({ metadata }: Pick<KubernetesObject, 'metadata'>): readonly string[] {
  const names = metadata.annotations?.[foldersAnnotation];
  return names === undefined || names === '' ? none : names.split(',');
}

/** Adds folders to an object. Returns the same object if it already has them. */
export function withFolders<T extends KubernetesObject>(object: T, names: readonly string[]): T {
  if (names.length === 0) return object;
  const known = foldersOf(object);
  const added = names.filter((name) => !known.includes(name));
  if (added.length === 0) return object;
  const { metadata } = object;
  const annotations = { ...metadata.annotations, [foldersAnnotation]: [...known, ...added].join(',') };
  return { ...object, metadata: { ...metadata, annotations } };
}

/** True if a client wants to remove the folders: the annotation exists and is empty. */
export function clearsFolders({ metadata }: Pick<KubernetesObject, 'metadata'>): boolean {
  return metadata.annotations?.[foldersAnnotation] === '';
}

/** Removes the annotation with the folders. */
export function withoutFolders<T extends KubernetesObject>(object: T): T {
  const { [foldersAnnotation]: _folders, ...annotations } = object.metadata.annotations ?? {};
  const { annotations: _annotations, ...metadata } = object.metadata;
  return { ...object, metadata: Object.keys(annotations).length === 0 ? metadata : { ...metadata, annotations } };
}

const none: readonly string[] = Object.freeze([]);

/** The group for credentials that were created for a folder that was not trusted. */
export function folderGroup(folder: string): string {
  return `${groupPrefix}${folder}`;
}

/** The folders in a user's groups. For a user without credentials the folder is unknown, and so never trusted. */
export function foldersOfGroups(groups: readonly string[]): readonly string[] {
  let found = none;
  for (const group of groups) {
    if (group.startsWith(groupPrefix)) found = [...found, group.slice(groupPrefix.length)];
    else if (group === 'system:unauthenticated') found = [...found, unknownFolder];
  }
  return found;
}
