/** What runs remember about one cluster of the user. It is kept outside the lab, which may be reset or missing. */
import { decodeText, encodeText, fieldsOf, message, MessageError } from '../../../base/index.ts';
import {
  type AppliedFile,
  type AppliedObject,
  type AppliedSource,
  parseAppliedSources,
  parseProjectSource,
  type RunAnswer,
  withoutValues,
} from '../../../formats/messages/index.ts';
import { sha256 } from '../../../platform/index.ts';
import type { Files, Machine } from '../../../tools/shared/index.ts';
import { canonicalPath } from '../../files/paths.ts';
import type { SourceRecords } from '../cluster.ts';
import { readLabAnswers } from '../lab/lab-answers.ts';
import type { RunMemory } from '../run-memory.ts';

const formatVersion = 1;
const recordsPrefix = 'written-';

/**
 * `uid` is that of the cluster's namespace kube-system. Each answer and each source has a file of its own, so that two
 * projects can run at once. A question that has no answer here takes the lab's.
 */
export function openClusterStore(
  machine: Machine,
  uid: string,
): { readonly memory: RunMemory; readonly records: SourceRecords } {
  const { files, homeFolder } = machine;
  const folder = new StoreFolder(files, files.join(homeFolder, '.drydock', 'clusters', digestOf(uid)));
  let ofLab: Promise<readonly RunAnswer[]> | undefined;
  const nameOf = (project: string, topic: string): string => `answer-${digestOf([project, topic])}.json`;
  return {
    memory: {
      async read(path, topic) {
        const project = await canonicalPath(files, path);
        const own = await folder.read(nameOf(project, topic));
        ofLab ??= readLabAnswers(machine);
        return own ?? (await ofLab).find((each) => each.folder === project && each.topic === topic)?.value;
      },
      write: async (path, topic, value) => folder.write(nameOf(await canonicalPath(files, path), topic), value),
    },
    records: { list: () => listRecords(folder), add: (applied) => addRecords(folder, applied) },
  };
}

async function listRecords(folder: StoreFolder): Promise<readonly AppliedSource[]> {
  const names = (await folder.list()).filter((name) => name.startsWith(recordsPrefix));
  const values = await Promise.all(names.map((name) => folder.read(name)));
  return parseAppliedSources(values.filter((value) => value !== undefined));
}

/** An object belongs to the source that has written it last. */
async function addRecords(folder: StoreFolder, applied: readonly AppliedFile[]): Promise<void> {
  const keyOf = ({ group, kind, namespace, name }: AppliedObject): string =>
    JSON.stringify([group, kind, namespace, name]);
  const nameOf = (source: AppliedSource['source']): string => `${recordsPrefix}${digestOf(source)}.json`;
  for (const file of applied) {
    const taken = file.objects.filter(({ isRefused }) => !isRefused);
    const keys = new Set(taken.map(keyOf));
    const isKept = (object: AppliedObject): boolean => !keys.has(keyOf(object));
    const source = file.source && parseProjectSource(withoutValues(file.source));
    const all = await listRecords(folder);
    const own = source && all.find((each) => nameOf(each.source) === nameOf(source));
    if (source)
      await folder.write(nameOf(source), { source, objects: [...(own?.objects ?? []).filter(isKept), ...taken] });

    for (const other of all.filter((each) => each !== own && !each.objects.every(isKept))) {
      const objects = other.objects.filter(isKept);
      if (objects.length === 0) await folder.remove(nameOf(other.source));
      else await folder.write(nameOf(other.source), { ...other, objects });
    }
  }
}

const digestOf = (value: unknown): string => sha256(encodeText(JSON.stringify(value))).slice(0, 32);

/** A folder of small JSON files. */
class StoreFolder {
  private readonly files: Files;
  private readonly path: string;

  constructor(files: Files, path: string) {
    this.files = files;
    this.path = path;
  }

  async list(): Promise<readonly string[]> {
    const names = (await this.files.stat(this.path)) === undefined ? [] : await this.files.list(this.path);
    return names.filter((name) => name.endsWith('.json'));
  }

  /** Undefined if there is no such file. Rejects for one that is damaged or newer, and leaves it as it is. */
  async read(name: string): Promise<unknown> {
    const file = this.files.join(this.path, name);
    if ((await this.files.stat(file)) === undefined) return undefined;
    const stored = parseStored(await this.files.read(file));
    if (stored['formatVersion'] === formatVersion) return stored['value'];
    throw new MessageError(
      message('{0} is damaged, or a newer Drydock has written it. If you delete it, Run asks again.', file),
    );
  }

  async write(name: string, value: unknown): Promise<void> {
    await this.files.makeFolder(this.path);
    await this.files.write(this.files.join(this.path, name), JSON.stringify({ formatVersion, value }), 0o600, 'name');
  }

  remove(name: string): Promise<void> {
    return this.files.remove(this.files.join(this.path, name));
  }
}

function parseStored(bytes: Uint8Array): ReturnType<typeof fieldsOf> {
  try {
    return fieldsOf(JSON.parse(decodeText(bytes)));
  } catch {
    return {};
  }
}
