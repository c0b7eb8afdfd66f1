import * as vscode from 'vscode';
import { type Disposable, withoutMarkdownLinks } from '../../../../base/index.ts';
import { lessonOfField, lessonReferenceOf } from '../../../lessons/index.ts';
import { looksLikeManifest } from '../../editing/documents/looks-like-manifest.ts';
import { readSettings } from '../../settings.ts';
import { commandLink } from '../../ui/command-link.ts';
import { t } from '../../ui/l10n.ts';
import type { LessonLibrary } from '../library/lesson-library.ts';
import { type ManifestLine, readManifestLine } from './manifest-line.ts';

type HoverSources = Pick<LessonLibrary, 'glossary' | 'topics' | 'find'>;

/** A manifest names its kind within so many lines. */
const headLines = 200;
/** A hover reads at most this many lines in each direction. */
const contextLines = 1000;

/** Explains the kinds and fields of manifests, and links to their lessons. VS Code adds the field's own text. */
export function createGlossaryHover(library: HoverSources): Disposable {
  return vscode.languages.registerHoverProvider('yaml', {
    async provideHover(document, position) {
      if (!readSettings().editorHelp) return undefined;
      const range = document.getWordRangeAtPosition(position, /\w+/);
      if (range === undefined || !looksLikeManifest(document.getText(new vscode.Range(0, 0, headLines, 0))))
        return undefined;
      const first = Math.max(0, position.line - contextLines);
      const lines = document.getText(new vscode.Range(first, 0, position.line + contextLines, 0)).split('\n');
      const line = readManifestLine(lines, position.line - first);
      const contents = line === undefined ? [] : await hoverContents(library, line, document.getText(range));
      return contents.length === 0 ? undefined : new vscode.Hover(contents, range);
    },
  });
}

/** The glossary entry and the lesson link for a word of a line. Only words that the course lists get into them. */
export async function hoverContents(
  library: HoverSources,
  { key, value, kind, parent }: ManifestLine,
  word: string,
): Promise<vscode.MarkdownString[]> {
  const subject = key === 'kind' || key === 'type' ? value : key;
  if (word !== key && word !== subject) return [];
  const [glossary, topics] = await Promise.all([library.glossary(), library.topics()]);
  const term = glossary.find(({ inManifests }) => inManifests.includes(subject));
  const lessonId = key === 'kind' ? topics.kinds.get(value) : lessonOfField(topics, kind, parent, key);
  const lesson = lessonId === undefined ? undefined : await library.find(lessonId);
  const topic = key === 'kind' ? value : `.${key}`;
  return [
    term && new vscode.MarkdownString(withoutMarkdownLinks(`**${term.name}**: ${term.meaning}`)),
    lesson &&
      commandLink(t('Read about it in “{0}”', lesson.title), 'drydock.readLesson', lessonReferenceOf(lesson.id), {
        topic,
      }),
  ].filter((part) => part !== undefined);
}
