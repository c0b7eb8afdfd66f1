import { isBrokenCluster, type Lesson, type LessonStep } from '../../lessons/index.ts';
import type { Pane } from './layout-sizes.ts';

/** Commands that print a page or more. */
const longOutput =
  /\b(?:describe|explain|inspect|api-resources|helm template)\b|(?:-o|--output)[ =]?(?:yaml|json)\b|--help\b/;
/** A text names the graph or its time line, or numbers an object there. */
const mentionOfGraph = /\bgraph\b|time ?line|그래프|타임라인|[①-⑨]\]\(#/i;

/**
 * The pane in which a step's work happens. A step that needs none of them keeps the pane of the step before it, so that
 * the window does not jump.
 */
export function mainPaneOf(lesson: Lesson, stepId: string): Pane {
  const steps = stepsUpTo(lesson, stepId);
  const view = viewAfter(steps);
  const pane = steps.map((step) => paneNeededBy(step, lesson)).findLast((needed) => needed !== undefined) ?? 'graph';
  // The other tabs, and the buttons of an Application, do not fit a low panel.
  const canShrinkGraph = (view === 'apps' || view === 'objects') && !lesson.repository && !lesson.milestone;
  return pane === 'terminal' && !canShrinkGraph ? 'graph' : pane;
}

/** True if the step has no file to edit, and its commands have something to show in the graph. */
export function isAboutGraph(lesson: Lesson, step: LessonStep): boolean {
  const isStaged = step.about !== undefined || viewAfter(stepsUpTo(lesson, step.id)) !== 'apps';
  return step.solution.length === 0 && (isStaged || mentionOfGraph.test(step.body));
}

const stepsUpTo = ({ steps }: Lesson, stepId: string): readonly LessonStep[] =>
  steps.slice(0, steps.findIndex(({ id }) => id === stepId) + 1);

const viewAfter = (steps: readonly LessonStep[]): LessonStep['view'] =>
  steps.findLast((step) => step.view !== undefined)?.view ?? 'apps';

function paneNeededBy(step: LessonStep, lesson: Lesson): Pane | undefined {
  const printsPages = step.commands.some(({ run }) => longOutput.test(run) && !/[|>]/.test(run));
  // A step that needs both the editor and the terminal gets the usual heights.
  if (step.solution.length > 0) return printsPages ? 'graph' : 'editor';
  if (mentionOfGraph.test(step.body)) return 'graph';
  if (printsPages || isBrokenCluster(lesson)) return 'terminal';
  const isStaged = step.view !== undefined || step.about !== undefined;
  return isStaged || step.commands.length + step.checks.length > 0 ? 'graph' : undefined;
}
