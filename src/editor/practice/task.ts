import type { NodeLine } from '../lessons/index.ts';
import type { Action, CheckData, Common, Language, Task, Text } from './catalog.ts';
import { type Recipe, suffixOf } from './code.ts';
import type { Draft } from './exercise.ts';
import { fromSketch } from './sketch.ts';
import { chooseValues, fillTemplate } from './values.ts';

const toSceneObject = (source: object) => fromSketch(source, { terminationGracePeriodSeconds: 1 });

const withWholeManifest = (action: Action): Action =>
  typeof action !== 'string' && 'apply' in action ? { apply: fromSketch(action.apply) } : action;

/** A puzzle on a node has the format and the code of a task. */
export const kindOfTask = ({ reason }: Task): Draft['kind'] => (reason === undefined ? 'task' : 'puzzle');

/** What a task asks, in Markdown. Much cheaper than its whole exercise. */
export const taskTextOf = (task: Task, recipe: Recipe, language: Language): string =>
  draftTask(task, recipe, language).body;

/** What a learner reads after solving a task, in Markdown. Of a repair, that is its cause. */
export const taskResultOf = (task: Task, recipe: Recipe, language: Language): string =>
  draftTask(task, recipe, language).result;

/** The scene, checks and texts of a task, with the values of a seed. */
export function draftTask(template: Task, recipe: Recipe, language: Language): Draft {
  const suffix = suffixOf(recipe);
  const namespace = `task-${suffix}`;
  const task = fillTemplate(template, { ...chooseValues(template.values ?? {}, recipe.seed), suffix, namespace });
  const { minutes, checks, start = [], broken = [], files = {}, resources = [], nodeLabels = [], keeps = [] } = task;
  return {
    ...{ namespace, minutes, resources, nodeLabels, checks, invariants: keeps },
    start: start.map(toSceneObject),
    broken: broken.map(toSceneObject),
    setUp: task.setUp ?? (task.ownLab ? [] : undefined),
    learnerFiles: files,
    solution: task.solution.map(withWholeManifest),
    otherSolution: task.otherSolution?.map(withWholeManifest),
    shortCut: task.shortCut?.map(withWholeManifest),
    kind: kindOfTask(task),
    title: task.title[language],
    body: task.text[language].trim(),
    hints: task.hints.map((hint) => hint[language]),
    result: task.result[language],
    skills: [task.id],
    explainedBy: [{ lesson: task.lesson, step: task.step }],
  };
}

/** `drydock repair-nodes` creates this folder on each node that it restores. */
const repairBackups = '/var/backups/drydock';

const nodesOf = (lines: readonly NodeLine[]): readonly string[] => [...new Set(lines.map(({ ssh }) => ssh))];

/** An interrupted set-up is undone by a repair. These lines first remove its trace, which the guard would count. */
export const withoutEarlierRepair = (setUp: readonly NodeLine[]): readonly NodeLine[] => [
  ...nodesOf(setUp).map((ssh) => ({ ssh, run: `rm -rf ${repairBackups}` })),
  ...setUp,
];

/** Refuses `drydock repair-nodes` as a solution. The checks count in order, so that the nodes are asked after the last. */
export function withRepairGuard(draft: Draft, texts: Common['texts'], language: Language): Draft {
  if (draft.setUp === undefined || draft.setUp.length === 0) return draft;
  const checks = draft.checks.map((check, at): CheckData => ({ ...check, after: draft.checks[at - 1]?.id }));
  const guards = nodesOf(draft.setUp).map(
    (ssh): CheckData => ({
      id: `unaided.${ssh}`,
      after: checks.at(-1)?.id,
      ssh,
      exec: `test -e ${repairBackups} || echo unaided`,
      contains: 'unaided',
      text: fillTemplate(texts['repaired'] as Text, { node: ssh }),
    }),
  );
  const body = `${draft.body}\n\n${texts['nodeGoal']?.[language]}`;
  return { ...draft, body, checks, invariants: [...draft.invariants, ...guards] };
}
