import { h, render } from 'preact';
import type { LessonHostMessage, LessonPanelMessage, LessonView } from '../../src/editor/protocol/index.ts';
import { openChannel } from '../shared/channel.ts';
import { addStyles } from '../shared/dom.ts';
import { toPlainText } from '../shared/markdown.tsx';
import { pageStyles } from '../shared/page-styles.ts';
import { pictureStyles } from '../shared/picture-styles.ts';
import { textStyles } from '../shared/text-styles.ts';
import { setLanguage, translate } from '../shared/translate.ts';
import { LessonPage, type PageState } from './lesson-page.tsx';
import { lessonStyles } from './styles.ts';

addStyles(pageStyles + pictureStyles + textStyles + lessonStyles);
const send = openChannel<LessonHostMessage, LessonPanelMessage>((message) => show(reduce(state, message)));
let state: PageState = { cluster: 'starting', announcement: '' };

function reduce(before: PageState, message: LessonHostMessage): PageState {
  switch (message.type) {
    case 'init':
      setLanguage(message);
      return { ...before, cluster: message.cluster, trust: message.trust };
    case 'cluster':
      return { ...before, cluster: message.state, clusterMessage: message.message, trust: message.trust };
    case 'failed':
      return { ...before, problem: message.message };
    case 'lesson': {
      const { lesson } = message;
      const next = { ...before, lesson, problem: undefined };
      if (before.lesson?.id !== lesson.id || before.lesson.step.id !== lesson.step.id) return next;
      return { ...next, announcement: describeProgress(before.lesson, lesson) || before.announcement };
    }
  }
}

/** Which checks have just passed, and that a question has appeared, for a screen reader. */
function describeProgress(before: LessonView, { step }: LessonView): string {
  const news = step.checks
    .filter((check, index) => check.isPassed && before.step.checks[index]?.isPassed === false)
    .map((check) => toPlainText(check.text));
  if (before.step.areQuestionsWaiting && !step.areQuestionsWaiting && !step.questions.some(({ choice }) => choice))
    news.push(translate('Answer the question below to go on.'));
  if (step.isDone && !before.step.isDone && step.type !== 'read') news.push(translate('Step done: {0}', step.title));
  if (before.step.result && step.result && step.result !== before.step.result) news.push(toPlainText(step.result));
  return news.join('. ');
}

function show(next: PageState): void {
  state = next;
  render(h(LessonPage, { state, send }), document.body);
}

document.body.replaceChildren();
show(state);
send({ type: 'ready' });
