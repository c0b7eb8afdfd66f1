import { createHash } from 'node:crypto';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { readCourse, readPracticeCatalog } from '../../../scripts/lesson/course.ts';
import { allChecksOf, evaluateExpression } from '../../../src/editor/lessons/index.ts';
import {
  drawPuzzle,
  formatCode,
  lessonIdOf,
  makeExercise,
  parseCode,
  type Recipe,
  recipeOfLesson,
  seedCount,
} from '../../../src/editor/practice/index.ts';
import { placeFaults, symptomOf } from '../../../src/editor/practice/puzzle.ts';
import { createSeededRandom } from '../../../src/platform/simulated/index.ts';
import { causes } from '../../../src/why/causes/table.ts';

const catalog = await readPracticeCatalog();
const { apps, faults, tasks } = catalog;
const next = (seed: number) => {
  const random = createSeededRandom(seed);
  return () => random.next();
};
const draw = (wish: object, seed: number) =>
  drawPuzzle(catalog, { level: 1, apps, faults, ...wish }, next(seed)) as Recipe;
const oneOfEach = new Map<string, Recipe>([
  ...apps.map((app) => [`app ${app.id}`, draw({ apps: [app] }, app.number)] as const),
  ...faults.map((wanted) => [`fault ${wanted.id}`, draw({ wanted }, wanted.number)] as const),
  ...tasks.map(({ id, number }) => [`task ${id}`, { task: number, seed: number }] as const),
]);

describe('a code', () => {
  const number = fc.integer({ min: 1, max: 255 });
  const seed = fc.nat(seedCount - 1);
  const recipes = fc.oneof(
    fc.record({ app: fc.integer({ min: 1, max: 31 }), faults: fc.array(number, { minLength: 1, maxLength: 2 }), seed }),
    fc.record({ task: number, seed }),
  );

  it('is read as it was written, also as the id of a lesson', async () => {
    const roundTrip = (recipe: Recipe) => {
      expect(parseCode(formatCode(recipe))).toEqual(recipe);
      expect(recipeOfLesson(lessonIdOf(recipe))).toEqual(recipe);
    };
    await fc.assert(fc.property(recipes, roundTrip), { seed: 1 });
    expect(['quiet-shop', 'practice-', 'practice-mine'].map(recipeOfLesson)).toEqual([undefined, undefined, undefined]);
  });

  it.each(['1E35-2HNK', ' 1e35 2hnk\n', 'lE35–2HNK', 'IE352HNK', '１Ｅ３５－２ＨＮＫ', '\uFEFF1E35-2HNK\u200B'])(
    'is read as people copy it: %j',
    (text) => expect(formatCode(parseCode(text) as Recipe)).toBe('1E35-2HNK'),
  );

  it.each(['', '1E35-2HN', '1E35-2HNKK', '1E35-2HNM', '1E53-2HNK', '1E35-2HNU', '문제-코드입니다만'])(
    'is not %j',
    (text) => expect(parseCode(text)).toBeUndefined(),
  );

  it('of an app, a fault or a task that a later release adds makes nothing', () => {
    const later = [
      { app: 31, faults: [1], seed: 1 },
      { app: 1, faults: [255], seed: 1 },
      { task: 255, seed: 1 },
    ];
    expect(later.map((recipe) => makeExercise(catalog, recipe, 'en'))).toEqual([undefined, undefined, undefined]);
  });

  it('names the same exercise when its task or fault moves to another lesson', () => {
    const place = { lesson: 'elsewhere', step: 'idea' };
    const move = <T>(entries: readonly T[]) => entries.map((entry) => ({ ...entry, ...place }));
    const moved = { ...catalog, tasks: move(tasks), faults: move(faults) };
    for (const recipe of oneOfEach.values())
      expect(makeExercise(moved, recipe, 'en')).toEqual({
        ...makeExercise(catalog, recipe, 'en'),
        explainedBy: [place],
      });
  });

  it('names the same scene as when it was recorded', () => {
    const file = new URL('./testdata/codes.txt', import.meta.url);
    const lineOf = (name: string, recipe: Recipe) => {
      const { lesson, files } = makeExercise(catalog, recipe, 'en') ?? {};
      const checksum = createHash('sha256')
        .update(JSON.stringify([...(files ?? []), ...(lesson?.nodes?.setUp ?? [])]))
        .digest('hex');
      return `${name} ${formatCode(recipe)} ${lesson?.namespace} ${checksum.slice(0, 12)}`;
    };
    const recorded = existsSync(file) ? readFileSync(file, 'utf8').trim().split(/\r?\n/) : [];
    const known = new Map(recorded.map((line) => line.split(' ')).map(([kind, id, code]) => [`${kind} ${id}`, code]));
    // UPDATE=1 only adds lines. One that has changed is a broken promise.
    const added = [...oneOfEach].filter(([name]) => !known.has(name)).map(([name, recipe]) => lineOf(name, recipe));
    if (process.env['UPDATE'] === '1') writeFileSync(file, `${[...recorded, ...added].join('\n')}\n`);
    else expect(added).toEqual([]);
    expect([...known].map(([name, code = '']) => lineOf(name, parseCode(code) as Recipe))).toEqual(recorded);
  });
});

describe('the catalog', () => {
  it('says so wherever the repair command does not count', () => {
    const guarded = tasks.filter(({ setUp = [] }) => setUp.length > 0);
    const bodyOf = (task: number) => makeExercise(catalog, { task, seed: 1 }, 'en')?.lesson.steps[0]?.body;
    expect(guarded.filter(({ number }) => !JSON.stringify(bodyOf(number)).includes('repair-nodes'))).toEqual([]);
  });

  it('uses no id and no number twice', () => {
    const twice = (values: readonly unknown[]) => values.filter((value, index) => values.indexOf(value) !== index);
    expect([apps, faults, tasks].flatMap((list) => twice(list.map(({ number }) => number)))).toEqual([]);
    expect(twice([...faults, ...tasks].map(({ id }) => id))).toEqual([]);
  });

  it('names only lessons of the course, and first hints that exist', () => {
    const lessons = readCourse('en').path.flatMap((part) => part.lessons);
    const named = [...apps.flatMap((app) => app.lessons), ...[...faults, ...tasks].map(({ lesson }) => lesson)];
    expect(named.filter((id) => !lessons.includes(id))).toEqual([]);
    expect(faults.filter(({ look }) => catalog.looks[look] === undefined)).toEqual([]);
  });

  it('names only declared causes as reasons', () => {
    const named = [...faults, ...tasks].flatMap(({ reason }) => reason?.split(' or ') ?? []);
    expect(named).toContain('image-tag');
    expect(named.filter((id) => !Object.hasOwn(causes, id))).toEqual([]);
  });

  it.each(['en', 'ko'] as const)('makes each exercise in %s, with three hints and checks that compile', (language) => {
    for (const [name, recipe] of oneOfEach) {
      const [step] = makeExercise(catalog, recipe, language)?.lesson.steps ?? [];
      if (step === undefined) throw new Error(`${name} fits no app`);
      const texts = [step.title, step.body, step.result ?? '', ...step.hints.slice(0, 2)];
      const errors = allChecksOf(step).flatMap((check) =>
        check.kind === 'cel' ? evaluateExpression(check.expression, []) : [],
      );
      expect({
        name,
        hints: step.hints.filter((hint) => hint !== '').length,
        unfinished: texts.filter((text) => /\{\{|undefined|``(?!`)(?<!```)/.test(text)),
        inOtherLanguage: texts.filter((text) => /[가-힣]/.test(text) !== (language === 'ko')),
        errors: errors.filter((error) => typeof error === 'string'),
      }).toEqual({ name, hints: 3, unfinished: [], inOtherLanguage: [], errors: [] });
    }
  });

  it('tells no more of a fault than its symptom', () => {
    const recipes = faults.map(({ number }) => ({ app: 1, faults: [number], seed: 1 }));
    const told = recipes
      .flatMap((recipe) => makeExercise(catalog, recipe, 'en')?.lesson.steps ?? [])
      .map(({ title, body, checks }) => JSON.stringify([title, body, checks.map(({ text }) => text)]));
    const symptoms = recipes.flatMap((recipe) => placeFaults(catalog, recipe) ?? []).map(symptomOf);
    expect([...new Set(symptoms)].sort()).toEqual(['badGateway', 'hangs', 'oldVersion', 'refused']);
    expect([told.length > 20, new Set(told).size]).toEqual([true, 4]);
  });
});

describe('a new puzzle', () => {
  it.each([1, 2, 3] as const)('has the faults of level %d', (level) => {
    for (let seed = 0; seed < 20; seed++) {
      const recipe = drawPuzzle(catalog, { level, apps, faults }, next(seed));
      const [first, second] = (recipe && placeFaults(catalog, recipe)?.placements) ?? [];
      expect([first !== undefined, second !== undefined, first?.index === second?.index]).toEqual([
        true,
        level > 1,
        level === 3,
      ]);
    }
  });

  it('has other names, ports and places with another seed', () => {
    const scenes = Array.from({ length: 20 }, (_, seed) => placeFaults(catalog, { app: 1, faults: [1], seed }));
    const count = (of: (puzzle: (typeof scenes)[number]) => unknown) => new Set(scenes.map(of)).size;
    expect(count((puzzle) => puzzle?.placements[0]?.index)).toBe(2);
    expect([count((puzzle) => puzzle?.values['web']), count((puzzle) => puzzle?.values['apiPort'])]).toEqual([4, 4]);
  });

  it('is not found among faults that make no pair', () => {
    expect(drawPuzzle(catalog, { level: 2, apps, faults: faults.slice(0, 1) }, next(1))).toBeUndefined();
  });
});
