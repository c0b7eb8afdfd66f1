import assert from 'node:assert/strict';
import type { Frame, Page } from 'playwright-core';
import { readCourse } from '../../../scripts/lesson/course.ts';
import { type Lesson, withRecall } from '../../../src/editor/lessons/index.ts';
import { goOnTo, openLesson } from '../window/take-lesson.ts';
import { partsOf } from '../window/walk.ts';
import { koreanTitleOf } from './korean-titles.ts';
import { ScreenLearner } from './screen-learner.ts';
import { focusFirstGroup } from './site-tab.ts';

const course = readCourse('ko');

/** Takes lessons on the site, in Korean. Knows which lessons are done, and which one is open. */
export class CourseVisit {
  readonly done = new Set<string>();
  private readonly page: Page;
  private readonly lessons: readonly Lesson[];
  private shown: { readonly id: string; readonly panel: Frame } | undefined;

  constructor(page: Page, lessons: readonly Lesson[]) {
    this.page = page;
    this.lessons = lessons;
  }

  /** Leaves a picture. After a failure, the next lesson is opened from the course map. */
  async attempt(name: string, work: () => Promise<void>): Promise<void> {
    const { picture } = partsOf(this.page);
    try {
      await work();
      await picture(`site-course-${name}`);
    } catch (error) {
      this.shown = undefined;
      await picture(`site-course-failed-${name}`);
      await this.page.keyboard.press('Escape'); // a dialog would stop the next lesson
      throw error;
    }
  }

  async take(id: string): Promise<void> {
    await this.inLesson(id, (learner) => learner.takeSteps());
    this.done.add(id);
  }

  async inLesson(id: string, work: (learner: ScreenLearner, panel: Frame) => Promise<void>): Promise<void> {
    const lessons = withRecall(this.lessons, (other) => this.done.has(other.id), course);
    const lesson = lessons.find((other) => other.id === id) ?? assert.fail('there is no such lesson');
    const panel = await this.open(lesson);
    this.shown = { id, panel };
    const learner = new ScreenLearner(panel, lesson);
    await work(learner, panel).finally(() => learner.dispose());
  }

  /** On the core path, the finished lesson must have a button for the next one. */
  private async open(lesson: Lesson): Promise<Frame> {
    const { shown } = this;
    if (shown?.id === lesson.id) return shown.panel;
    const isNext = shown && this.done.has(shown.id) && course.core[course.core.indexOf(shown.id) + 1] === lesson.id;
    if (isNext) return (await goOnTo(shown.panel, lesson, 'ko')) ?? goOnToChapter(shown.panel, lesson);
    await focusFirstGroup(this.page);
    return openLesson(this.page, lesson.title, koreanTitleOf('command.openCourse'));
  }
}

/** At the end of a chapter, the main button names the next chapter, and not its lesson. */
async function goOnToChapter(panel: Frame, next: Lesson): Promise<Frame> {
  await panel.locator('[data-focus=next]').click();
  await panel.locator('.facts', { hasText: next.title }).waitFor();
  return panel;
}
