import path from 'node:path';
import type * as vscode from 'vscode';
import type { ClassView } from '../../../protocol/index.ts';
import type { LessonLibrary } from '../library/lesson-library.ts';
import type { Practice } from '../practice/practice.ts';
import { formatClassCsv } from './class-csv.ts';
import { readClassExports } from './class-exports.ts';
import { readClassLessons } from './class-lessons.ts';
import type { ClassSource } from './class-source.ts';
import { toClassView } from './class-view.ts';
import { saveAs } from '../../ui/save-as.ts';

/** The class that the course map shows. Nothing of it is stored. */
export interface ShownClass {
  /** Undefined for uploaded files. */
  readonly folder: vscode.Uri | undefined;
  view(): ClassView;
  /** Shows who has solved an exercise or an exam. An empty text removes the code, and the view explains a wrong one. */
  enterCode(text: string): Promise<void>;
  saveCsv(): Promise<void>;
}

interface Tools {
  readonly library: LessonLibrary;
  readonly practice: Pick<Practice, 'checkCode'>;
}

/** Reads the exports of a class. `code` is the one that the teacher had entered before. */
export async function loadClass(source: ClassSource, { library, practice }: Tools, code?: string): Promise<ShownClass> {
  const [{ course, lessons }, catalog] = await Promise.all([readClassLessons(library), library.exercises.catalog()]);
  const { pupils, skipped } = await readClassExports(source, lessons, course);
  const folder = 'folder' in source ? source.folder : undefined;
  const viewWith = (codeText: string | undefined): ClassView => ({
    folder: folder && path.posix.basename(folder.path).normalize(),
    ...toClassView(pupils, { course, lessons, catalog }, codeText),
    skipped,
  });

  let view = viewWith(code);
  return {
    folder,
    view: () => view,
    async enterCode(typed) {
      const text = (URL.canParse(typed) && new URL(typed).searchParams.get('code')) || typed; // the site's link has it
      const codeProblem = text.trim() === '' ? undefined : await practice.checkCode(text);
      view = { ...viewWith(codeProblem === undefined ? text : undefined), codeProblem };
    },
    async saveCsv() {
      await saveAs(`${view.folder ?? 'drydock-class'}.csv`, formatClassCsv(view));
    },
  };
}
