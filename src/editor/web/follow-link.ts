import { existsSync } from 'node:fs';
import path from 'node:path';
import * as vscode from 'vscode';
import { type Disposable, messageOf } from '../../base/index.ts';
import { workspaceLessonFolders } from '../extension/course/library/workspace-lessons.ts';
import { welcomedKey } from '../extension/course/welcome/welcomed-key.ts';
import type { HostingSite } from '../extension/runtime/runtime.ts';
import { onSettingChange, readSettings } from '../extension/settings.ts';
import { t } from '../extension/ui/l10n.ts';
import { showError, showWarning } from '../extension/ui/notifications.ts';
import { lessonNameOf, lessonReferenceOf, teacherLessonId } from '../lessons/index.ts';
import { callPage } from './call-page.ts';
import { extensionPath } from './files/own-files.ts';
import type { Link } from './page/page-commands.ts';
import { showWithButton } from './storage.ts';

/**
 * Opens the link's lesson, step or exercise, in the link's language. The extension's commands ask before they replace
 * work or start a clock. Call it in the turn in which the extension is activated.
 */
export function followLink(link: Link, globalState: vscode.Memento, site: HostingSite): void {
  const { lesson, step, code, language, malformed } = link;
  // The welcome page would cover the lesson. Whether a teacher's lesson exists is known only later.
  const mayOpen = lesson === undefined ? code !== undefined : isTeachers(lesson) || isInCourse(lesson);
  if (mayOpen) void globalState.update(welcomedKey, true);

  const { executeCommand } = vscode.commands;
  const warn = (text: string) => void showWithButton(showWarning, text, t('Course Map'), 'drydock.openCourse');
  const open = async () => {
    if (language !== undefined) void callPage('rememberLanguage', language);
    if (language !== undefined && language !== readSettings().language)
      await vscode.workspace.getConfiguration('drydock').update('language', language, true);
    const reference = lesson === undefined ? undefined : await findLesson(lesson, site);
    if (reference !== undefined) await executeCommand('drydock.openLesson', reference);
    else if (lesson !== undefined && isTeachers(lesson) && !(await site.publishedLessons()).isCurrent)
      warn(t('Your teacher’s lessons could not be loaded. Check your connection, and open the link again.'));
    else if (lesson !== undefined || malformed === 'lesson')
      warn(t('The link names no lesson of this course. You can choose one on the course map.'));
    return reference;
  };
  // The page must show the editor first, because this may ask a question.
  const goOn = async (reference: string | undefined) => {
    if (code !== undefined || malformed === 'code') await executeCommand('drydock.openExercise', code ?? '');
    // After a wrong code, a refused exam or a broken lesson, the window would be empty.
    const isEmpty = vscode.window.tabGroups.all.every(({ tabs }) => tabs.length === 0);
    if (mayOpen && isEmpty) return void (await executeCommand('drydock.openCourse'));
    if (reference === undefined) return;
    const outcome = step && (await executeCommand('drydock.openLesson', reference, step));
    if (outcome === 'unknown-step' || malformed === 'step')
      warn(t('This lesson has no such step as the link names, so it opens at your current step.'));
  };
  open()
    .finally(() => callPage('endOpening'))
    .then(goOn)
    .catch((error: unknown) => showError(messageOf(error)));
}

const isTeachers = (id: string): boolean => id === teacherLessonId(lessonNameOf(id));

const hasLesson = (folder: string, id: string): boolean =>
  existsSync(path.join(folder, lessonNameOf(id), 'lesson.yaml'));

const isInCourse = (id: string): boolean => hasLesson(path.join(extensionPath, 'dist', 'lessons'), id);

/** The commands' argument for a link's lesson, if that exists. A bare name is the course's, whatever a teacher adds. */
async function findLesson(id: string, site: HostingSite): Promise<string | undefined> {
  if (!isTeachers(id)) return isInCourse(id) ? lessonReferenceOf(id) : undefined;
  const folders = [...workspaceLessonFolders(), (await site.publishedLessons()).folder];
  return folders.some((folder) => hasLesson(folder, id)) ? id : undefined;
}

/** Tells the page when the user chooses a language. The titles of commands and views follow at the next visit. */
export function followLanguage(): Disposable {
  return onSettingChange('language', () => {
    const { language } = readSettings();
    void callPage('rememberLanguage', language === 'ko' ? 'ko' : 'en');
  });
}
