import * as vscode from 'vscode';
import { usualVariantOf } from '../../lessons/index.ts';
import { examSizes, type Level } from '../../practice/index.ts';
import type { Commands } from '../command-ids.ts';
import type { Parts } from '../parts.ts';
import { askText } from '../ui/ask.ts';
import { t } from '../ui/l10n.ts';
import { domainsOf, sayDomain } from '../course/practice/practice-view.ts';

/** The commands for puzzles, tasks, the mock exam and a class's progress. An argument saves the question. */
export function practiceCommands({ practice, practiceStore, library, course }: Parts) {
  const pick = async <T>(placeHolder: string, choices: readonly (readonly [T, string])[], given: unknown) => {
    const items = choices.map(([value, label]) => ({ value, label }));
    return (items.find(({ value }) => value === given) ?? (await vscode.window.showQuickPick(items, { placeHolder })))
      ?.value;
  };
  return {
    'drydock.practise': () => course.open('practice'),
    'drydock.newPuzzle': async ([given]) => {
      const levels = [
        [1, t('One fault')],
        [2, t('Two faults')],
        [3, t('One fault hides another')],
        ['nodes', t('A broken node or component')],
      ] as const;
      const level = await pick<Level | 'nodes'>(t('New puzzle'), levels, given);
      if (level === 'nodes') await practice.openNew({ kind: 'task', domain: 'cka-nodes' });
      else if (level !== undefined) await practice.openNew({ kind: 'puzzle', level });
    },
    'drydock.newTask': async ([given]) => {
      const domains = domainsOf(await library.exercises.catalog()).map((id) => [id, sayDomain(id)] as const);
      const domain = await pick(t('New task'), [['any', t('Any domain')], ...domains], given);
      if (domain !== undefined) await practice.openNew({ kind: 'task', domain: domain === 'any' ? undefined : domain });
    },
    'drydock.nextExercise': async ([lesson]) => {
      if (typeof lesson !== 'string') return practice.openNext();
      const lessonId = usualVariantOf((await library.course()).variants, await library.resolve(lesson));
      return practice.openNew({ kind: 'lesson', lessonId });
    },
    'drydock.openExercise': async ([given]) => {
      const code =
        typeof given === 'string'
          ? given
          : await askText({ title: t('Code of a puzzle, a task or an exam'), validateInput: practice.checkCode });
      if (code !== undefined) await practice.openCode(code);
    },
    // While an exam runs, the argument names one of its tasks.
    'drydock.mockExam': async ([given]) => {
      if (practiceStore.get().exam !== undefined)
        return practice.exam.open(typeof given === 'string' ? given : undefined);
      const sizes = (['full', 'short', 'cka', 'ckaShort'] as const).map((size) => {
        const { curriculum, taskCount, minutes } = examSizes[size];
        return [size, `${curriculum}: ${t('{0} tasks in {1} minutes', taskCount, minutes)}`] as const;
      });
      const size = await pick(t('Not affiliated with the CNCF or the Linux Foundation.'), sizes, given);
      if (size !== undefined) await practice.exam.start(size, { skipsRules: size === given });
    },
    'drydock.endExam': () => practice.exam.end(),
    'drydock.openClass': ([folder]) => course.openClass(folder instanceof vscode.Uri ? folder : undefined),
  } satisfies Partial<Commands>;
}
