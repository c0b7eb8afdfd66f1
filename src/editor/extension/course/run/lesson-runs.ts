import { isLookingBack, type Lesson } from '../../../lessons/index.ts';
import { isLessonLab, labIdOf, ownLabIdOf } from '../../cluster/lab/lab-ids.ts';
import { LessonRun } from './lesson-run.ts';
import type { LiveSession, RunTools } from './run-tools.ts';

/** The runs of a window. At most one is open, and each waits for what an earlier one still does in its lab. */
export class LessonRuns<Live extends LiveSession> {
  private readonly tools: RunTools<Live>;
  private current: LessonRun<Live> | undefined;
  /** The work of closed runs. The key is a lesson's own lab, or else its id. */
  private readonly unfinished = new Map<string, Promise<void>>();

  constructor(tools: RunTools<Live>) {
    this.tools = tools;
  }

  /** Closes the open run, and begins another. Its lab starts at once, or after `pageLoaded`. */
  open(lesson: Lesson, pageLoaded?: Promise<void>): LessonRun<Live> {
    const { tools, current: before } = this;
    // Until the next lab runs, the old shell would show a prompt that takes no keys.
    const labId = labIdOf(lesson, tools.library.progressOf);
    if (before !== undefined && isLessonLab(labId) && labId !== before.labId)
      tools.terminals.endPrograms(before.lesson.id);
    this.closeCurrent();
    this.current = new LessonRun(tools, lesson, { pageLoaded, earlierWork: this.unfinished.get(keyOf(lesson)) });
    return this.current;
  }

  /** Closes the open run, and goes back to the user's lab. That of an unfinished lesson runs on for a while. */
  close(): void {
    const { labs, library } = this.tools;
    const lesson = this.current?.lesson;
    if (lesson === undefined) return;
    this.closeCurrent();
    if (isLessonLab(labs.exerciseId) && !isLookingBack(lesson, library.progressOf(lesson.id))) labs.linger();
    else labs.use(undefined);
  }

  private closeCurrent(): void {
    const run = this.current;
    this.current = undefined;
    const work = run?.close();
    if (run === undefined || work === undefined) return;
    const key = keyOf(run.lesson);
    this.unfinished.set(key, work);
    void work.then(() => this.unfinished.get(key) === work && this.unfinished.delete(key));
  }
}

const keyOf = (lesson: Lesson): string => ownLabIdOf(lesson) ?? lesson.id;
