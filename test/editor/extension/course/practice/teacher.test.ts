// @module-tag mocks-vscode
import { readFileSync } from 'node:fs';
import { describe, expect, it, vi } from 'vitest';
import { readCourse, readLessonAt, readPracticeCatalog } from '../../../../../scripts/lesson/course.ts';
import type { LessonLibrary } from '../../../../../src/editor/extension/course/library/lesson-library.ts';
import { formatClassCsv, formatCsvCell } from '../../../../../src/editor/extension/course/map/class-csv.ts';
import { toClassView } from '../../../../../src/editor/extension/course/map/class-view.ts';
import { pickAssignment } from '../../../../../src/editor/extension/course/practice/task-picker.ts';
import { answerQuestionsWith } from '../../../../../src/editor/extension/ui/ask.ts';
import {
  formatProgressFile,
  type Lesson,
  type LessonProgress,
  noProgress,
} from '../../../../../src/editor/lessons/index.ts';
import {
  formatCode,
  formatExamCode,
  noRecord,
  parseCode,
  parseExamCode,
  toExportedPractice,
  toPupil,
} from '../../../../../src/editor/practice/index.ts';
import { recordedFile } from '../../../../releases/releases.ts';
import { readProgress } from '../../../../support/read-progress.ts';

const showQuickPick = vi.hoisted(() =>
  vi.fn<(items: { task?: object; picked: boolean; label: string; detail?: string }[]) => unknown>(),
);
vi.mock('vscode', async () => ({
  ...(await import('../../../../support/fake-vscode.ts')),
  QuickPickItemKind: {},
  window: { showQuickPick },
}));

const [catalog, sample] = await Promise.all([readPracticeCatalog(), readLessonAt('quiet-shop', 'en')]);
const check = sample.steps[0]?.checks[0] ?? expect.fail();
const lessonOf = (id: string): Lesson => ({
  ...sample,
  id,
  title: id.toUpperCase(),
  steps: ['why', 'added', 'end'].map((step) => ({
    ...(sample.steps[0] ?? expect.fail()),
    id: step,
    title: step,
    checks: ['one', 'two'].map((name) => ({ ...check, id: name, text: `=\`${name}\` of {{app}}` })),
    invariants: [{ ...check, id: 'kept', text: 'kept' }],
    added: Number(step === 'added'),
  })),
});
const lessons = ['a', 'b', 'b-python'].map(lessonOf);
const real = readCourse('en');
const variants = [['b', 'b-python'].map((id) => ({ ...(real.variants[0]?.[0] ?? expect.fail()), id }))];
const course = { ...real, variants, path: [{ title: '', lessons: ['a', 'b'] }] };

const exportOf = (progress: Record<string, Partial<LessonProgress>>, practice?: object) =>
  formatProgressFile(new Map(Object.entries(progress).map(([id, own]) => [id, { ...noProgress, ...own }])), practice);
function classOf(files: Record<string, string>, code?: string) {
  const pupils = Object.entries(files).map(([name, text]) => ({
    ...toPupil(readProgress(text, lessons), lessons, variants),
    name,
  }));
  return { folder: '', skipped: [], ...toClassView(pupils, { course, lessons, catalog }, code) };
}

describe('a class', () => {
  const code = formatCode({ task: 1, seed: 1 });
  const view = classOf({
    가: exportOf(
      { a: { doneSteps: ['why', 'end'], texts: { 'why/': '=1+1' } }, b: { doneSteps: ['why'], hints: { added: 2 } } },
      {
        skills: [{ id: 'puzzle/image-tag', helpCount: 2, dueAtMs: 1 }],
        attempts: [{ code, hintCount: 1 }],
        exams: [false, true].map((isSolved) => ({ code: 'E', tasks: [{ code, domain: 'design', isSolved }] })),
      },
    ),
    나: exportOf({ a: { isSkipped: true }, b: { doneSteps: ['why'] }, own: { commands: ['ls'] } }),
    다: exportOf({
      b: { doneSteps: ['why'], texts: { 'why/': '"하나",\n둘' } },
      'b-python': { doneSteps: ['why', 'end'] },
    }),
  });

  it('has one column for all variants of a lesson, which stays finished when it gains a step', () =>
    expect(view.pupils.map(({ standings }) => standings.map(({ state }) => state).join())).toEqual([
      'done,stuck',
      'skipped,begun',
      'new,done',
    ]));

  it('tells where pupils have stopped', () => {
    expect(view.pupils.map(({ stops }) => stops)).toEqual([
      ['B, step 2 · added · hints: 2'],
      ['B, step 2 · added', 'own (a lesson that is not here)'],
      [],
    ]);
    expect(view.commonStops).toEqual([{ place: 'B, step 2 · added', names: ['가', '나'] }]);
  });

  it('names faults and tasks by their titles', () => {
    expect(view.pupils[0]).toMatchObject({
      skills: ['Unknown image tag ×2'],
      codes: [`Run an app · ${code} · not solved · hints: 1`],
    });
    const titles = [...catalog.faults, ...catalog.tasks].flatMap(({ title }) => [title.en, title.ko]);
    expect(titles.filter((title) => !title || title.includes('{{'))).toEqual([]);
  });

  it('reads the export of an earlier release', () => {
    const [pupil] = classOf({ old: readFileSync(recordedFile('3bbbc089', 'progress-export.json'), 'utf8') }).pupils;
    expect(pupil?.exams[0]).toMatchObject({
      code: undefined,
      tasks: expect.arrayContaining([expect.stringMatching(/^.+ · \w{4}-\w{4} · /)]),
    });
  });

  it('is saved as CSV', () =>
    expect(formatClassCsv(view).split('\r\n')).toEqual([
      '\ufeff"Pupil","Lessons done","Latest exam (%)","Exam E, first try (%)","A (%)","B (%)","A · why","B · why","Stopped at","Failing goal"',
      `"가",1,100,0,100,33,"'=1+1",,"B, step 2 · added",`,
      '"나",0,,,"skipped",33,,,"B, step 2 · added",',
      '"다",1,,,,100,,"""하나"",\n둘",,',
      '',
    ]));

  it.each(['+1', '-o yaml', '@a', '\t=1', '＝1', '3-1', '007', '1e5', '202612345678'])('keeps %j as text', (text) =>
    expect(formatCsvCell(text)).toBe(`"'${text}"`),
  );
  it.each(['20261234', '3 pods', 'a=1'])('leaves %j as it is', (text) => expect(formatCsvCell(text)).toBe(`"${text}"`));
});

describe('a failing goal', () => {
  const at = (stepId: string, passed: readonly string[]): Partial<LessonProgress> => ({
    baseline: { stepId, value: { seen: {}, logLines: {}, passed } },
    terminalLines: [{ line: 'ls', isAwaited: false }],
  });
  const standingOf = (progress: Partial<LessonProgress>) =>
    classOf({ 가: exportOf({ a: progress }) }).pupils[0]?.standings[0];

  it.each([
    [[], '=one of …'],
    [['one'], '=two of …'],
    [['one', 'two'], 'kept'],
  ])('is the first that is not among %j, also in a lesson’s first step', (passed, failingGoal) =>
    expect(standingOf(at('why', passed))).toMatchObject({ state: 'begun', failingGoal }),
  );

  it('is not reported of a lesson that was only opened', () =>
    expect(standingOf({ ...at('why', []), terminalLines: [] })).toMatchObject({ state: 'new' }));

  it('is not guessed if all pass, if another step was evaluated, or if the export does not say', () => {
    const unknown = [at('added', ['one', 'two', 'kept']), at('why', []), {}, { ticks: { stepId: 'added' } as never }];
    for (const progress of unknown)
      expect(standingOf({ doneSteps: ['why'], ...progress })).toMatchObject({ state: 'begun', failingGoal: undefined });
  });

  it('is shown of the lesson with a hint, and stays text in the CSV', () => {
    const view = classOf({ 가: exportOf({ a: { ...at('why', ['one']), hints: { why: 1 } }, b: at('why', []) }) });
    expect(formatClassCsv(view).split('\r\n')[1]).toBe(`"가",0,,0,0,"A, step 1 · why","'=two of …"`);
  });
});

it('marks the lessons that nobody has touched, and the CSV has them last', () => {
  const view = classOf({ 가: exportOf({ b: { doneSteps: ['why'] } }), 나: exportOf({}) });
  expect(view.lessons.map(({ isUntouched }) => isUntouched)).toEqual([true, false]);
  expect(formatClassCsv(view)).toContain('"Latest exam (%)","B (%)","Stopped at","Failing goal","A (%)"\r\n');
});

it('shows an exam that was running at the export as running, unless an earlier try counts', () => {
  const code = formatExamCode({ tasks: [1, 2], minutes: 10, seed: 1 });
  const exam = { code, startedAtMs: 1, endsAtMs: 2, tasks: [{ lessonId: 'a', domain: 'design', namespace: 'a' }] };
  const earlier = { code, startedAtMs: 0, tasks: [{ code: '', domain: 'design', isSolved: true }] };
  const view = classOf(
    {
      가: exportOf({}, toExportedPractice(noRecord, exam)),
      나: exportOf({}, toExportedPractice({ ...noRecord, exams: [earlier] }, exam)),
    },
    code,
  );
  expect(view.pupils.map(({ codeResult }) => codeResult?.state)).toEqual(['running', 'solved']);
  expect(formatClassCsv(view).split('\r\n').slice(1, 3)).toEqual([
    '"가",0,"under way","under way",,,"under way",,',
    '"나",0,"under way",100,,,"1 of 1 solved (100%)",,',
  ]);
});

describe('a code that the teacher enters', () => {
  const code = formatCode({ task: 1, seed: 1 });
  const resultsOf = (typed: string, records: readonly object[]) => {
    const view = classOf(Object.fromEntries(records.map((record, at) => [`p${at}`, exportOf({}, record)])), typed);
    return view.pupils.map(({ codeResult }) => `${codeResult?.state}: ${codeResult?.text}`);
  };

  it('shows who has solved the exercise, also from the latest attempts of an earlier release', () =>
    expect(
      resultsOf(` ${code.toLowerCase()} `, [
        { openedByCode: [{ code, isSolved: true, hintCount: 1 }], attempts: [{ code }] },
        { attempts: [{ code, isSolved: true }] },
        { openedByCode: [{ code }] },
        { attempts: [{ code: formatCode({ task: 1, seed: 2 }), isSolved: true }] },
      ]),
    ).toEqual(['solved: solved · hints: 1', 'solved: solved', 'unsolved: not solved', 'none: no result']));

  it('shows the first try of an exam', () => {
    const examCode = formatExamCode({ tasks: [1, 2], minutes: 10, seed: 1 });
    const exam = (...solved: boolean[]) => ({
      code: examCode,
      tasks: solved.map((isSolved) => ({ code, domain: 'design', isSolved })),
    });
    const records = [[exam(true, false), exam(true, true)], [exam(true, true)], []].map((exams) => ({ exams }));
    expect(resultsOf(examCode, records)).toEqual([
      'unsolved: 1 of 2 solved (50%)',
      'solved: 2 of 2 solved (100%)',
      'none: no result',
    ]);
  });
});

describe('the list of tasks', () => {
  const library = { exercises: { catalog: async () => catalog }, lessons: async () => [] } as unknown as LessonLibrary;
  const pick = async (drawCount: number, minutes = '45분') => {
    answerQuestionsWith(() => minutes);
    showQuickPick.mockImplementation((items) => items.filter(({ picked }) => picked).slice(0, 20));
    return (await pickAssignment(library, drawCount, () => 0))?.code ?? '';
  };

  it('gives the code of one task, or of an exam', async () => {
    expect(parseCode(await pick(1))).toHaveProperty('task');
    expect(parseExamCode(await pick(5))).toMatchObject({ tasks: { length: 5 }, minutes: 45 });
  });

  it('has no two rows that look the same, also if their values are left out', async () => {
    await pick(0);
    const rows = (showQuickPick.mock.lastCall?.[0] ?? []).filter(({ task }) => task !== undefined);
    const looks = rows.map(({ label, detail = '' }) => `${label}: ${detail.replace(/\d/g, '')}`);
    expect(looks).toHaveLength(catalog.tasks.length);
    expect(looks.filter((look, at) => looks.indexOf(look) !== at || look.includes('{{'))).toEqual([]);
  });

  it('asks again for too many tasks, and keeps the ticks', async () => {
    showQuickPick.mockImplementationOnce((items) => items);
    expect(parseExamCode(await pick(0))?.tasks).toHaveLength(20);
  });

  it('gives no code without a task or a valid time', async () =>
    expect([await pick(0), await pick(5, '241'), await pick(5, '1.5')]).toEqual(['', '', '']));
});
