import { readFile } from 'node:fs/promises';
import path from 'node:path';
import { DisposableStore, Emitter, type Listen, messageOf } from '../../../../base/index.ts';
import { decodeTextFile } from '../../../../formats/index.ts';
import { type Lesson, type LessonProgress, type LessonSession, startLessonSession } from '../../../lessons/index.ts';
import type { LabSession } from '../../cluster/connection/session.ts';
import { isLessonLab } from '../../cluster/lab/lab-ids.ts';
import type { LessonLibrary } from '../library/lesson-library.ts';
import type { LiveSession } from '../run/run-tools.ts';
import { createLessonReach } from '../scene/lesson-reach.ts';
import { readLessonStartMs } from '../workplace/lesson-graph.ts';
import { withOwnPages } from '../workplace/lesson-ports.ts';
import type { LessonTools } from '../workplace/lesson-tools.ts';
import { markSetUp } from '../workplace/set-up-marker.ts';
import { HeldTerminal } from './held-terminal.ts';
import { LabWarnings } from './lab-warnings.ts';
import { UnappliedFiles } from './unapplied-files.ts';
import { FileGuard } from '../scene/file-guard.ts';
import { findUnsavedDocument } from './restore-file.ts';

/** A lesson's scene and session in the lab that the window shows, and what watches with them. */
export class LiveLesson implements LiveSession {
  readonly scene: ReturnType<LessonLibrary['sceneOf']>;
  readonly session: LessonSession;
  readonly warnings: LabWarnings;
  readonly heldTerminal: HeldTerminal;
  readonly unappliedFiles: UnappliedFiles;
  readonly files: FileGuard;
  private readonly disposables = new DisposableStore();
  private readonly changed = this.disposables.add(new Emitter<void>());
  readonly onChange: Listen<void> = this.changed.event;

  constructor(tools: LessonTools, lab: LabSession, lesson: Lesson, progress: LessonProgress) {
    const { library, cluster, log } = tools;
    const { disposables } = this;
    const labId = cluster.exerciseId;
    const folder = library.folderPathOf(lesson);
    const reach = createLessonReach(lab, folder);
    this.scene = library.sceneOf(lesson, lab, labId !== undefined);
    this.warnings = disposables.add(new LabWarnings(tools, () => this.changed.fire()));
    this.heldTerminal = disposables.add(
      new HeldTerminal({
        lessonId: lesson.id,
        terminal: tools.terminal,
        clock: lab.clock,
        onChange: () => this.changed.fire(),
      }),
    );
    this.session = disposables.add(
      startLessonSession({
        lesson,
        progress,
        client: lab.client,
        scene: this.scene,
        reach: isLessonLab(labId) ? withOwnPages(tools, lesson, reach) : reach,
        clock: lab.clock,
      }),
    );
    this.unappliedFiles = disposables.add(this.watchFiles(library, lab, lesson));
    this.files = disposables.add(
      new FileGuard({
        clock: lab.clock,
        source: library.sourceOf(lesson),
        folder,
        state: () => this.session.state,
        isUnsaved: (file) => findUnsavedDocument(folder, file) !== undefined,
        onChange: () => this.changed.fire(),
      }),
    );

    const announceScene = async (): Promise<void> => {
      const [startMs] = await Promise.all([readLessonStartMs(tools, lesson), markSetUp(tools, labId)]);
      if (!disposables.isDisposed) tools.graph.setLessonStart(startMs);
    };
    let wasSet = false;
    this.session.onChange(({ scene }) => {
      if (scene === 'set' && !wasSet) announceScene().catch((error: unknown) => log.warn(messageOf(error)));
      wasSet = scene === 'set';
      this.changed.fire();
    });
  }

  /** Resolves when the lesson's second cluster has stopped too. */
  end(): Promise<void> {
    this.disposables.dispose();
    return this.scene.dispose();
  }

  private watchFiles(library: LessonLibrary, session: LabSession, lesson: Lesson): UnappliedFiles {
    let source: ReturnType<typeof library.openSource> | undefined;
    return new UnappliedFiles({
      session,
      state: () => this.session.state,
      readSaved: async (file) => decodeTextFile(await readFile(path.join(library.folderPathOf(lesson), file))),
      readOriginal: async (file) => (await (source ??= library.openSource(lesson))).read(file),
      onChange: () => this.changed.fire(),
    });
  }
}
