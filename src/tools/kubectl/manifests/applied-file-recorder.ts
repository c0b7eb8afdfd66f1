import {
  type AppliedFile,
  type AppliedObject,
  appliedFilesPath,
  lessonFileOfSolution,
  limitAppliedFiles,
} from '../../../formats/messages/index.ts';
import type { Machine } from '../../shared/index.ts';
import type { ClientConfig } from '../config/client-config.ts';
import { describeError, isAboutLab } from '../errors.ts';
import { callPrivateList } from '../server/private-lists.ts';

interface Notes {
  text?: string;
  readonly objects: AppliedObject[];
  readonly errors: unknown[];
}

/** Notes the files that one command applies, and sends them to the lab for `drydock why --report`. */
export class AppliedFileRecorder {
  private readonly bySource = new Map<string, Notes>();

  /** The same source, whose text is noted when it is read. */
  watch<Source extends { readonly name: string; read(): Promise<string> }>(source: Source): Source {
    const read = async (): Promise<string> => {
      const notes: Notes = { objects: [], errors: [] };
      this.bySource.set(source.name, notes);
      notes.text = await source.read();
      return notes.text;
    };
    return { ...source, read };
  }

  addObject(source: string, object: AppliedObject): void {
    this.bySource.get(source)?.objects.push(object);
  }

  addError(source: string | undefined, error: unknown): void {
    this.bySource.get(source ?? '')?.errors.push(error);
  }

  /** Call it at the command's end, with what that has thrown. Never rejects. */
  async send(machine: Machine, config: ClientConfig, thrown: unknown): Promise<void> {
    const all = [...this.bySource.values()];
    if (all.length === 0 || isAboutLab(thrown) || all.some(({ errors }) => errors.some(isAboutLab))) return;
    const isOfNoFile = thrown !== undefined && all.every(({ errors }) => errors.length === 0);

    const files: AppliedFile[] = [];
    for (const [name, { text, objects, errors }] of this.bySource) {
      const path = machine.files.resolve(name);
      const computerPath = await machine.files.computerPath?.(path).catch(() => undefined);
      files.push({
        id: name === 'STDIN' ? JSON.stringify([name, objects[0]]) : (computerPath ?? path),
        name,
        text,
        namespace: config.namespace,
        objects,
        error: (isOfNoFile ? [thrown] : errors).map((error) => describeError(error).text.trimEnd()).join('\n'),
        appliedAtMs: Math.floor(machine.clock.nowMs()),
        isSolution: machine.environment['DRYDOCK_SCRIPTED'] === '1' || (await isInSolutions(machine, path)),
      });
    }
    await callPrivateList({ machine, config }, appliedFilesPath, limitAppliedFiles(files));
  }
}

async function isInSolutions({ files }: Machine, path: string): Promise<boolean> {
  const lesson = lessonFileOfSolution(path);
  return lesson !== undefined && (await files.stat(lesson).catch(() => undefined)) !== undefined;
}
