// @module-tag mocks-vscode
import { existsSync, mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { createPracticeStore } from '../../../../../src/editor/extension/course/library/practice-store.ts';
import { exportProgress, importProgress } from '../../../../../src/editor/extension/course/map/course-progress.ts';
import { progressFileBytesMax } from '../../../../../src/editor/extension/course/map/learner-files.ts';
import { answerQuestionsWith } from '../../../../../src/editor/extension/ui/ask.ts';
import { formatProgressFile, noProgress, parseProgressFile } from '../../../../../src/editor/lessons/index.ts';
import { screen, workspace } from '../../../../support/fake-vscode.ts';
import { temporaryFolder } from '../../../../support/temporary-folder.ts';
import { enterTab } from '../../lacking-runtime.ts';

const { place } = vi.hoisted(() => ({ place: { home: '', saved: '' } }));
vi.mock('node:os', async (original) => ({ ...(await original<object>()), homedir: () => place.home }));
vi.mock('vscode', async () => {
  const fake = await import('../../../../support/fake-vscode.ts');
  const dialogs = {
    showOpenDialog: async () => [fake.Uri.file('/export.json')],
    showSaveDialog: async () => fake.Uri.file('/export.json'),
  };
  const writeFile = async (_: unknown, bytes: Buffer) => (place.saved = bytes.toString());
  return {
    ...fake,
    Uri: { file: fake.Uri.file, joinPath: () => undefined },
    window: { ...fake.window, ...dialogs },
    workspace: Object.create(fake.workspace, { fs: { value: { ...fake.workspace.fs, writeFile } } }),
  };
});

afterEach(() => {
  answerQuestionsWith(undefined);
  workspace.workspaceFolders = [];
  workspace.textDocuments.length = 0;
  screen.messages.length = 0;
  screen.files.clear();
});

/** A learner whose course has the lesson `helm` and one milestone. The workspace is their home, or a folder in it. */
function createLearner(files: Readonly<Record<string, string | Buffer>> = {}, workFolder = '') {
  const home = temporaryFolder();
  const at = (name: string) => path.join(home, name);
  const source = temporaryFolder();
  mkdirSync(path.join(source, 'files'));
  writeFileSync(path.join(source, 'files', 'shipped.yaml'), 'shipped');
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(path.dirname(at(name)), { recursive: true });
    writeFileSync(at(name), content);
  }
  const progress = new Map<string, typeof noProgress>();
  const library = {
    lessons: async () => [
      { id: 'helm', steps: [] },
      { id: 'project-1', steps: [], milestone: 1 },
    ],
    folderPathOf: ({ id }: { id: string }) => at(id),
    sourceOf: () => source,
    allProgress: async () => progress,
    progressOf: (id: string) => progress.get(id) ?? noProgress,
    saveProgress: (id: string, value: typeof noProgress) => progress.set(id, value),
  } as never;
  const store = createPracticeStore({ get: () => undefined, update: async () => undefined } as never);
  const enter = (answer: string | undefined) => {
    place.home = home;
    workspace.workspaceFolders = [{ uri: { fsPath: at(workFolder) } }];
    answerQuestionsWith(({ choices }) => (choices.length === 0 ? '' : answer));
  };
  const exportHere = (answer?: string) => {
    enter(answer);
    return exportProgress(library, store, { globalStorageUri: { fsPath: at('.storage') } } as never);
  };
  return {
    at,
    progress,
    exportHere,
    list: () =>
      readdirSync(home, { recursive: true, withFileTypes: true })
        .filter((entry) => entry.isFile() && entry.name !== 'shipped.yaml')
        .map((entry) => path.relative(home, path.join(entry.parentPath, entry.name)).replaceAll(path.sep, '/'))
        .sort(),
    async exportFromTab(answer?: string) {
      const { downloads, leave } = enterTab();
      await exportHere(answer).finally(leave);
      return downloads.get('drydock-progress.json') ?? '';
    },
    import(text: string, answer: string | null = 'Import the files too') {
      enter(answer ?? undefined);
      screen.files.set('/export.json', text);
      return importProgress(library, store);
    },
  };
}

const begun = new Map([['helm', { ...noProgress, note: 'mine' }]]);
const exportWith = (files: unknown) => JSON.stringify({ ...JSON.parse(formatProgressFile(begun)), files });
const inHelm = (name: string, text = 'new') => ({ folder: 'lessons/helm', path: name, text });
const pathsIn = (text: string) =>
  JSON.parse(text).files.map((file: { folder: string; path: string }) => `${file.folder}/${file.path}`);

describe('an export', () => {
  it('takes the progress and the changed files from a tab to the desktop', async () => {
    const binary = Buffer.from([0xff, 0, 0xfe]);
    const tab = createLearner({
      'helm/files/shipped.yaml': 'shipped',
      'helm/files/웹.yaml': '\ufeff안녕\r\n',
      'helm/.kubeconfig-helm': 'token',
      'helm/drydock-backup/1/old.yaml': 'old',
      'project-1/files/db.yaml': 'db',
      'app/.dockerignore': 'x',
      'app/.git/config': 'x',
      'logo.png': binary,
    });
    tab.progress.set('helm', { ...noProgress, note: 'mine' });
    const text = await tab.exportFromTab();
    expect(pathsIn(text)).toHaveLength(4);
    expect(screen.messages).toEqual([]);

    const desktop = createLearner();
    await desktop.import(text);
    expect(desktop.list()).toEqual([
      'drydock-playground/app/.dockerignore',
      'drydock-playground/logo.png',
      'helm/files/웹.yaml',
      'project-1/files/db.yaml',
    ]);
    expect(readFileSync(desktop.at('drydock-playground/logo.png'))).toEqual(binary);
    expect(readFileSync(desktop.at('helm/files/웹.yaml'), 'utf8')).toBe('\ufeff안녕\r\n');
    expect(desktop.progress.get('helm')?.note).toBe('mine');
  });

  it('has no files on the desktop', async () => {
    await createLearner({ 'helm/files/mine.yaml': 'mine' }).exportHere();
    expect(Object.keys(JSON.parse(place.saved))).toEqual(['kind', 'formatVersion', 'lessons', 'practice']);
  });

  it('stays within the size and format that earlier releases read, and names what it lacks', async () => {
    const large = Object.fromEntries([1, 2, 3, 4, 5].map((n) => [`${n}.txt`, '"'.repeat(250_000)]));
    const tab = createLearner({ ...large, 'huge.txt': 'x'.repeat(300_000), 'small.txt': 'x' });
    symlinkSync(temporaryFolder(), tab.at('link'), 'junction');
    const text = await tab.exportFromTab();
    expect(Buffer.byteLength(text)).toBeLessThanOrEqual(progressFileBytesMax);
    expect(JSON.parse(text).formatVersion).toBe(1);
    expect(parseProgressFile(text)).toEqual(new Map());
    expect(pathsIn(text)).toEqual(['1', '2', '3', '4', 'small'].map((name) => `workspace/${name}.txt`));
    expect(screen.messages).toEqual([
      expect.stringMatching(/3 .*: workspace\/5.txt, workspace\/huge.txt, workspace\/link$/),
    ]);
  });

  it('names the files that are hidden or outside the work folder, and adds none of them', async () => {
    const files = {
      'work/mine.yaml': 'x',
      'work/.drydock/lessons/tour/lesson.yaml': 'x',
      'work/app/.eslintrc': 'x',
      '.storage/terminal/own/trusted/home/notes/monday.txt': 'x',
      '.storage/terminal/own/trusted/home/.bash_history': 'x',
      'beside.txt': 'x',
      'helm/files/web.yaml': 'x',
      '.drydock/state.json': 'x',
    };
    expect(pathsIn(await createLearner(files, 'work').exportFromTab())).toEqual([
      'lessons/helm/files/web.yaml',
      'workspace/mine.yaml',
    ]);
    expect(screen.messages).toEqual([
      expect.stringMatching(/4 .*: ~.notes.monday.txt, .drydock.lessons.tour.lesson.yaml, app..eslintrc, …$/),
    ]);
  });

  describe('with unsaved text', () => {
    /** The tab of a live object is among them, which a save would apply to the cluster. */
    function openTabs() {
      const learner = createLearner({ 'web.yaml': 'old' });
      const saved: string[] = [];
      for (const [scheme, name] of [
        ['file', 'web.yaml'],
        ['untitled', 'Untitled-1'],
        ['drydock', 'live.yaml'],
      ] as const) {
        const document = {
          uri: { scheme, path: `/${name}` },
          isDirty: true,
          async save() {
            writeFileSync(learner.at(name), 'new');
            saved.push(name);
            document.isDirty = false;
          },
        };
        workspace.textDocuments.push(document as never);
      }
      return { learner, saved };
    }

    it('saves the files first, and names the other tabs', async () => {
      const { learner, saved } = openTabs();
      expect(JSON.parse(await learner.exportFromTab('Save and export')).files).toMatchObject([{ text: 'new' }]);
      expect(saved).toEqual(['web.yaml']);
      expect(screen.messages).toEqual(['The export lacks the unsaved text in these tabs: Untitled-1, live.yaml']);
    });

    it('can go on without saving, or be cancelled', async () => {
      const { learner, saved } = openTabs();
      expect(await learner.exportFromTab()).toBe('');
      expect(JSON.parse(await learner.exportFromTab('Export without saving')).files).toMatchObject([{ text: 'old' }]);
      expect(saved).toEqual([]);
      expect(screen.messages).toEqual([expect.stringContaining('web.yaml, Untitled-1, live.yaml')]);
    });
  });
});

describe('an import', () => {
  it('calls an export damaged that is cut off anywhere after its kind', async () => {
    const learner = createLearner();
    const text = formatProgressFile(begun).trim();
    for (let length = text.indexOf(','); length < text.length; length += 7)
      await expect(learner.import(text.slice(0, length))).rejects.toThrow('the export is damaged');
    await expect(learner.import('{"kind": "Pod"')).rejects.toThrow('not a Drydock progress file');
  });

  it('backs up a differing file once, keeps the others, and skips an unknown lesson', async () => {
    const learner = createLearner({ 'helm/a.yaml': 'old', 'helm/same.yaml': 'new', 'helm/other.yaml': 'other' });
    const text = exportWith([inHelm('a.yaml'), inHelm('same.yaml'), { ...inHelm('b'), folder: 'lessons/..' }]);
    await learner.import(text);
    await learner.import(text);
    expect(learner.list()).toEqual([
      'helm/a.yaml',
      'helm/drydock-backup/1/a.yaml',
      'helm/other.yaml',
      'helm/same.yaml',
    ]);
    expect(readFileSync(learner.at('helm/a.yaml'), 'utf8')).toBe('new');
    expect(readFileSync(learner.at('helm/drydock-backup/1/a.yaml'), 'utf8')).toBe('old');
    expect(screen.messages[0]).toBe(
      `2 of 3 files were imported. The files that they replaced are in ${learner.at('helm/drydock-backup/1')}.`,
    );
  });

  it.each([
    ['Only the progress', 1],
    [null, 0],
  ])('writes no file after the answer %s', async (answer, lessonCount) => {
    const learner = createLearner();
    await learner.import(exportWith([inHelm('a.yaml')]), answer);
    expect([learner.list(), learner.progress.size]).toEqual([[], lessonCount]);
  });

  it('asks nothing about the export of an earlier release', async () => {
    const learner = createLearner();
    await learner.import(formatProgressFile(begun), null);
    expect(learner.progress.get('helm')?.note).toBe('mine');
  });

  it.each([
    '../out',
    'a/../../out',
    '/out',
    '..\\out',
    'C:out',
    '',
    'nul.txt',
    '.git/config',
    'GIT~1/config',
    '.kubeconfig-helm',
    'drydock-backup/1/a',
    'FIRST',
    'first/below',
  ])('refuses the path "%s", and changes nothing', async (name) => {
    const learner = createLearner();
    await expect(learner.import(exportWith([inHelm('first'), inHelm(name)]))).rejects.toThrow(`not allowed: ${name}`);
    expect([learner.list(), learner.progress.size]).toEqual([[], 0]);
  });

  it.each([
    ['files', 'files/a.yaml'],
    ['a.yaml', 'a.yaml'],
    ['drydock-backup', 'old.yaml'],
  ])('refuses to write through the link %s', async (link, name) => {
    const learner = createLearner({ 'helm/old.yaml': 'old' });
    const outside = temporaryFolder();
    symlinkSync(outside, learner.at(`helm/${link}`), 'junction');
    await expect(learner.import(exportWith([inHelm('first'), inHelm(name)]))).rejects.toThrow('is in the way');
    expect([readdirSync(outside), existsSync(learner.at('helm/first'))]).toEqual([[], false]);
  });

  it.each([
    ['no list', {}],
    ['no record', [null]],
    ['no content', [{ folder: 'project', path: 'a' }]],
    ['invalid base64', [{ folder: 'project', path: 'a', base64: '!' }]],
    ['too large a file', [inHelm('a', 'x'.repeat(300_000))]],
    ['too many files', Array.from({ length: 1001 }, (_, index) => inHelm(`${index}`))],
  ])('calls an export with %s damaged', async (_, files) => {
    await expect(createLearner().import(exportWith(files))).rejects.toThrow('the export is damaged');
  });
});
