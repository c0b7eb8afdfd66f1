import { globSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { parse, parseAllDocuments, parseDocument } from 'yaml';
import { lessonsFolder, readCourseFile, readLessonAt } from '../../../scripts/lesson/course.ts';
import { LessonError, parsePlaces, readLesson, readSceneManifests } from '../../../src/editor/lessons/index.ts';
import { decodeTextFile } from '../../../src/formats/index.ts';
import { openTextFolder } from '../../../src/platform/real/index.ts';
import { inCp949, savedForms } from '../extension/saved-forms.ts';
import { withOneValueReplaced } from '../extension/wrong-values.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

describe('lesson.yaml keeps the meaning that it has in YAML 1.2', () => {
  it.each([
    'options: [yes, no, on, off, y, n, Y, NO]',
    'a: [010, 08, -010, 0o17, 0x1f, 0X1F, 0b11, 1_000, +1, 1e3, 1., .5, 12e3456, .inf, 12:30, 2026-01-02, ~, Null]',
    '{ 010: a, 1.0: b, 1_0: c, no: d, True: e }',
    'checks: [{ id: a, http: http://shop/?page=2, contains: what? }]',
    'a: [?x, :y, z:w]',
    '%YAML 1.2\n---\na: no',
    '%YAML 1.1\n---\na: no',
    'a: &공통 { b: 1 }\nc: *공통',
    'a: &x.y 1\nb: *x.y',
    'a:\n-\tb\n\t\nc: "\\/"',
    'a: one\u2028two\nb: "x\x85y"',
    '  a: is it\n    so?\n  b: |\n    text\n',
    '# nothing\n',
    '---\na: 1\n...\n',
  ])('%j', (text) => expect(parsePlaces(text).value).toEqual(parse(text)));

  it('for any mix of the characters that YAML cares about', async () => {
    const word = fc.string({ unit: fc.constantFrom(...'0178_xoeb.+-?:# yn~'), maxLength: 5 });
    await fc.assert(
      fc.property(word, word, word, (a, b, c) => {
        const text = `a: ${a}\nb: [${b}, { c: ${c} }]\n`;
        const document = parseDocument(text, { logLevel: 'silent' });
        // As JSON, because -0 and 0 are the same to a lesson.
        if (document.errors.length === 0)
          expect(JSON.stringify(parsePlaces(text).value)).toBe(JSON.stringify(document.toJS()));
      }),
      { seed: 1, numRuns: 1000 },
    );
  });

  it('but compares a file mode as a manifest means it', () =>
    expect(parsePlaces('ready: 010\nequals: { mode: 0400, flag: no }').value).toEqual({
      ready: 10,
      equals: { mode: 256, flag: 'no' },
    }));

  it('in all files of the course', () => {
    for (const file of globSync(['*.yaml', '*/{lesson,learner}.yaml'], { cwd: lessonsFolder }))
      expect(parsePlaces(readCourseFile(file)).value, file).toEqual(parse(readCourseFile(file)));
  });
});

describe('the manifests of a scene', () => {
  const head = 'kind: Pod\nmetadata: { name: a }\n';
  const pod = (spec: object) => ({ kind: 'Pod', metadata: { name: 'a' }, spec });
  const read = (text: string) => readSceneManifests(text, 'start/a.yaml');

  it('mean what kubectl makes of them, and keep their strings for a second try', () =>
    expect(read(`${head}spec: { defaultMode: 0400, value: yes }`)).toEqual([
      { body: pod({ defaultMode: 256, value: true }), withStrings: pod({ defaultMode: 256, value: 'yes' }) },
    ]));
  it('are read also where kubectl would refuse or skip them', () => {
    expect(read(`${head}spec: { mode: 0400, args: [http://a/?b] }`)).toEqual([
      { body: pod({ mode: 256, args: ['http://a/?b'] }) },
    ]);
    expect(read(`%YAML 1.2\n---\n${head}...\n${head}---\n`)).toHaveLength(2);
  });
  it('may be a List', () => expect(read('kind: List\nitems: [{ kind: Pod, metadata: {} }]')).toHaveLength(1));
  it('have errors that name the file', () => {
    expect(() => read(`${head}---\n${head}spec: [\n`)).toThrow(/^start\/a\.yaml, line \d: did not find expected/);
    expect(() => read('kind: Pod\nmetadata:\nname: a')).toThrow(/^start\/a\.yaml: each document needs a kind/);
  });
  it('of the course mean the same in YAML 1.2', () => {
    for (const file of globSync('*/start/*.yaml', { cwd: lessonsFolder })) {
      const text = readCourseFile(file);
      expect(read(text), file).toEqual(parseAllDocuments(text).map((document) => ({ body: document.toJS() })));
    }
  });
});

describe('a teacher’s lesson', () => {
  const structure = 'id: mine\nminutes: 5\nsteps:\n  - id: one\n    type: do\n    checks: [{ id: a, absent: pods }]\n';
  const words = '# 한글\n\nSummary.\n\n## one: First\n\n한글\n\n- check a: It is gone\n';
  async function saveAndRead(save: (text: string) => Buffer) {
    const folder = path.join(temporaryFolder(), 'mine');
    mkdirSync(folder);
    writeFileSync(path.join(folder, 'lesson.yaml'), save(structure));
    writeFileSync(path.join(folder, 'ko.md'), save(words));
    return readLessonAt(folder, 'ko');
  }

  it.each(Object.entries(savedForms))('is the same when saved as %s', async (_, save) =>
    expect(await saveAndRead(save)).toEqual(await saveAndRead((text) => Buffer.from(text))),
  );
  it('is refused in CP949, with the name of the file', () =>
    expect(saveAndRead(inCp949)).rejects.toThrow(/^ko\.md, line 1: This is not UTF-8 text/));
  it('is refused with a LessonError if an alias has no anchor', () =>
    expect(() => parsePlaces('id: *other')).toThrow(LessonError));
  it('is refused with the name of a pasted character that breaks its syntax', () =>
    expect(() => parsePlaces('id: a\nnamespace:\u00a0b\nsteps: []')).toThrow(
      'line 2 of lesson.yaml has a no-break space',
    ));

  it('gives a LessonError or nothing if one value is null, a string, a list or a map', async () => {
    for (const [seed, file] of globSync('*/lesson.yaml', { cwd: lessonsFolder }).sort().entries()) {
      const folder = await openTextFolder(path.join(lessonsFolder, path.dirname(file)), decodeTextFile);
      const lesson: unknown = parse(readFileSync(path.join(lessonsFolder, file), 'utf8'));
      for (const text of await withOneValueReplaced(lesson, seed, 6)) {
        const read = async (name: string) => (name === 'lesson.yaml' ? text : folder.read(name));
        await readLesson({ ...folder, read }, 'en').catch((error: unknown) =>
          expect(error, text).toBeInstanceOf(LessonError),
        );
      }
    }
  });
});
