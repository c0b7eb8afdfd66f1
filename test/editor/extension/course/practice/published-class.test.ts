// @module-tag mocks-vscode
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it, vi } from 'vitest';
import { root } from '../../../../../scripts/root.ts';
import { loadClass } from '../../../../../src/editor/extension/course/map/class-shown.ts';
import { formatProgressFile, noProgress } from '../../../../../src/editor/lessons/index.ts';
import { temporaryFolder } from '../../../../support/temporary-folder.ts';
import { installSmallCourse, openLibrary } from '../../open-library.ts';

const site = vi.hoisted(() => ({ publishedLessons: async () => undefined, fetchPublishedFiles: vi.fn() }));
vi.mock('vscode', async () => ({
  ...(await import('../../../../support/fake-vscode.ts')),
  FileType: { File: 1, Directory: 2 },
}));
vi.mock('../../../../../src/editor/extension/runtime/runtime.ts', () => ({
  runtime: () => ({ site, fileScheme: 'file' }),
}));

const template = path.join(root, 'media', 'my-lesson');
const readTemplate = (file: string): string => readFileSync(path.join(template, file), 'utf8');
const finished = new Map([['teacher.my-lesson', { ...noProgress, doneSteps: ['guess', 'scale', 'recap'] }]]);
const uploads = [{ name: 'Kim-drydock.json', content: Buffer.from(formatProgressFile(finished)) }];

it.each([
  ['has another step', true, 'done'],
  ['is not on the teacher’s computer', true, 'done'],
  ['has another step', false, 'begun'],
])('if the draft %s (published: %s), a pupil who has finished the lesson is %s', async (draft, isPublished, state) => {
  const home = temporaryFolder();
  installSmallCourse(home);
  const folder = path.join(home, '.drydock', 'lessons', 'my-lesson');
  if (draft === 'has another step') {
    cpSync(template, folder, { recursive: true });
    writeFileSync(path.join(folder, 'lesson.yaml'), readTemplate('lesson.yaml').replace('id: scale', 'id: grow'));
    writeFileSync(path.join(folder, 'en.md'), readTemplate('en.md').replace('## scale', '## grow'));
  }
  const files = isPublished ? ['lesson.yaml', 'en.md', 'start/web.yaml'] : [];
  site.fetchPublishedFiles.mockResolvedValue(
    files.map((file) => ({ folder: 'my-lesson', path: file, content: Buffer.from(readTemplate(file)) })),
  );
  const library = await openLibrary({ home, state: new Map(), workspace: home });
  vi.spyOn(library.exercises, 'catalog').mockResolvedValue({ faults: [], tasks: [] } as never);

  const shown = await loadClass({ uploads }, { library, practice: { checkCode: async () => undefined } });
  const { lessons, pupils } = shown.view();
  expect([lessons.at(-1)?.title, pupils[0]?.standings.at(-1)?.state]).toEqual(['My lesson', state]);
});
