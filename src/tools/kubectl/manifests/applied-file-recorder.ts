import {
  type AppliedFile,
  type AppliedObject,
  appliedFilesPath,
  isRecordOf,
  lessonFileOfSolution,
  limitAppliedFiles,
  type ObjectName,
  type ProjectSource,
} from '../../../formats/messages/index.ts';
import { apiVersionOf, type KubernetesObject } from '../../../kubernetes/api/index.ts';
import { computerPathOf, type Machine } from '../../shared/index.ts';
import type { ClientConfig } from '../config/client-config.ts';
import { describeError, isAboutLab } from '../errors.ts';
import { appliedStampOf, recordOf } from '../resources/applied-record.ts';
import { callPrivateList } from '../server/private-lists.ts';

interface WatchedSource {
  readonly name: string;
  readonly type?: 'manifests' | 'kustomization';
  read(): Promise<string>;
}

interface Notes {
  readonly type: WatchedSource['type'];
  text?: string;
  readonly objects: AppliedObject[];
  readonly errors: unknown[];
}

interface SentTarget extends Pick<AppliedObject, 'name' | 'namespace'> {
  readonly source?: string | undefined;
  readonly mapping: { readonly group: string; readonly version: string; readonly kind: string };
}

/** Notes the files that one command applies, and sends them to the lab for `drydock why`. */
export class AppliedFileRecorder {
  private readonly bySource = new Map<string, Notes>();

  /** The same source, whose text is noted when it is read. */
  watch<Source extends WatchedSource>(source: Source): Source {
    const read = async (): Promise<string> => {
      const notes: Notes = { type: source.type, objects: [], errors: [] };
      this.bySource.set(source.name, notes);
      notes.text = await source.read();
      return notes.text;
    };
    return { ...source, read };
  }

  addObject(source: string, object: ObjectName): void {
    this.bySource.get(source)?.objects.push(recordOf(object));
  }

  addError(source: string | undefined, error: unknown): void {
    this.bySource.get(source ?? '')?.errors.push(error);
  }

  /** Notes that the server has not taken an object. */
  addRefusal(target: SentTarget, error: unknown): void {
    this.addError(target.source, error);
    this.amend(target, { isRefused: true });
  }

  /** Notes what an apply has made of an object. */
  addApplied(target: SentTarget, live: KubernetesObject): void {
    this.amend(target, { stamp: appliedStampOf(live) });
  }

  private amend({ source, mapping, name, namespace }: SentTarget, facts: Partial<AppliedObject>): void {
    const objects = this.bySource.get(source ?? '')?.objects ?? [];
    const ref = { apiVersion: apiVersionOf(mapping), kind: mapping.kind, name, namespace };
    const index = objects.findLastIndex((object) => isRecordOf(object, ref));
    if (index >= 0) objects[index] = { ...recordOf(ref), ...facts };
  }

  /** Call it at the command's end, with what that has thrown. Never rejects. */
  async send(machine: Machine, config: ClientConfig, thrown: unknown): Promise<void> {
    const all = [...this.bySource.values()];
    if (all.length === 0 || isAboutLab(thrown) || all.some(({ errors }) => errors.some(isAboutLab))) return;
    const isOfNoFile = thrown !== undefined && all.every(({ errors }) => errors.length === 0);

    const files: AppliedFile[] = [];
    for (const [name, { type, text, objects, errors }] of this.bySource) {
      const path = machine.files.resolve(name);
      const computerPath = await computerPathOf(machine, path);
      files.push({
        id: name === 'STDIN' ? JSON.stringify([name, objects[0]]) : (computerPath ?? path),
        name,
        text,
        namespace: config.namespace,
        objects,
        error: (isOfNoFile ? [thrown] : errors).map((error) => describeError(error).text.trimEnd()).join('\n'),
        appliedAtMs: Math.floor(machine.clock.nowMs()),
        isSolution: machine.environment['DRYDOCK_SCRIPTED'] === '1' || (await isInSolutions(machine, path)),
        source: await sourceAt(machine, type, path, config.namespace),
      });
    }
    await callPrivateList({ machine, config }, appliedFilesPath, limitAppliedFiles(files));
  }
}

async function sourceAt(
  machine: Machine,
  type: Notes['type'],
  path: string,
  namespace: string,
): Promise<ProjectSource | undefined> {
  // A remote kustomization is on no disk, and a pipe can't be read again.
  const facts = type && (await machine.files.stat(path).catch(() => undefined));
  if (facts === undefined || (!facts.isFolder && facts.sizeBytes === 0)) return undefined;
  const own = await computerPathOf(machine, path);
  if (own === undefined) return undefined;
  if (type === 'kustomization') return { type, folder: own, namespace };
  const folder = await computerPathOf(machine, machine.files.resolve(path, '..'));
  return folder === undefined ? undefined : { type: 'manifests', folder, files: [own], namespace };
}

/** True for a path among the solutions of a lesson. */
export async function isInSolutions({ files }: Machine, path: string): Promise<boolean> {
  const lesson = lessonFileOfSolution(path);
  return lesson !== undefined && (await files.stat(lesson).catch(() => undefined)) !== undefined;
}
