import * as vscode from 'vscode';
import { decodeTextFile } from '../../../../formats/index.ts';
import type { Course, Lesson } from '../../../lessons/index.ts';
import { type Pupil, pupilNameOf, readPupil } from '../../../practice/index.ts';
import type { ClassView } from '../../../protocol/index.ts';
import type { UploadedFile } from '../../runtime/runtime.ts';
import { currentLanguage, t } from '../../ui/l10n.ts';
import { readUserText, sayReadError } from '../../ui/user-text.ts';
import { type ClassSource, classFilesMax } from './class-source.ts';
import type { NamedPupil } from './class-view.ts';
import { progressFileBytesMax } from './learner-files.ts';

/** The pupils of a class, and the files that gave none. Both are sorted by name. */
export interface ClassExports extends Pick<ClassView, 'skipped'> {
  readonly pupils: readonly NamedPupil[];
}

/** A file in a folder or in an upload. */
interface Entry {
  readonly name: string;
  readonly type: vscode.FileType;
  /** Undefined if the file is too large for an export. */
  readText(): Promise<string | undefined>;
}

/** The ending of an export, also after a mail program or a pupil has changed it. Example: `Kim.json.txt`. */
const exportEnding = /\.(json|txt)$|^[^.]*$/i;

/** Reads each file by itself, so that a bad one costs no other. Throws for a folder with too many entries. */
export async function readClassExports(
  source: ClassSource,
  lessons: readonly Lesson[],
  course: Course,
): Promise<ClassExports> {
  const entries = 'folder' in source ? await listFolder(source.folder) : source.uploads.map(toEntry);
  const { compare } = new Intl.Collator(currentLanguage().language, { numeric: true });
  const pupils: NamedPupil[] = [];
  const skipped: { readonly name: string; readonly reason: string }[] = [];
  for (const entry of entries.toSorted((a, b) => compare(a.name, b.name))) {
    const name = entry.name.normalize(); // macOS writes the letters of Korean names in parts
    try {
      pupils.push({ ...(await readEntry(entry, lessons, course)), name: pupilNameOf(name) });
    } catch (error) {
      skipped.push({ name, reason: sayReadError(error) });
    }
  }
  return { pupils, skipped };
}

async function listFolder(folder: vscode.Uri): Promise<readonly Entry[]> {
  const entries = (await vscode.workspace.fs.readDirectory(folder)).filter(([name]) => !name.startsWith('.'));
  if (entries.length > classFilesMax)
    throw new Error(t('This folder has {0} files. Choose one with at most {1}.', entries.length, classFilesMax));
  return entries.map(([name, type]) => ({
    name,
    type,
    async readText() {
      const uri = vscode.Uri.joinPath(folder, name);
      return (await vscode.workspace.fs.stat(uri)).size > progressFileBytesMax ? undefined : readUserText(uri);
    },
  }));
}

const toEntry = ({ name, content }: UploadedFile): Entry => ({
  name,
  type: vscode.FileType.File,
  readText: async () => content && decodeTextFile(content, name),
});

/** Throws why the entry gives no pupil. */
async function readEntry(entry: Entry, lessons: readonly Lesson[], { variants }: Course): Promise<Pupil> {
  if (entry.type & vscode.FileType.Directory) throw new Error(t('It is a folder. Only the files beside it are read.'));
  const noExport = t('It is not a file that “Export…” has saved, or it was damaged since.');
  if (!(entry.type & vscode.FileType.File) || !exportEnding.test(entry.name)) throw new Error(noExport);

  const text = await entry.readText();
  if (text === undefined) throw new Error(t('It is larger than {0} MB.', progressFileBytesMax / 1024 / 1024));
  const pupil = readPupil(text, lessons, variants);
  if (pupil === 'newer') throw new Error(t('A newer Drydock made it. Update Drydock to read it.'));
  if (pupil === undefined) throw new Error(noExport);
  return pupil;
}
