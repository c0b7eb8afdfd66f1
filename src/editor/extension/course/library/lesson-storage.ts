/**
 * Where a lesson's progress, files and scene are stored, and the migration from the ids that teachers shared with the
 * course up to 0.5. A teacher's lesson that was begun then keeps its bare name for its folder and its labels, and the
 * course's lesson gives way: Applications and bind mounts hold the folder's path, and a lesson may have stopped etcd.
 */
import { existsSync } from 'node:fs';
import { lstat, mkdir, writeFile } from 'node:fs/promises';
import path from 'node:path';
import type * as vscode from 'vscode';
import { jsonEqual, messageOf } from '../../../../base/index.ts';
import { cp, system } from '../../../../platform/real/systems/index.ts';
import {
  assignProgress,
  formerOwnerOf,
  isUnclaimed,
  type Lesson,
  lessonNameOf,
  type LessonProgress,
  lessonReferenceOf,
  mergeProgress,
  noProgress,
  ownerOfRecord,
  parseProgress,
  teacherLessonId,
  toProgressRecord,
} from '../../../lessons/index.ts';
import { isExercise } from './exercise-shelf.ts';

const keyPrefix = 'lesson.';

/** What a teacher's lesson has kept under its bare name. shared: only the scene, which may be the course's instead. */
type Claim = 'teacher' | 'shared';

/** Call `migrate` before you read a lesson's progress or use its folder. */
export class LessonStorage {
  private readonly state: vscode.Memento;
  private readonly root: string;
  private readonly onError: (line: string) => void;

  constructor(state: vscode.Memento, root: string, onError: (line: string) => void) {
    this.state = state;
    this.root = root;
    this.onError = onError;
  }

  /** The ids that have progress. Without exercises. */
  ids(): readonly string[] {
    const ids = this.state.keys().flatMap((key) => (key.startsWith(keyPrefix) ? key.slice(keyPrefix.length) : []));
    return ids.filter((id) => !isExercise(id));
  }

  hasProgress(id: string): boolean {
    return this.recordOf(id) !== undefined;
  }

  progressOf(id: string): LessonProgress {
    return parseProgress(this.recordOf(id));
  }

  /** Undefined deletes the progress. */
  async saveProgress(id: string, progress: LessonProgress | undefined): Promise<void> {
    await this.state.update(keyPrefix + id, progress && toProgressRecord(id, progress));
  }

  /** The learner's copy of a lesson's files. */
  folderOf(id: string): string {
    return path.join(this.root, 'lessons', this.storedNameOf(id));
  }

  /** What stands for a lesson in the labels of its namespace, and on the nodes. */
  labelOf(id: string): string {
    const name = lessonNameOf(id);
    return existsSync(this.claimFile(name, 'shared')) ? name : this.storedNameOf(id);
  }

  /**
   * Gives what earlier releases have stored to its owners, and resolves with false if there was nothing. What fails is
   * logged, and tried again by the next call.
   */
  async migrate(teachers: readonly Lesson[], readCourse: () => Promise<readonly Lesson[]>): Promise<boolean> {
    const names = new Set(teachers.map(({ id }) => lessonNameOf(id)));
    const isDue = (key: string): boolean =>
      isUnclaimed(key) ? names.has(lessonNameOf(key)) : ownerOfRecord(key, this.recordOf(key)) === undefined;
    const keys = this.ids().filter(isDue);
    // In a browser, the files outlast the progress.
    const orphans = [...names].filter(
      (name) => formerOwnerOf(name) === 'teacher' && this.mayClaim(name) && existsSync(this.folderOf(name)),
    );
    if (keys.length + orphans.length === 0) return false;

    const lessons = [...(await readCourse()), ...teachers];
    const logFor = (key: string) => (error: unknown) => this.onError(`lesson ${key}: ${messageOf(error)}`);
    for (const key of keys) await this.migrateRecord(key, lessons).catch(logFor(key));
    for (const name of orphans)
      if (!isExercise(name) && !lessons.some(({ id }) => id === name))
        await this.claim(name, 'teacher').catch(logFor(name));
    return true;
  }

  /** Changes the old record last, so that an interrupted migration is repeated. */
  private async migrateRecord(key: string, lessons: readonly Lesson[]): Promise<void> {
    if (!this.hasProgress(key)) return; // another window was faster
    const name = lessonNameOf(key);
    const shares = assignProgress([[key, this.recordOf(key)]], lessons);
    const ofCourse = shares.get(name) ?? noProgress;
    const isCourseUntouched = jsonEqual({ ...ofCourse, isSkipped: false }, noProgress);
    const isTeachersAlone = key === name && isCourseUntouched && !jsonEqual(ofCourse, this.progressOf(key));
    if (isTeachersAlone || formerOwnerOf(name) === 'teacher') await this.claim(name, 'teacher');
    else if (shares.has(teacherLessonId(name))) await this.claim(name, 'shared');

    for (const [id, share] of shares)
      if (id !== key)
        await this.saveProgress(id, this.hasProgress(id) ? mergeProgress(this.progressOf(id), share) : share);
    await this.saveProgress(key, shares.get(key));
  }

  private async claim(name: string, claim: Claim): Promise<void> {
    if (!this.mayClaim(name)) return;
    const id = teacherLessonId(name);
    if (claim === 'shared' && existsSync(this.folderOf(name))) {
      const filter = async (file: string): Promise<boolean> => !(await lstat(file)).isSocket();
      await cp(this.folderOf(name), this.folderOf(id), {
        recursive: true,
        force: false,
        verbatimSymlinks: true,
        filter,
      });
    }
    // Empty machines came with 0.5, where no teacher's lesson could have a name of the course.
    const machines = path.join(this.root, 'machines');
    if (formerOwnerOf(name) === 'teacher' && existsSync(path.join(machines, name)))
      await system.replaceFile(path.join(machines, name), path.join(machines, id));
    await mkdir(path.dirname(this.claimFile(name, claim)), { recursive: true });
    await writeFile(this.claimFile(name, claim), '');
  }

  /** False once the teacher's lesson has its place. */
  private mayClaim(name: string): boolean {
    const id = teacherLessonId(name);
    return this.labelOf(id) !== name && !this.hasProgress(id);
  }

  private storedNameOf(id: string): string {
    const name = lessonNameOf(id);
    if (!existsSync(this.claimFile(name, 'teacher'))) return id;
    return id === name ? lessonReferenceOf(id) : name;
  }

  /** An empty file. It is not in the global state, because each browser has its own. */
  private claimFile(name: string, claim: Claim): string {
    return path.join(this.root, 'lesson-claims', `${name}.${claim}`);
  }

  private recordOf(id: string): unknown {
    return this.state.get(keyPrefix + id);
  }
}
