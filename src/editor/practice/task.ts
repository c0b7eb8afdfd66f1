import type { Action, Language, Task } from './catalog.ts';
import { type Recipe, suffixOf } from './code.ts';
import type { Draft } from './exercise.ts';
import { fromSketch } from './sketch.ts';
import { chooseValues, fillTemplate } from './values.ts';

const toSceneObject = (source: object) => fromSketch(source, { terminationGracePeriodSeconds: 1 });

const withWholeManifest = (action: Action): Action =>
  typeof action !== 'string' && 'apply' in action ? { apply: fromSketch(action.apply) } : action;

/** What a task asks, in Markdown. Much cheaper than its whole exercise. */
export const taskTextOf = (task: Task, recipe: Recipe, language: Language): string =>
  draftTask(task, recipe, language).body;

/** The scene, checks and texts of a task, with the values of a seed. */
export function draftTask(template: Task, recipe: Recipe, language: Language): Draft {
  const suffix = suffixOf(recipe);
  const namespace = `task-${suffix}`;
  const task = fillTemplate(template, { ...chooseValues(template.values ?? {}, recipe.seed), suffix, namespace });
  const { minutes, checks, start = [], broken = [], files = {}, resources = [], nodeLabels = [], keeps = [] } = task;
  return {
    ...{ namespace, minutes, resources, nodeLabels, checks, keeps },
    start: start.map(toSceneObject),
    broken: broken.map(toSceneObject),
    learnerFiles: files,
    solution: task.solution.map(withWholeManifest),
    otherSolution: task.otherSolution?.map(withWholeManifest),
    shortCut: task.shortCut.map(withWholeManifest),
    kind: 'task',
    title: task.title[language],
    body: task.text[language].trim(),
    hints: task.hints.map((hint) => hint[language]),
    result: task.result[language],
    skills: [task.id],
    explainedBy: [task.lesson],
  };
}
