import { type Folder, folders } from '../api/index.ts';
import type { Informer, InformerFactory } from './informer.ts';

/**
 * Knows which folders are trusted, for pods and requests that come from a folder. Starts to watch Folder objects only
 * when it is first asked.
 */
export interface FolderTrust {
  /** Resolves when isTrusted knows these folders. Undefined: it knows them already. */
  known(names: readonly string[]): Promise<void> | undefined;
  /** True if all these folders are trusted. */
  isTrusted(names: readonly string[]): boolean;
  /** The folders that are not trusted, by their path, or else by name. */
  untrusted(names: readonly string[]): readonly string[];
}

/** onChange is called when the trust of a folder may have changed. */
export function createFolderTrust(factory: InformerFactory, onChange: () => void): FolderTrust {
  let informer: Informer<Folder> | undefined;
  const open = (): Informer<Folder> => {
    if (informer === undefined) {
      informer = factory.informer(folders);
      informer.addEventHandler({ onAdd: onChange, onUpdate: onChange, onDelete: onChange });
    }
    return informer;
  };
  const find = (name: string) => open().lister.get(undefined, name)?.spec;
  const isTrusted = (name: string) => find(name)?.trusted === true;
  return {
    known: (names) => (names.length === 0 || open().hasSynced ? undefined : open().waitForSync()),
    isTrusted: (names) => names.every(isTrusted),
    untrusted: (names) =>
      [...new Set(names)].filter((name) => !isTrusted(name)).map((name) => find(name)?.path || name),
  };
}
