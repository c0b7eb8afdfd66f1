import { ownValue } from '../../src/base/index.ts';
import type { GraphHostMessage, GraphPanelMessage, GraphReason } from '../../src/editor/protocol/index.ts';
import { translate } from '../shared/translate.ts';

/** A link of a box that opens a lesson. */
interface LessonLink {
  readonly text: string;
  readonly isLesson: true;
  run(): void;
}

type Post = (message: GraphPanelMessage) => void;

let lessonsByKind: Readonly<Record<string, string>> = {};
let openLesson: string | undefined;

/** Keeps track of the lesson of each kind, and of the one that is open. Call it with every message. */
export function trackLessons(message: GraphHostMessage, openLessonId: string | undefined): void {
  if (message.type === 'kindLessons') lessonsByKind = message.lessons;
  openLesson = openLessonId;
}

/** The id of the lesson that teaches a kind. It does not depend on an object's state, so it gives no puzzle away. */
export const lessonOfKind = (kind: string): string | undefined => ownValue(lessonsByKind, kind);

/** The link to a lesson's step, or to its passage about a topic. Empty if there is no lesson, or if it is already open. */
export function lessonLinks(lesson: GraphReason['lesson'], post: Post, topic?: string): readonly LessonLink[] {
  const { id, title = '', step } = lesson ?? {};
  if (id === undefined || id === openLesson) return [];
  return [
    {
      text: translate('Lesson · {0}', title),
      isLesson: true,
      run: () => post({ type: 'learn', lesson: id, step, topic }),
    },
  ];
}

/** The same for the lesson that teaches a kind. */
export function kindLinks(kind: string | undefined, post: Post): readonly LessonLink[] {
  const id = kind && lessonOfKind(kind);
  return kind && id ? lessonLinks({ id, title: kind }, post, kind) : [];
}
