import { addTo, decodeText, encodeText, messageOf } from '../../base/index.ts';
import {
  type AppliedFile,
  type AppliedObject,
  type AppliedSource,
  appliedSourcesPath,
  parseAppliedSources,
  type ProjectSource,
} from '../../formats/messages/index.ts';
import type { Disk } from '../../platform/index.ts';
import { setAsideDamaged } from './set-aside.ts';

const sourcesFile = 'applied-sources.json';
const objectsMax = 5000;
const lossText = 'so Run does not know which project has applied the stored objects';

type Log = (line: string) => void;

/** The source of each object that was applied to the lab. Its disk gets only paths, names and stamps. */
export class AppliedSources {
  readonly path: string = appliedSourcesPath;
  /** Resolves when all that was added is on the disk, or has failed to get there. */
  saved: Promise<void> = Promise.resolve();
  /** Oldest first. A source is kept as JSON, so that equal ones are one. */
  private readonly byObject = new Map<string, { readonly object: AppliedObject; readonly source: string }>();
  private readonly disk: Disk | undefined;
  private savedText = '[]';

  private constructor(disk: Disk | undefined) {
    this.disk = disk;
  }

  /** Starts with what the disk has. A file that can't be read stays as it is, and new sources stay in memory. */
  static async open(disk: Disk | undefined, log: Log): Promise<AppliedSources> {
    const sources = new AppliedSources(disk);
    try {
      const stored = disk === undefined ? [] : await readSources(disk, log);
      for (const { source, objects } of stored) sources.assign(objects, source);
      sources.savedText = JSON.stringify(stored);
      return sources;
    } catch (error) {
      log(`${sourcesFile} is not used, ${lossText}: ${messageOf(error)}`);
      return new AppliedSources(undefined);
    }
  }

  /** Oldest first. */
  list(): readonly AppliedSource[] {
    const bySource = new Map<string, AppliedObject[]>();
    for (const { object, source } of this.byObject.values()) addTo(bySource, source, object);
    return [...bySource].map(([source, objects]) => ({ source: JSON.parse(source) as ProjectSource, objects }));
  }

  /** The objects of a file without a source lose the one that they had. */
  add({ objects, source }: AppliedFile): void {
    const taken = objects.filter(({ isRefused }) => !isRefused);
    this.assign(taken, source);
    this.saved = this.saved.then(() => this.save()).catch(() => undefined); // the next apply tries again
  }

  private assign(objects: readonly AppliedObject[], source: ProjectSource | undefined): void {
    const json = source && JSON.stringify(source);
    for (const object of objects) {
      const keyIn = (group?: string): string => JSON.stringify([group, object.kind, object.namespace, object.name]);
      const key = keyIn(object.group);
      this.byObject.delete(keyIn()); // a record without a group may have meant this object
      this.byObject.delete(key);
      if (json !== undefined) this.byObject.set(key, { object, source: json });
      if (this.byObject.size > objectsMax) this.byObject.delete(this.byObject.keys().next().value ?? '');
    }
  }

  private async save(): Promise<void> {
    if (this.disk === undefined) return;
    // A value of `--set` may be a password. Without it, the chart would render other objects.
    const text = JSON.stringify(this.list().filter(({ source }) => source.type !== 'chart' || !source.values));
    if (text !== this.savedText) await this.disk.writeAtomic(sourcesFile, encodeText(text));
    this.savedText = text;
  }
}

/** A damaged file gets another name, and counts as empty. */
async function readSources(disk: Disk, log: Log): Promise<readonly AppliedSource[]> {
  const bytes = await disk.read(sourcesFile);
  if (bytes === undefined) return [];
  try {
    return parseAppliedSources(JSON.parse(decodeText(bytes)));
  } catch {
    const copy = await setAsideDamaged(disk, sourcesFile, bytes);
    log(`${sourcesFile} is damaged, ${lossText}. A copy is in ${copy}`);
    return [];
  }
}
