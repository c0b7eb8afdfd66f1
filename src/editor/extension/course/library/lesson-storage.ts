import path from 'node:path';
import type * as vscode from 'vscode';
import { type LessonProgress, parseProgress, type ProgressById } from '../../../lessons/index.ts';
import { isExercise } from './exercise-shelf.ts';
import { LessonClaims } from './migrations/lesson-claims.ts';
import { progressKeyPrefix as keyPrefix } from './progress-key.ts';

/** Where a lesson's progress, files and scene are stored. Call `migrateStorage` before you use it. */
export class LessonStorage {
  readonly root: string;
  readonly claims: LessonClaims;
  private readonly state: vscode.Memento;

  constructor(state: vscode.Memento, root: string) {
    this.state = state;
    this.root = root;
    this.claims = new LessonClaims(root);
  }

  /** The ids that have progress. Without exercises. */
  ids(): readonly string[] {
    const ids = this.state.keys().flatMap((key) => (key.startsWith(keyPrefix) ? key.slice(keyPrefix.length) : []));
    return ids.filter((id) => !isExercise(id));
  }

  /** The progress as it is stored. Undefined if there is none. */
  recordOf(id: string): unknown {
    return this.state.get(keyPrefix + id);
  }

  hasProgress(id: string): boolean {
    return this.recordOf(id) !== undefined;
  }

  progressOf(id: string): LessonProgress {
    return parseProgress(this.recordOf(id));
  }

  /** The progress of all `ids`. */
  allProgress(): ProgressById {
    return new Map(this.ids().map((id) => [id, this.progressOf(id)]));
  }

  /** Undefined deletes the progress. A record's `lessonId` says that it needs no migration. */
  async saveProgress(id: string, progress: LessonProgress | undefined): Promise<void> {
    await this.state.update(keyPrefix + id, progress && { ...progress, lessonId: id });
  }

  /** The learner's copy of a lesson's files. */
  folderOf(id: string): string {
    return path.join(this.root, 'lessons', this.claims.folderNameOf(id));
  }

  /** What stands for a lesson in the labels of its namespace, and on the nodes. */
  labelOf(id: string): string {
    return this.claims.labelOf(id);
  }
}
