import { decodeBase64, encodeText, messageOf, ownValue } from '../../base/index.ts';
import type { KubernetesObject } from '../../kubernetes/api/index.ts';
import { resolvePath } from '../../linux/kernel/index.ts';
import type { AddOnContext } from '../shared/define-add-on.ts';

/** A ConfigMap or a Secret. */
export interface SourceObject extends KubernetesObject {
  readonly data?: Readonly<Record<string, string>>;
  readonly binaryData?: Readonly<Record<string, string>>;
}

interface WantedFile {
  readonly content: string;
  readonly isBase64: boolean;
  /** Why it is not written. */
  readonly refusal: string | undefined;
}

/** Keeps one file for each key of some objects. It deletes only files that it has written. */
export class FileCopier {
  readonly #context: AddOnContext;
  /** The content of each file, by its path. */
  readonly #written = new Map<string, string>();

  constructor(context: AddOnContext) {
    this.#context = context;
  }

  /** Resolves with true if a file has changed. A failure is logged, and tried again at the next call. */
  async sync(objects: readonly SourceObject[]): Promise<boolean> {
    const { process, log } = this.#context;
    const wanted = new Map(objects.flatMap((object) => this.#filesOf(object)));
    let hasChanged = false;
    for (const path of new Set([...this.#written.keys(), ...wanted.keys()])) {
      const file = wanted.get(path);
      if (file?.content === this.#written.get(path)) continue;
      await process.step(file?.content.length);
      try {
        if (file === undefined) this.#remove(path);
        else this.#write(path, file);
        hasChanged = true;
      } catch (error) {
        log(`Skipped ${path}: ${messageOf(error)}`);
      }
    }
    return hasChanged;
  }

  #write(path: string, { content, isBase64, refusal }: WantedFile): void {
    if (refusal !== undefined) throw new Error(refusal);
    const { files } = this.#context.process.system;
    files.makeFolders(resolvePath(path, '..'));
    files.writeFile(path, (isBase64 && decodeBase64(content)) || encodeText(content));
    this.#written.set(path, content);
    this.#context.log(`Writing ${path}`);
  }

  #remove(path: string): void {
    this.#written.delete(path);
    this.#context.process.system.files.remove(path);
    this.#context.log(`Removing ${path}`);
  }

  #filesOf({ kind, metadata, data = {}, binaryData = {} }: SourceObject): readonly (readonly [string, WantedFile])[] {
    const { process } = this.#context;
    const { annotations = {}, namespace, name } = metadata;
    const ownFolder = ownValue(annotations, process.variable('FOLDER_ANNOTATION') || 'k8s-sidecar-target-directory');
    const folder = resolvePath(process.path(process.variable('FOLDER') ?? ''), ownFolder ?? '.');
    const isUnique = process.variable('UNIQUE_FILENAMES')?.toLowerCase() === 'true';
    const prefix = isUnique ? `namespace_${namespace}.${kind?.toLowerCase()}_${name}.` : '';
    return Object.entries({ ...data, ...binaryData }).map(([key, content]) => [
      resolvePath(folder, prefix + key),
      {
        content,
        isBase64: kind === 'Secret' || Object.hasOwn(binaryData, key),
        refusal: key.endsWith('.url') ? "the lab's version does not download files" : undefined,
      },
    ]);
  }
}
