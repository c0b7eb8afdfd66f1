import * as vscode from 'vscode';
import { type Disposable, DisposableStore, Emitter } from '../../../../base/index.ts';
import type { LessonMode } from '../../views/run/run-tools.ts';
import type { PracticeStore } from '../library/practice-store.ts';
import type { LessonPanel } from './lesson-panel.ts';

/** Follows the lesson panel and the exam, also for the `when` clauses of package.json. */
export function createLessonMode(
  lessonPanel: Pick<LessonPanel, 'lessonId' | 'onDidOpenOrClose'>,
  practiceStore: Pick<PracticeStore, 'isInExam' | 'onDidChange'>,
): LessonMode & Disposable {
  const disposables = new DisposableStore();
  const changed = disposables.add(new Emitter<void>());
  let isOn = false;
  const follow = (): void => {
    const wasOn = isOn;
    isOn = lessonPanel.lessonId !== undefined || practiceStore.isInExam();
    if (isOn === wasOn) return;
    void vscode.commands.executeCommand('setContext', 'drydock.inLesson', isOn);
    changed.fire();
  };
  disposables.add(lessonPanel.onDidOpenOrClose(follow));
  disposables.add(practiceStore.onDidChange(follow));
  follow();
  return {
    get isOn() {
      return isOn;
    },
    onDidChange: changed.event,
    dispose: () => disposables.dispose(),
  };
}
