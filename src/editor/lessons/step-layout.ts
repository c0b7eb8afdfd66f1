/** How a step shares the window. Defaults follow from lesson.yaml alone, so they are the same in every language. */
import { isBrokenCluster, type Lesson, type LessonStep, type StepPane, type StepView } from './lesson.ts';

export interface StepLayout {
  /** Where the step's work happens. */
  readonly pane: StepPane;
  /** The rows that the terminal needs, including the next prompt. A reading keeps those of the step before it. */
  readonly rows: number;
  /** True if the graph's tab needs more height than most, and the step asks for no more rows than usual. */
  readonly needsTallGraph: boolean;
}

const usualRows = { editor: 10, graph: 12, terminal: 22 } as const;
const firstLayout: StepLayout = { pane: 'graph', rows: usualRows.graph, needsTallGraph: false };
/** Their diagrams have a fixed height. */
const tallViews: readonly StepView[] = ['inside', 'request', 'etcd'];
/** Commands that print a page or more, such as `kubectl describe pod web`. */
const longOutput =
  /\b(?:describe|explain|inspect|api-resources|helm template)\b|(?:-o|--output)[ =]?(?:yaml|json)\b|--help\b/;

/**
 * A step's `layout` and `rows`, with their defaults. A step that needs no pane, such as a question, keeps the layout of
 * the last step that was no reading. So the output that it may ask about stays in view.
 */
export function layoutOf(lesson: Lesson, stepId: string): StepLayout {
  let working = firstLayout;
  for (const step of lesson.steps) {
    const pane = step.layout ?? defaultPaneOf(lesson, step);
    const rows = step.rows ?? (pane === undefined || pane === 'reading' ? working.rows : usualRows[pane]);
    const needsTallGraph = tallViews.includes(viewAt(lesson, step)) && rows <= usualRows.graph;
    const layout = { pane: pane ?? working.pane, rows, needsTallGraph };
    if (step.id === stepId) return layout;
    if (pane !== 'reading') working = layout;
  }
  return firstLayout;
}

/** True if the step's commands have something to show in the graph, so that it may cover a file when one is run. */
export function isAboutGraph(lesson: Lesson, step: LessonStep): boolean {
  if (step.layout !== undefined) return step.layout === 'graph';
  if (step.solution.length > 0) return false;
  return step.files.length === 0 || step.about !== undefined || viewAt(lesson, step) !== 'apps';
}

function defaultPaneOf(lesson: Lesson, step: LessonStep): StepPane | undefined {
  const printsPages = step.commands.some(({ run }) => longOutput.test(run) && !/[|>]/.test(run));
  // A step that needs both the editor and the terminal gets the usual heights.
  if (step.solution.length > 0) return printsPages ? 'graph' : 'editor';
  if (printsPages || isBrokenCluster(lesson)) return canShrinkGraph(lesson, step) ? 'terminal' : 'graph';

  // A recap's view is the tab that the lesson leaves open.
  const isStaged = (step.view !== undefined && step.type !== 'recap') || step.about !== undefined;
  if (isStaged || step.commands.length + step.checks.length > 0) return 'graph';
  if (step.type !== 'read' && step.type !== 'recap') return undefined;
  return step.files.length > 0 ? 'editor' : 'reading';
}

/** The other tabs, and the buttons of an Application, do not fit a low panel. */
const canShrinkGraph = (lesson: Lesson, step: LessonStep): boolean =>
  ['apps', 'objects'].includes(viewAt(lesson, step)) && !lesson.repository && !lesson.milestone;

/** The graph's tab at a step: its own `view`, or the last one before it. */
export function viewAt({ steps }: Lesson, step: LessonStep): StepView {
  const soFar = steps.slice(0, steps.findIndex(({ id }) => id === step.id) + 1);
  return soFar.findLast(({ view }) => view !== undefined)?.view ?? 'apps';
}
