/** This file in the lab's folder has its TrustRecord as JSON. The cluster's process follows it while a folder is held. */
export const trustRecordFile: string = 'untrusted-folders.json';

/** A folder that has left objects in a lab, and that the user has not trusted. */
export interface HeldFolder {
  readonly name: string;
  /** Its name, if the path is not known. */
  readonly path: string;
  /** Like "Deployment shop/web". */
  readonly objects: readonly string[];
}

/** The folders that were not trusted when they wrote to a lab. */
export interface TrustRecord {
  readonly held: readonly HeldFolder[];
  /** The names of those that the user has trusted since. */
  readonly trusted: readonly string[];
}

/** Undefined if the text is damaged. */
export function parseTrustRecord(text: string): TrustRecord | undefined {
  const areTexts = (list: readonly unknown[]) => Array.isArray(list) && list.every((each) => typeof each === 'string');
  try {
    const { held, trusted } = JSON.parse(text) as TrustRecord;
    const isWhole = held.every(({ name, path, objects }) => areTexts([name, path]) && areTexts(objects));
    return isWhole && areTexts(trusted) ? { held, trusted } : undefined;
  } catch {
    return undefined;
  }
}

/** The record after the user has trusted these folders. */
export function withTrusted({ held, trusted }: TrustRecord, folders: readonly HeldFolder[]): TrustRecord {
  const names = new Set([...trusted, ...folders.map(({ name }) => name)]);
  return { held: held.filter(({ name }) => !names.has(name)), trusted: [...names] };
}
