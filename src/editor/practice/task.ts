import type { Language, Task } from './catalog.ts';
import { type Recipe, suffixOf } from './code.ts';
import type { Draft } from './exercise.ts';
import { chooseValues, fillTemplate } from './values.ts';

/** The scene, checks and texts of a task, with the values of a seed. */
export function draftTask(template: Task, recipe: Recipe, language: Language): Draft {
  const suffix = suffixOf(recipe);
  const namespace = `task-${suffix}`;
  const task = fillTemplate(template, { ...chooseValues(template.values ?? {}, recipe.seed), suffix, namespace });
  const { minutes, checks, solution, otherSolution, shortCut } = task;
  const { start = [], broken = [], resources = [], nodeLabels = [], keeps = [] } = task;
  return {
    ...{ namespace, minutes, start, broken, resources, nodeLabels, checks, keeps, solution, otherSolution, shortCut },
    kind: 'task',
    title: task.title[language],
    body: task.text[language].trim(),
    hints: task.hints.map((hint) => hint[language]),
    result: task.result[language],
    skills: [task.id],
    explainedBy: [task.lesson],
  };
}
