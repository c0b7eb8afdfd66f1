import { describe, expect, it } from 'vitest';
import { readManifestDocuments } from '../../src/formats/index.ts';

const read = async (text: string) => [...readManifestDocuments(text)];

describe('manifests are read as kubectl reads them', () => {
  it('takes dates and times for texts, and yes for true', async () => {
    expect(await read('day: 2026-01-01\nat: 12:30\nall: yes')).toEqual([{ day: '2026-01-01', at: '12:30', all: true }]);
    expect(await read('[., e5, ._, .5, 5., 1e3]')).toEqual([['.', 'e5', '._', 0.5, 5, 1000]]);
  });

  it('lets the last of several equal keys count', async () => {
    expect(await read('name: a\nname: b\n')).toEqual([{ name: 'b' }]);
  });

  it('reads several JSON objects in a row, and YAML that begins like JSON', async () => {
    expect(await read('{"a": "}"}\n{"b": {"c": 2}}\n')).toEqual([{ a: '}' }, { b: { c: 2 } }]);
    expect(await read('{kind: Pod, }\n---\nkind: Service')).toEqual([{ kind: 'Pod' }, { kind: 'Service' }]);
  });

  it('gives what stands before a mistake, and then says what is wrong as Go does', async () => {
    const documents = readManifestDocuments('kind: Pod\n---\nkind: Pod\nmetadata:\n  name: a\n spec: {}\n');
    expect(documents.next().value).toEqual({ kind: 'Pod' });
    expect(() => documents.next()).toThrow('yaml: line 3: did not find expected key');
    const mistakes = {
      'kind: Pod\nmetadata\n  name: a\n': "yaml: line 3: could not find expected ':'",
      'kind: Pod\nmetadata:\n\tname: a\n': 'yaml: line 3: found character that cannot start any token',
      'kind: Pod\nname: a: b\n': 'yaml: line 2: mapping values are not allowed in this context',
      'kind: Pod\nargs: [a, b\nname: a\n': "yaml: line 2: did not find expected ',' or ']'",
      'kind: "Pod\nname: a\n': 'yaml: line 3: found unexpected end of stream',
      'spec: *x\n': "yaml: unknown anchor 'x' referenced",
    };
    for (const [text, message] of Object.entries(mistakes)) {
      await expect(read(text), text).rejects.toThrow(message);
      await expect(read(text.replaceAll('\n', '\r\n')), text).rejects.toThrow(message);
    }
    await expect(read('kind: Pod\r\n---\r\nkind: Pod\r\nname: a: b\r\n')).rejects.toThrow('yaml: line 2: ');
  });
});
