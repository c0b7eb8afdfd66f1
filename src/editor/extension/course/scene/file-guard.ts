import { existsSync } from 'node:fs';
import { lstat, mkdir, readFile, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { createMutex, type Disposable, jsonEqual } from '../../../../base/index.ts';
import type { Clock } from '../../../../platform/index.ts';
import { writeUserFile } from '../../../../platform/real/index.ts';
import { system } from '../../../../platform/real/systems/index.ts';
import { type FileDamage, filesNeededBy, findFileDamage, type LessonState } from '../../../lessons/index.ts';
import { backUp, backupFolder, checkpointFile, listShippedFiles, readSmallText } from './lesson-files.ts';

/** What `FileGuard` reads. Files are named by their path below the lesson's folder. */
export interface FileGuardOptions {
  readonly clock: Clock;
  /** The lesson's own folder, and the learner's copy. */
  readonly source: string;
  readonly folder: string;
  state(): LessonState;
  /** True while an editor has unsaved changes of the file. */
  isUnsaved(file: string): boolean;
  onChange(): void;
}

/** A file that the open step needs, and can't use. */
export interface DamagedFile {
  readonly path: string;
  readonly damage: FileDamage;
}

/** The last usable text of each file before a step began. */
interface Checkpoint {
  readonly stepId: string;
  readonly texts: ReadonlyMap<string, string>;
}

/** Files are polled, because commands change them too. */
const pollMs = 1000;
/** A file has to rest so long before it is reported, because auto-save also writes half a line. */
const restMs: Readonly<Record<FileDamage, number>> = { missing: 1000, overwritten: 10_000, invalid: 30_000 };

/** Notices ruined and missing files, and restores them with the learner's work of earlier steps. */
export class FileGuard implements Disposable {
  private readonly options: FileGuardOptions;
  private readonly mutex = createMutex();
  private readonly lastChanges = new Map<string, { readonly text: string | undefined; readonly atMs: number }>();
  private checkpoint: Checkpoint | undefined;
  private found: readonly DamagedFile[] = [];
  private lastRestored: { readonly path: string; readonly backup: string | undefined } | undefined;
  private timer: Disposable | undefined;

  constructor(options: FileGuardOptions) {
    this.options = options;
    this.schedule(0);
  }

  get damaged(): readonly DamagedFile[] {
    return this.isCurrent ? this.found : [];
  }

  /** The file that was last restored in the open step, and the folder that has its ruined text. */
  get restored(): FileGuard['lastRestored'] {
    return this.isCurrent ? this.lastRestored : undefined;
  }

  /** Looks at the files now. After a command, the learner is not typing in one, so it need not rest. Never rejects. */
  review(isAfterCommand = false): Promise<void> {
    return this.mutex(() => this.reviewFiles(isAfterCommand)).catch(() => undefined); // the next poll tries again
  }

  /** Backs up a damaged file and its unsaved text, and writes its checkpoint. Resolves with false for any other file. */
  restore(file: string, unsavedText?: string): Promise<boolean> {
    return this.mutex(async () => {
      const { folder, onChange } = this.options;
      const text = this.checkpoint?.texts.get(file);
      if (text === undefined || !this.damaged.some((one) => one.path === file)) return false;
      const target = path.join(folder, file);
      const isThere = (await lstat(target).catch(() => undefined)) !== undefined;
      const backups = path.join(folder, backupFolder);
      let backup = await backUp(folder, isThere ? [file] : [], backups);
      await mkdir(path.dirname(target), { recursive: true });
      if (unsavedText !== undefined) {
        await writeUserFile(target, unsavedText);
        backup = await backUp(folder, [file], backups);
      }
      await writeUserFile(target, text);
      this.found = this.found.filter((one) => one.path !== file);
      this.lastRestored = { path: file, backup: backup && path.relative(folder, backup) };
      onChange();
      return true;
    });
  }

  dispose(): void {
    this.timer?.dispose();
    this.timer = undefined;
  }

  private get isCurrent(): boolean {
    const { step, progress } = this.options.state();
    return this.checkpoint?.stepId === step.id && !progress.doneSteps.includes(step.id);
  }

  private schedule(delayMs: number): void {
    this.timer = this.options.clock.schedule(delayMs, async () => {
      await this.review();
      if (this.timer !== undefined) this.schedule(pollMs);
    });
  }

  private async reviewFiles(isAfterCommand: boolean): Promise<void> {
    const { lesson, step, progress, scene } = this.options.state();
    if (scene !== 'set') this.checkpoint = undefined; // Start over replaces the files
    // The project's files are the learner's own, so nothing replaces them.
    const isGuarded = scene === 'set' && lesson.milestone === undefined;
    if (!isGuarded || this.timer === undefined) return;
    if (progress.doneSteps.includes(step.id)) {
      // The step has just passed. Its work must survive a slip before the next step opens.
      if (this.checkpoint?.stepId === step.id) this.checkpoint = await this.takeCheckpoint(`after ${step.id}`);
      return;
    }
    if (this.checkpoint?.stepId !== step.id) {
      this.checkpoint = await this.takeCheckpoint(step.id);
      this.found = [];
      this.lastRestored = undefined;
    }

    const { texts } = this.checkpoint;
    const before = this.found;
    this.found = filesNeededBy(lesson, step, [...texts.keys()]).flatMap(
      (file) => this.inspect(file, texts.get(file) ?? '', isAfterCommand) ?? [],
    );
    if (!jsonEqual(before, this.found)) this.options.onChange();
  }

  private inspect(file: string, original: string, isAfterCommand: boolean): DamagedFile | undefined {
    const { clock, folder, isUnsaved } = this.options;
    const text = readSmallText(folder, file);
    if (text === undefined && existsSync(path.join(folder, file))) return undefined; // too large, or another encoding
    const last = this.lastChanges.get(file);
    const isResting = last !== undefined && last.text === text && !isUnsaved(file);
    const atMs = isResting ? last.atMs : clock.elapsedMs();
    this.lastChanges.set(file, { text, atMs });

    const damage = findFileDamage(file, original, text);
    if (damage === undefined) return undefined;
    const isReported = this.found.some((one) => one.path === file);
    const isDue = isReported || (isAfterCommand && !isUnsaved(file)) || clock.elapsedMs() - atMs >= restMs[damage];
    return isDue ? { path: file, damage } : undefined;
  }

  /** After a reload, the stored checkpoint of the step still counts. */
  private async takeCheckpoint(stepId: string): Promise<Checkpoint> {
    const { source, folder } = this.options;
    const stored = await readCheckpoint(folder);
    const texts = new Map<string, string>();
    for (const file of await listShippedFiles(source)) {
      const before = stored?.texts.get(file) ?? readSmallText(source, file);
      if (before === undefined) continue;
      const now = stored?.stepId === stepId ? undefined : readSmallText(folder, file);
      texts.set(file, now === undefined || findFileDamage(file, before, now) ? before : now);
    }
    if (texts.size > 0 && this.timer !== undefined) await writeCheckpoint(folder, { stepId, texts });
    return { stepId, texts };
  }
}

async function writeCheckpoint(folder: string, { stepId, texts }: Checkpoint): Promise<void> {
  const file = path.join(folder, checkpointFile);
  await writeFile(`${file}.tmp`, JSON.stringify({ stepId, texts: [...texts] }));
  await system.replaceFile(`${file}.tmp`, file);
}

async function readCheckpoint(folder: string): Promise<Checkpoint | undefined> {
  try {
    const json = await readFile(path.join(folder, checkpointFile), 'utf8');
    const { stepId, texts } = JSON.parse(json) as { readonly stepId: string; readonly texts: [string, string][] };
    return { stepId, texts: new Map(texts.filter(([, text]) => typeof text === 'string')) };
  } catch {
    return undefined; // there is none yet, or it is damaged too
  }
}
