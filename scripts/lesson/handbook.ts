import { readFileSync } from 'node:fs';
import path from 'node:path';
import { build } from 'esbuild';
import { arrangeHandbook, readBookLesson } from '../../src/editor/book/index.ts';
import { withTerms } from '../../src/editor/lessons/index.ts';
import type { BookLesson, HandbookRenderer } from '../../src/editor/protocol/index.ts';
import { decodeTextFile } from '../../src/formats/index.ts';
import { openTextFolder } from '../../src/platform/real/index.ts';
import { root } from '../root.ts';
import { lessonsFolder, readCourse, readGlossary, readLessons } from './course.ts';

/** All lessons of the course as *Read* shows them. */
export async function readBook(language: 'en' | 'ko'): Promise<readonly BookLesson[]> {
  const glossary = readGlossary(language);
  const pages = (await readLessons(language)).map(async (lesson) => {
    const folder = await openTextFolder(path.join(lessonsFolder, lesson.id), decodeTextFile);
    return readBookLesson(withTerms(lesson, glossary), folder, glossary, language);
  });
  return Promise.all(pages);
}

/** The handbook's HTML. Its renderer is bundled first, because Node.js can't read JSX. */
export async function formatHandbook(
  lessons: readonly BookLesson[],
  language: 'en' | 'ko',
  siteUrl?: string,
): Promise<string> {
  const entryPoints = [path.join(root, 'webview', 'read', 'handbook.tsx')];
  const { outputFiles } = await build({ entryPoints, bundle: true, write: false, format: 'esm', platform: 'node' });
  const renderer: HandbookRenderer = await import(
    `data:text/javascript,${encodeURIComponent(outputFiles[0]?.text ?? '')}`
  );
  const korean = path.join(root, 'media', 'l10n', 'bundle.l10n.ko.json');
  return renderer.renderHandbook({
    language,
    siteUrl,
    strings: language === 'ko' ? JSON.parse(readFileSync(korean, 'utf8')) : {},
    glossary: readGlossary(language),
    ...arrangeHandbook(readCourse(language), lessons),
  });
}
