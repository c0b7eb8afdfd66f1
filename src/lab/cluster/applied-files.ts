import { cleanText } from '../../formats/index.ts';
import {
  type AppliedFile,
  appliedFilesMax,
  appliedFilesPath,
  parseAppliedFiles,
  suppliedMark,
} from '../../formats/messages/index.ts';

/** More than the replay of a lesson applies. */
const solutionsMax = 100;

/** The files that were last applied to the lab. They are only in this object, and end with the lab's process. */
export class AppliedFiles {
  readonly path: string = appliedFilesPath;
  private readonly entries = new Map<string, AppliedFile>();
  /** A replay leaves its solutions in the learner's folder, from where the learner may apply them again. */
  private readonly solutions = new Set<string>();

  /** Oldest first. */
  list(): readonly AppliedFile[] {
    return [...this.entries.values()];
  }

  /** Takes what kubectl or the editor has posted. Throws ProtocolError. */
  receive(body: unknown): void {
    for (const file of parseAppliedFiles(body)) {
      const text = cleanText(file.text ?? '').trim();
      this.entries.delete(file.id);
      if (file.isSolution) this.solutions.add(text);
      else {
        const isSolution = text !== '' && (this.solutions.has(text) || text.startsWith(suppliedMark));
        this.entries.set(file.id, isSolution ? withoutSolution(file) : file);
      }
      dropOldest(this.entries, appliedFilesMax);
      dropOldest(this.solutions, solutionsMax);
    }
  }
}

/** Keeps only that it has failed, because the error of a patch quotes the manifest. */
function withoutSolution(file: AppliedFile): AppliedFile {
  return { ...file, text: undefined, error: file.error === '' ? '' : '[…]', isSolution: true };
}

function dropOldest(kept: Map<string, AppliedFile> | Set<string>, countMax: number): void {
  if (kept.size > countMax) kept.delete(kept.keys().next().value ?? '');
}
