import { describe, expect, it } from 'vitest';
import {
  decodeTextFile,
  parseDockerfile,
  readManifestDocuments,
  readYaml,
  refuseDamagedScript,
  toYaml,
} from '../../src/formats/index.ts';
import { readDotenv } from '../../src/tools/docker/compose/dotenv.ts';
import { inEditor } from '../editor/language/editor.ts';
import { asCp949 } from '../saved-forms.ts';

const fromNotepad = (text: string): string => decodeTextFile(asCp949(text.replaceAll('\n', '\r\n')));
const refusalAt = (line: number): RegExp => new RegExp(`line ${line}: This is not UTF-8 text.*save it as UTF-8`);
const readManifests = (text: string) => [...readManifestDocuments(text)];

describe.each([
  {
    format: 'manifests',
    read: readManifests,
    comments: '# 가게\na: b # 가게\nc: | # 가게\n  d\ne: [f, # 가게\n  "g"] # 가게\n--- # 가게\nh: i\n',
    values: [
      'a: b\nc: 가게',
      'a: b\n가게: c',
      'a: |\n  # 가게',
      'a: "b\n  # 가게"',
      'a: b\nc: d#가게',
      '{\n"a": "가게"}',
    ],
  },
  {
    format: 'an env file of Compose',
    read: (text: string) => readDotenv(text, '.env', { valueOf: () => undefined } as never),
    comments: '# 가게\nA=b # 가게\nC="d" # 가게\n',
    values: ['A=b\nC=가게', 'A=b\n가게=c', 'A="b\n# 가게"', 'A=b\nC=d#가게'],
  },
  {
    format: 'a Dockerfile',
    read: (text: string) => parseDockerfile(text).map(({ name }) => name),
    comments: '# 가게\nFROM a\nRUN b \\\n  # 가게\n  c # 가게\nENV A=b \\\n# 가게\n  C=d\n',
    values: ['FROM a\nENV A b # 가게', 'RUN a \\\n  "b # 가게"', 'COPY <<EOF a\n가게\nEOF', 'FROM a\nCMD ["가게"]'],
  },
  {
    format: 'a script',
    read: (text: string) => refuseDamagedScript(text, {}).split('\n').length,
    comments: '# 가게\necho a # 가게\n',
    values: ['a\necho 가게', "echo 'a\n# 가게'", 'cat <<EOF\n가게\nEOF'],
  },
])('$format in CP949', ({ read, comments, values }) => {
  it('may have Korean comments', () => expect(read(fromNotepad(comments))).toEqual(read(comments)));

  it.each(values)('is refused at the value of %j', (text) =>
    expect(() => read(fromNotepad(text))).toThrow(refusalAt(2)),
  );
});

it('counts lines from the start of the file, also in a later document', () =>
  expect(() => readManifests(fromNotepad('a: b\n---\nc: d\ne: 가게\n'))).toThrow(refusalAt(4)));

it.each([
  ['UTF-16 without a byte order mark', Buffer.from('{"a": 1}', 'utf16le'), 1],
  ['UTF-16 after UTF-8', Buffer.concat([Buffer.from('a: 1\n'), Buffer.from('b: 2\r\n', 'utf16le')]), 2],
  ['UTF-32', Buffer.from([0xff, 0xfe, 0, 0, 0x41, 0, 0, 0]), 1],
])('refuses %s', (_, bytes, line) => expect(() => readManifests(decodeTextFile(bytes))).toThrow(refusalAt(line)));

it('takes escapes for no damage, and writes them', () => {
  const value = { a: '\0\ufffd' };
  expect(readManifests('{"a": "\\u0000\\ufffd"}')).toEqual([value]);
  expect(readYaml('a: "\\0\\uFFFD"')).toEqual(value);
  expect(toYaml({ a: '\ufffd' })).toBe('a: "\\uFFFD"\n');
});

it('marks the value in the editor, which does not send it', () => {
  const text = fromNotepad('# 가게\n---\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata: {a: 가게}\n');
  const editor = inEditor(text);
  expect(editor.said()).toEqual([expect.stringMatching(/^error <\ufffd> This is not UTF-8 text/)]);
  expect(editor.contents().manifests).toMatchObject([{ damageOffset: text.indexOf('{a: ') + 4 }]);
  expect(editor.bodies()).toEqual([undefined]);
});

it("says it once if Apply's refusal repeats the editor's message with the line", () => {
  const text = fromNotepad('apiVersion: v1\nkind: ConfigMap\nmetadata: {name: 가게}\n');
  const { workspace, problems } = inEditor(text);
  const message = `Line 3: ${problems()[0]?.message}`;
  expect(workspace.explainRefusal(text, 0, { field: '', message }).message).toBe(message);
});
