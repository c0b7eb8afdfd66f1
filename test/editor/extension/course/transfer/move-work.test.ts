// @module-tag mocks-vscode
import { randomBytes } from 'node:crypto';
import {
  chmodSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  statSync,
  symlinkSync,
  truncateSync,
  writeFileSync,
} from 'node:fs';
import path from 'node:path';
import { buffer } from 'node:stream/consumers';
import { gunzipSync } from 'node:zlib';
import { type Header, pack } from 'tar-stream';
import { afterEach, describe, expect, it, vi } from 'vitest';
import * as vscode from 'vscode';
import { readLessonAt } from '../../../../../scripts/lesson/course.ts';
import { root } from '../../../../../scripts/root.ts';
import { createPracticeStore } from '../../../../../src/editor/extension/course/library/practice-store.ts';
import { readClassExports } from '../../../../../src/editor/extension/course/map/class-exports.ts';
import { exportWork } from '../../../../../src/editor/extension/course/transfer/export-work.ts';
import { importWork } from '../../../../../src/editor/extension/course/transfer/import-work.ts';
import { workBytesMax } from '../../../../../src/editor/extension/course/transfer/work-archive.ts';
import { runtime, setRuntime } from '../../../../../src/editor/extension/runtime/runtime.ts';
import { answerQuestionsWith, type Question } from '../../../../../src/editor/extension/ui/ask.ts';
import { formatProgressFile, type LessonProgress, noProgress } from '../../../../../src/editor/lessons/index.ts';
import { availableInTab } from '../../../../../src/editor/web/available.ts';
import { recordedFile, releasesSince } from '../../../../releases/releases.ts';
import { screen, workspace } from '../../../../support/fake-vscode.ts';
import { temporaryFolder } from '../../../../support/temporary-folder.ts';

const { place } = vi.hoisted(() => ({ place: { home: '', file: Buffer.alloc(0) as Buffer } }));
vi.mock('node:os', async (original) => ({ ...(await original<object>()), homedir: () => place.home }));
vi.mock('vscode', async () => {
  const fake = await import('../../../../support/fake-vscode.ts');
  const dialogs = {
    showOpenDialog: async () => [fake.Uri.file('/export')],
    showSaveDialog: async () => fake.Uri.file('/export'),
  };
  const fs = {
    stat: async () => ({ size: place.file.length }),
    readFile: async () => place.file,
    writeFile: async (_: unknown, bytes: Buffer) => (place.file = bytes),
  };
  return {
    ...fake,
    FileType: { File: 1, Directory: 2 },
    Uri: { file: fake.Uri.file, joinPath: () => undefined },
    window: { ...fake.window, ...dialogs },
    workspace: Object.create(fake.workspace, { fs: { value: fs } }),
  };
});

const desktop = runtime();
afterEach(() => {
  setRuntime(desktop);
  answerQuestionsWith(undefined);
  workspace.workspaceFolders = [];
  workspace.textDocuments.length = 0;
  workspace.isTrusted = true;
  screen.messages.length = 0;
});

type Files = Readonly<Record<string, string | Buffer>>;

const helm = 'storage/lessons/helm';
const terminal = 'storage/terminal/own';
const trust = 'Trust and import all';
const sample = readFileSync(path.join(root, 'media', 'sample-workspace', 'kubia-rc.yaml'));

/** A learner whose course has two lessons. Paths are relative to their home, and the open folder is `work`. */
function createLearner(files: Files = {}, where: 'desktop' | 'tab' = 'desktop') {
  const home = temporaryFolder();
  const at = (name: string) => path.join(home, name);
  const source = temporaryFolder();
  mkdirSync(path.join(source, 'files'));
  writeFileSync(path.join(source, 'files', 'shipped.yaml'), 'shipped');
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(path.dirname(at(name)), { recursive: true });
    writeFileSync(at(name), content);
  }

  const progress = new Map<string, LessonProgress>();
  const library = {
    lessons: async () => ['helm', 'first-app'].map((id) => ({ id, steps: [] })),
    folderPathOf: ({ id }: { id: string }) => at(`storage/lessons/${id}`),
    sourceOf: () => source,
    allProgress: async () => progress,
    progressOf: (id: string) => progress.get(id) ?? noProgress,
    saveProgress: (id: string, value: LessonProgress) => progress.set(id, value),
    forget: () => undefined,
  };
  const practiceStore = createPracticeStore({ get: () => undefined, update: async () => undefined } as never);
  const context = { extensionPath: root, globalStorageUri: { fsPath: at('storage') } };
  const tools = { context, library, practiceStore } as never;

  const questions: Question[] = [];
  const enter = (answers: readonly string[]) => {
    const download = async (_: string, bytes: Uint8Array) => void (place.file = Buffer.from(bytes));
    setRuntime(where === 'tab' ? { ...desktop, available: availableInTab, download } : desktop);
    place.home = home;
    workspace.workspaceFolders = [{ uri: { fsPath: at('work') } }];
    answerQuestionsWith((question) => {
      questions.push(question);
      return question.choices.length === 0 ? '' : question.choices.find((one) => answers.includes(one));
    });
  };
  return {
    at,
    progress,
    questions,
    /** The content of each file, as Latin-1. */
    read: () =>
      Object.fromEntries(
        readdirSync(home, { recursive: true, withFileTypes: true })
          .filter((entry) => entry.isFile())
          .map((entry) => path.join(entry.parentPath, entry.name))
          .map((file) => [path.relative(home, file).replaceAll(path.sep, '/'), readFileSync(file, 'latin1')]),
      ),
    async export(...answers: readonly string[]): Promise<Buffer> {
      enter(answers.length === 0 ? ['All my work'] : answers);
      place.file = Buffer.alloc(0);
      await exportWork(tools);
      return place.file;
    },
    import(content: string | Buffer, answer = trust): Promise<void> {
      enter([answer]);
      place.file = Buffer.from(content);
      return importWork(tools);
    },
  };
}

const begun = new Map([['helm', { ...noProgress, note: 'mine' }]]);

/** A progress file as release 0.8 wrote it. */
function inFormat1(progress: ReadonlyMap<string, LessonProgress>, files?: unknown): string {
  const records = [...progress].map(([lessonId, own]) => [lessonId, { ...own, lessonId }]);
  return JSON.stringify({ kind: 'DrydockProgress', formatVersion: 1, lessons: Object.fromEntries(records), files });
}

/** A tar file as another program may write it, with a good file before the given entries. */
function tarWith(entries: readonly (Partial<Header> & { name: string })[], formatVersion = 1): Promise<Buffer> {
  const tar = pack();
  tar.entry({ name: 'drydock-work/progress.json' }, formatProgressFile(begun));
  tar.entry({ name: 'drydock-work/exercises.json' }, formatProgressFile(new Map()));
  tar.entry({ name: 'drydock-work/lessons/helm/first' }, 'first');
  for (const header of entries) tar.entry(header, '');
  tar.entry({ name: 'drydock-work/work.json' }, JSON.stringify({ kind: 'DrydockWork', formatVersion }));
  tar.finalize();
  return buffer(tar as never);
}

describe('the archive of all work', () => {
  const work: Files = {
    [`${helm}/files/웹.yaml`]: '\ufeff안녕\r\n',
    [`${helm}/files/shipped.yaml`]: 'edited',
    [`${helm}/files/.helmignore`]: 'hidden',
    [`${helm}/files/.git/HEAD`]: 'ref',
    [`${helm}/drydock-backup/1/old.yaml`]: 'old',
    [`${helm}/empty`]: '',
    [`${helm}/${'long-'.repeat(30)}/name.yaml`]: 'long',
    'storage/lessons/teacher.unknown/mine.yaml': 'waits for its lesson',
    'storage/exercises/drydock-backup/1/files/task.yaml': 'earlier task',
    [`${terminal}/trusted/home/.bashrc`]: 'alias k=kubectl',
    [`${terminal}/trusted/root/answer.txt`]: '42',
    'drydock-guestbook/files/db.yaml': 'db',
    'work/.drydock/lessons/tour/lesson.yaml': 'id: tour',
  };

  it.each([
    ['desktop', 'desktop'],
    ['desktop', 'tab'],
    ['tab', 'desktop'],
    ['tab', 'tab'],
  ] as const)('moves each file and the progress from a %s to a %s', async (from, to) => {
    const before = createLearner(work, from);
    before.progress.set('helm', { ...noProgress, note: 'mine', values: { password: 'typed' } });
    before.progress.set('teacher.unknown', { ...noProgress, doneSteps: ['one'] });
    const after = createLearner({}, to);
    await after.import(await before.export());

    expect(after.read()).toEqual(before.read());
    expect(after.progress.get('helm')).toMatchObject({ note: 'mine', values: { password: 'typed' } });
    expect(after.progress.get('teacher.unknown')?.doneSteps).toEqual(['one']);
    expect(screen.messages.join()).not.toContain('Left out');
  });

  it('has a tab’s workspace with a large file, an empty folder and a program', async () => {
    const large = randomBytes(3 * 1024 ** 2);
    const tab = createLearner({ 'work/large.bin': large, 'work/run.sh': 'true' }, 'tab');
    mkdirSync(tab.at('work/empty'));
    chmodSync(tab.at('work/run.sh'), 0o755);
    const after = createLearner();
    await after.import(await tab.export());

    expect(readFileSync(after.at('drydock-playground/large.bin')).equals(large)).toBe(true);
    expect(readdirSync(after.at('drydock-playground/empty'))).toEqual([]);
    const isProgram = (file: string) => statSync(file).mode & 0o100;
    expect(isProgram(after.at('drydock-playground/run.sh'))).toBe(isProgram(tab.at('work/run.sh')));
  });

  it('has no credentials, links, packages or files of a computer’s open folder, and names them', async () => {
    const home = `${terminal}/trusted/home`;
    const learner = createLearner({
      [`${home}/.ssh/id_ed25519`]: 'SECRET',
      [`${home}/.bash_history`]: 'SECRET',
      [`${home}/admin.conf`]: 'kind: Config\nusers:\n- user:\n    token: SECRET\n',
      [`${helm}/tls.key`]: '-----BEGIN PRIVATE KEY-----\nSECRET',
      [`${helm}/.kubeconfig-helm`]: 'SECRET',
      [`${helm}/node_modules/a/index.js`]: 'SECRET',
      [`${terminal}/trusted/kube/config`]: 'SECRET',
      'elsewhere/file': 'SECRET',
      'work/project.yaml': 'SECRET',
    });
    symlinkSync(learner.at('elsewhere'), learner.at(`${helm}/link`), 'junction');

    expect(gunzipSync(await learner.export()).toString()).not.toContain('SECRET');
    expect(screen.messages).toEqual([
      'The archive has your progress and your files (0). Of the open folder, it has only the lessons. Left out: ' +
        'Links and special files: /lessons/helm/link · ' +
        'Credentials and command history: ~/.bash_history, ~/.ssh, /lessons/helm/tls.key, … (4) · ' +
        'Installed packages and caches: /lessons/helm/node_modules',
    ]);
  });

  it.each([
    ['app/.git/modules/x/config', 'url = https://kim:token@example.com/x.git', false],
    ['app/.git/modules/lib/x/config', 'url = https://ghp_0a1B2c3D4e5F6g7H8i9J0k@example.com/x.git', false],
    ['app/.gitmodules', 'url = https://kim:token@example.com/x.git', false],
    ['app.git/config', 'url = https://:token@example.com/x.git', false],
    ['.config/git/credentials', 'https://kim:token@example.com', false],
    ['.config/git/config', '[http]\n\textraHeader = PRIVATE-TOKEN: abc', false],
    ['.gitconfig', '[github]\n\ttoken = abc', false],
    ['app/.git/config', 'url = https://kim@bitbucket.org/kim/app.git', true],
    ['app/.git/config', 'url = https://a-long-name-of-a-company@dev.azure.com/a/_git/app', true],
    ['app/.git/config', 'url = ssh://git@example.com:22/app.git\nurl = https://example.com:8443/a@b', true],
  ])('tells whether git’s %s with %j can move', async (name, text, canMove) => {
    const files = { [`${terminal}/trusted/home/${name}`]: text };
    const after = createLearner();
    await after.import(await createLearner(files).export());
    expect(after.read()).toEqual(canMove ? files : {});
  });

  it.each([
    ['desktop', true],
    ['tab', false],
  ] as const)('says before the choice whether the open folder stays behind: %s', async (where, staysBehind) => {
    const learner = createLearner({}, where);
    await learner.export('nothing');
    expect(learner.questions[0]?.detail?.includes('leaves out the files of the open folder')).toBe(staysBehind);
  });

  it('counts only the lessons that have work', async () => {
    const learner = createLearner();
    learner.progress.set('helm', { ...noProgress, doneSteps: ['one'] });
    learner.progress.set('first-app', { ...noProgress, isInOwnLab: true, sceneId: 'opened', shownStep: 'one' });
    learner.progress.set('project-1', noProgress);
    const tell = vi.spyOn(vscode.window, 'setStatusBarMessage');
    await createLearner().import(await learner.export());
    expect(tell.mock.lastCall?.[0]).toBe('Lessons imported: 1 of 1');
  });

  it('keeps the untrusted terminal’s home apart from the trusted one', async () => {
    const files = { [`${terminal}/untrusted/home/.bashrc`]: 'planted', [`${terminal}/trusted/home/notes`]: 'mine' };
    const after = createLearner();
    await after.import(await createLearner(files).export());
    expect(after.read()).toEqual(files);
  });

  it('does not pass an untrusted folder’s lessons off as the user’s', async () => {
    workspace.isTrusted = false;
    const archive = await createLearner({ 'work/.drydock/lessons/tour/lesson.yaml': 'PLANTED' }).export();
    expect(gunzipSync(archive).toString()).not.toContain('PLANTED');
    expect(screen.messages).toEqual([expect.stringContaining('Lessons of an untrusted folder')]);
  });

  it('is refused as a whole beyond its limit, with the largest part', async () => {
    const learner = createLearner({ [`${helm}/files/disk.img`]: '', [`${helm}/small`]: 'x' });
    truncateSync(learner.at(`${helm}/files/disk.img`), workBytesMax);
    await expect(learner.export()).rejects.toThrow('The largest part is /lessons/helm/files/disk.img.');
    expect(place.file).toHaveLength(0);
  });

  it.each([
    ['Save and export', 'new', 'Untitled-1, live.yaml'],
    ['Export without saving', 'old', 'web.yaml, Untitled-1, live.yaml'],
  ])('after “%s” has the %s text, and saves no live object', async (answer, text, named) => {
    const learner = createLearner({ 'work/web.yaml': 'old' }, 'tab');
    for (const [scheme, name] of Object.entries({ file: 'web.yaml', untitled: 'Untitled-1', drydock: 'live.yaml' })) {
      const document = {
        uri: { scheme, path: `/${name}` },
        isDirty: true,
        async save() {
          writeFileSync(learner.at(`work/${name}`), 'new');
          document.isDirty = false;
        },
      };
      workspace.textDocuments.push(document as never);
    }
    expect(await learner.export('All my work')).toHaveLength(0);

    const after = createLearner({}, 'tab');
    await after.import(await learner.export('All my work', answer));
    expect(after.read()).toEqual({ 'work/web.yaml': text });
    expect(screen.messages[0]).toContain(`Unsaved text: ${named}`);
  });
});

describe('the progress for a teacher', () => {
  const typed: LessonProgress = {
    ...noProgress,
    doneSteps: ['guess'],
    note: 'SECRET',
    commands: ['kubectl get pods -l token=SECRET'],
    values: { password: 'SECRET' },
    texts: { 'select/answer': 'SECRET', 'recap/': 'My sentence' },
    terminalLines: [{ line: 'echo SECRET', isAwaited: false }],
  };

  it('has no files, notes or typed values', async () => {
    const learner = createLearner({ 'work/.env': 'SECRET', [`${helm}/a.yaml`]: 'SECRET' }, 'tab');
    learner.progress.set('labels', typed);
    const text = (await learner.export('Progress for a teacher')).toString();
    expect(text).not.toContain('SECRET');
    expect(JSON.parse(text)).toMatchObject({ formatVersion: 2, lessons: { labels: { doneSteps: ['guess'] } } });
  });

  it('gives the same row of the class’s grid as the archive, and as an export of release 0.8', async () => {
    const learner = createLearner();
    learner.progress.set('labels', typed);
    const archive = await learner.export();
    const uploads = Object.entries({
      'A-drydock.json': await learner.export('Progress for a teacher'),
      'B-drydock.tgz': archive,
      'C-drydock.tar': gunzipSync(archive),
      'D-drydock.json': Buffer.from(inFormat1(learner.progress)),
      'E-drydock.tgz': archive.subarray(0, -1),
    }).map(([name, content]) => ({ name, content }));
    const lessons = [await readLessonAt('labels', 'en')];
    const { pupils, skipped } = await readClassExports({ uploads }, lessons, { variants: [] } as never);

    const rows = pupils.map(({ name, standings }) => [name, standings.get('labels')]);
    const standing = { state: 'begun', stop: { number: 2 }, answers: [{ text: 'My sentence' }] };
    expect(rows).toMatchObject(['A', 'B', 'C', 'D'].map((name) => [name, standing]));
    expect(skipped).toMatchObject([{ name: 'E-drydock.tgz' }]);
  });
});

describe('an import', () => {
  it('never replaces an edited file by an untouched sample', async () => {
    const edited = {
      'work/kubia-rc.yaml': 'edited',
      [`${helm}/files/shipped.yaml`]: 'edited',
      'drydock-guestbook/files/shipped.yaml': 'edited',
      [`${helm}/task.yaml`]: 'edited',
    };
    const untouched = {
      'work/kubia-rc.yaml': sample,
      [`${helm}/files/shipped.yaml`]: 'shipped',
      'drydock-guestbook/files/shipped.yaml': 'shipped',
      [`${helm}/task.yaml`]: '',
    };
    const learner = createLearner(edited, 'tab');
    await learner.import(await createLearner(untouched, 'tab').export());
    await learner.import(exportWith([{ folder: 'workspace', path: 'kubia-rc.yaml', text: sample.toString() }]));
    expect(learner.read()).toEqual(edited);

    const fresh = createLearner(untouched, 'tab');
    await fresh.import(await learner.export());
    expect(fresh.read()).toEqual(edited);
  });

  it('backs up a differing file once, and a repository as a whole', async () => {
    const archive = await createLearner({ [`${helm}/a`]: 'new', [`${helm}/.git/HEAD`]: 'new' }).export();
    const old = { [`${helm}/a`]: 'old', [`${helm}/.git/HEAD`]: 'old', [`${helm}/.git/index`]: 'old' };
    const learner = createLearner({ ...old, [`${helm}/other`]: 'other' });
    await learner.import(archive);
    await learner.import(archive);
    expect(learner.read()).toEqual({
      [`${helm}/a`]: 'new',
      [`${helm}/.git/HEAD`]: 'new',
      [`${helm}/other`]: 'other',
      [`${helm}/drydock-backup/1/a`]: 'old',
      [`${helm}/drydock-backup/1/.git/HEAD`]: 'old',
      [`${helm}/drydock-backup/1/.git/index`]: 'old',
    });
    expect(screen.messages[1]).toContain(`they replaced are in ${learner.at(`${helm}/drydock-backup/1`)}.`);
  });

  it.each([
    ['Only the progress', 1],
    ['Cancel', 0],
  ])('asks for trust in the author, and writes no file after “%s”', async (answer, lessonCount) => {
    const author = createLearner({ [`${terminal}/trusted/home/.bashrc`]: 'x', 'work/.drydock/lessons/a/b': 'x' });
    author.progress.set('helm', noProgress);
    const learner = createLearner();
    await learner.import(await author.export(), answer);
    expect([learner.read(), learner.progress.size]).toEqual([{}, lessonCount]);
    expect(learner.questions).toMatchObject([
      { message: 'Do you trust the author of this export?', detail: expect.stringMatching(/bashrc.*\nIts lessons/) },
    ]);
  });

  it('is refused in Restricted Mode', async () => {
    workspace.isTrusted = false;
    await expect(createLearner().import(formatProgressFile(begun))).rejects.toThrow('Restricted Mode');
  });

  it('changes nothing if the archive is cut off, or has a wrong byte', async () => {
    const author = createLearner({ [`${helm}/a`]: 'new', [`${helm}/b`]: 'new' });
    author.progress.set('helm', noProgress);
    const archive = await author.export();
    const tar = gunzipSync(archive);
    const learner = createLearner({ [`${helm}/a`]: 'old' });

    const gzipHeaderBytes = 10;
    const damaged: Buffer[] = [tar.subarray(0, 700), tar.subarray(0, tar.indexOf('drydock-work/work.json'))];
    for (let at = gzipHeaderBytes; at < archive.length; at += 13)
      damaged.push(archive.subarray(0, at), Buffer.from(archive.with(at, 255 - (archive[at] ?? 0))));
    for (const bytes of damaged) await expect(learner.import(bytes)).rejects.toThrow('the export is damaged');
    expect([learner.read(), learner.progress.size]).toEqual([{ [`${helm}/a`]: 'old' }, 0]);
  });

  it.each([
    { name: '../out' },
    { name: '/out' },
    { name: 'drydock-work/../out' },
    { name: 'drydock-work/lessons/../out' },
    { name: 'drydock-work/lessons/helm/../../out' },
    { name: 'drydock-work/lessons/helm/..\\out' },
    { name: 'drydock-work/lessons/helm//out' },
    { name: 'drydock-work/lessons/helm.cluster/kubeconfig' },
    { name: 'drydock-work/terminal-kube/config' },
    { name: 'drydock-work/lessons/helm/first' },
    { name: 'drydock-work/lessons/helm/first/below' },
    { name: 'drydock-work/lessons/helm/link', type: 'symlink', linkname: '..' },
    { name: 'drydock-work/lessons/helm/link', type: 'link', linkname: 'first' },
  ] as const)('refuses the entry %j, and changes nothing', async (entry) => {
    const learner = createLearner();
    await expect(learner.import(await tarWith([entry]))).rejects.toThrow('a path that is not allowed');
    expect([learner.read(), learner.progress.size]).toEqual([{}, 0]);
  });

  it('takes a tar file that lists its folders, and refuses one of a newer Drydock', async () => {
    const learner = createLearner();
    await expect(learner.import(await tarWith([], 2))).rejects.toThrow('made by a newer Drydock');
    const folders = ['', 'lessons/', 'lessons/helm/'].map((name) => `drydock-work/${name}`);
    await learner.import(await tarWith(folders.map((name) => ({ name, type: 'directory' }))));
    expect(learner.read()).toEqual({ [`${helm}/first`]: 'first' });
  });

  it.each([
    ['files', 'files/a.yaml'],
    ['a.yaml', 'a.yaml'],
    ['drydock-backup', 'old.yaml'],
  ])('refuses to write through the link %s', async (link, name) => {
    const learner = createLearner({ [`${helm}/old.yaml`]: 'old' });
    const outside = temporaryFolder();
    symlinkSync(outside, learner.at(`${helm}/${link}`), 'junction');
    await expect(learner.import(exportWith([inHelm('first'), inHelm(name)]))).rejects.toThrow('is in the way');
    expect([readdirSync(outside), existsSync(learner.at(`${helm}/first`))]).toEqual([[], false]);
  });
});

const exportWith = (files: unknown) => inFormat1(begun, files);
const inHelm = (name: string, text = 'new') => ({ folder: 'lessons/helm', path: name, text });

describe('an export of an earlier release', () => {
  const testdata = path.join(root, 'test', 'releases', 'testdata');
  const recorded = readdirSync(testdata)
    .map((release) => path.join(release, 'progress-export.json'))
    .filter((file) => existsSync(path.join(testdata, file)));

  it('opens without a question', async () => {
    expect(recorded.length).toBeGreaterThan(5);
    for (const file of recorded) {
      const learner = createLearner();
      await learner.import(readFileSync(path.join(testdata, file)));
      expect([learner.progress.size > 0, learner.questions], file).toEqual([true, []]);
    }
  });

  it.each(releasesSince('64255d3e'))('brings all work of %s', async (release) => {
    const learner = createLearner();
    await learner.import(readFileSync(recordedFile(release, 'work.tar.gz')));
    expect(learner.read()).toEqual({
      [`${helm}/files/웹.yaml`]: 'of lessons/helm',
      'storage/lessons/teacher.week-9/mine.yaml': 'of lessons/teacher.week-9',
      'drydock-guestbook/files/db.yaml': 'of project',
      'work/.drydock/lessons/tour/lesson.yaml': 'of own-lessons',
      [`${terminal}/trusted/home/.bashrc`]: 'of terminal-home',
    });
    expect(learner.progress.get('helm')?.note).toBe('메모');
  });

  it('brings its files', async () => {
    const learner = createLearner();
    const others = [
      { folder: 'project', path: 'files/db.yaml', text: 'db' },
      { folder: 'workspace', path: 'logo.png', base64: '/wA=' },
    ];
    await learner.import(exportWith([inHelm('a.yaml'), ...others]));
    expect(learner.read()).toEqual({
      [`${helm}/a.yaml`]: 'new',
      'drydock-guestbook/files/db.yaml': 'db',
      'drydock-playground/logo.png': '\xff\0',
    });
    expect(learner.progress.get('helm')?.note).toBe('mine');
  });

  it('is called damaged if it is cut off anywhere after its kind', async () => {
    const learner = createLearner();
    const text = formatProgressFile(begun).trim();
    for (let length = text.indexOf(','); length < text.length; length += 7)
      await expect(learner.import(text.slice(0, length))).rejects.toThrow('the export is damaged');
    await expect(learner.import('{"kind": "Pod"')).rejects.toThrow('not a Drydock progress file');
  });

  it.each(['../out', 'a/../../out', '/out', '..\\out', 'C:out', '', 'nul.txt', '.git/config', 'FIRST', 'first/below'])(
    'is refused with the path "%s"',
    async (name) => {
      const learner = createLearner();
      await expect(learner.import(exportWith([inHelm('first'), inHelm(name)]))).rejects.toThrow(`not allowed: ${name}`);
      expect([learner.read(), learner.progress.size]).toEqual([{}, 0]);
    },
  );

  it.each([
    ['no list', {}],
    ['no record', [null]],
    ['no content', [{ folder: 'project', path: 'a' }]],
    ['invalid base64', [{ folder: 'project', path: 'a', base64: '!' }]],
    ['too large a file', [inHelm('a', 'x'.repeat(300_000))]],
    ['too many files', Array.from({ length: 1001 }, (_, index) => inHelm(`${index}`))],
  ])('is called damaged with %s', async (_, files) => {
    await expect(createLearner().import(exportWith(files))).rejects.toThrow('the export is damaged');
  });
});
