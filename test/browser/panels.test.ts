// @module-tag rest
// @module-tag browser-only
import { readCourse } from '../../scripts/lesson/course.ts';
import { checkDockerTab } from './docker-tab.ts';
import { checkGraphBehaviour } from './graph-behaviour.ts';
import { checkGraphBesideLesson } from './graph-beside-lesson.ts';
import { checkCardAndList, checkCardInSight, checkCardOpensBrowser, checkListRoom } from './graph-cards.ts';
import { checkCloseUp } from './graph-close-up.ts';
import { checkCurrentGraph } from './graph-current.ts';
import { checkGraphRoom } from './graph-room.ts';
import { checkSeveralApps } from './graph-several-apps.ts';
import { checkSubjects } from './graph-subject.ts';
import { checkInsideBehaviour } from './inside-behaviour.ts';
import { checkLessonBehaviour } from './lesson-behaviour.ts';
import { checkLessonFit } from './lesson-fit.ts';
import { checkLessonLook } from './lesson-look.ts';
import { checkLessonOrder } from './lesson-order.ts';
import { checkLessonReading } from './lesson-reading.ts';
import { checkEntryPoints, checkObjectsBehaviour } from './objects-behaviour.ts';
import { checkLabels } from './objects-labels.ts';
import { checkOverview } from './objects-overview.ts';
import { checkTrialBehaviour, checkTrialFits } from './trial-page.ts';
import { it } from '../support/window/fixture.ts';

/** The walk `pictures` measures all lessons. */
const fitSample = readCourse('en').core.filter((_, index) => index % 4 === 0);

/** The panels in pages of their own, without VS Code. SCREENSHOTS=1 saves their pictures in `screens`. */
it('the panels can be used', async ({ browser, steps: { step } }) => {
  await step('the graph can be used with keys, beside a lesson and as a list', () => checkGraphBehaviour(browser));
  await step('a card has its image and events, and the list kubectl’s columns', () => checkCardAndList(browser));
  await step('a card opens with its actions in sight', () => checkCardInSight(browser));
  await step('the card of a web app opens it in the browser', () => checkCardOpensBrowser(browser));
  await step('the list has room beside an editor', () => checkListRoom(browser));
  await step('a small cluster is drawn up close, without what a step asks', () => checkCloseUp(browser));
  await step('a small graph keeps a lesson’s namespaces and each fix in sight', () => checkGraphBesideLesson(browser));
  await step('twelve apps are whole in Apps, and it scrolls by whole rows', () => checkGraphRoom(browser));
  await step('each tab shows a step’s subject, and a pod all its containers', () => checkSubjects(browser));
  await step('calls end on their Service, one app opens up close, and a lab leaves no trace', () =>
    checkSeveralApps(browser),
  );
  await step('the view Objects explains its lines, follows a lesson, and is saved', () =>
    checkObjectsBehaviour(browser),
  );
  await step('twelve apps fit one overview, which unfolds, also for a file', () => checkOverview(browser));
  await step('a Service shows its type, and an Ingress that it has no address', () => checkEntryPoints(browser));
  await step('a lesson on labels marks pairs and the last -l, unless a step hides labels', () => checkLabels(browser));
  await step('the tab Docker draws images and containers, and works by keyboard', () => checkDockerTab(browser));
  await step('the tab Inside plays a change, and keeps a lesson’s secret', () => checkInsideBehaviour(browser));
  await step('a trial’s first finding is in sight with its picture, also of 20 pods', () => checkTrialFits(browser));
  await step('a trial is stopped, read as text and repeated by keyboard', () => checkTrialBehaviour(browser));
  await step('replies and results of a lesson come into sight', () => checkLessonBehaviour(browser));
  await step('a step reads as explanation, task, question and result', () => checkLessonOrder(browser));
  await step('answers, hints and the end of a lesson are clear in each theme', () => checkLessonLook(browser));
  await step('a reading stays one click away, and its picture can be stepped through', () =>
    checkLessonReading(browser),
  );
  await step('each step is one column, and its button leads to the task', () => checkLessonFit(browser, fitSample));
  await checkCurrentGraph(browser, step);
});
