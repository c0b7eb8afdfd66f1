import * as vscode from 'vscode';
import { runtime } from '../../runtime/runtime.ts';
import { askText } from '../../ui/ask.ts';
import { t } from '../../ui/l10n.ts';
import { showInformation } from '../../ui/notifications.ts';
import type { LessonLibrary } from '../library/lesson-library.ts';
import type { Practice } from '../practice/practice.ts';

/** The map takes the focus back when the first list closes, which would close the second. */
const staysOpen = { ignoreFocusOut: true };

/** Copies the site's link to an exercise or an exam. */
export const copyCodeLink = (code: string): Promise<void> => copyLink({ code: code.replaceAll(/\s/g, '') });

/** Asks for a lesson and its step, or for a code, and copies the site's link to that. */
export async function pickAndCopyLink(library: LessonLibrary, practice: Practice, latestCode = ''): Promise<void> {
  const [lessons, { own }] = await Promise.all([library.lessons(), library.teachersLessons()]);
  const teachersFirst = lessons.toSorted((a, b) => Number(library.isBuiltIn(a)) - Number(library.isBuiltIn(b)));
  const picked = await vscode.window.showQuickPick(
    [
      { label: t('An exercise or an exam…'), lesson: undefined },
      ...teachersFirst.map((lesson) => ({ label: lesson.title, description: lesson.id, lesson })),
    ],
    { title: t('Copy a link to'), matchOnDescription: true },
  );
  if (picked === undefined) return;
  const { lesson } = picked;
  if (lesson === undefined) {
    const title = t('Code of a puzzle, a task or an exam');
    const code = await askText({ title, value: latestCode, validateInput: practice.checkCode, ...staysOpen });
    return code === undefined ? undefined : copyCodeLink(code);
  }

  // Only a replay can take a newcomer to a later step.
  const steps = lesson.steps.map(({ id, title }, index) => ({ label: `${index + 1}. ${title}`, query: { step: id } }));
  const whole = { label: t('The whole lesson'), query: {} };
  const place = library.canReplay(lesson)
    ? await vscode.window.showQuickPick([whole, ...steps], { title: lesson.title, ...staysOpen })
    : whole;
  const note = own.some(({ id }) => id === lesson.id) ? t('It works for others once the site has this lesson.') : '';
  if (place !== undefined) await copyLink({ lesson: lesson.id, ...place.query }, note);
}

async function copyLink(query: Readonly<Record<string, string>>, note = ''): Promise<void> {
  const link = `${runtime().site?.url}?${new URLSearchParams(query)}`;
  await vscode.env.clipboard.writeText(link);
  void showInformation(`${t('Copied: {0}', link)} ${note}`.trim(), t('Close'));
}
