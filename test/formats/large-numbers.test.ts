import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { parseDocument } from 'yaml';
import { readSceneManifests } from '../../src/editor/lessons/parse/scene-manifests.ts';
import { readLessonYaml } from '../../src/editor/lessons/yaml-12.ts';
import { addFloats } from '../../src/images/redis/redis-command.ts';
import { count, parseAs, struct } from '../../src/lab/docker-engine/json-shapes.ts';
import { decodeObject, decodePatch } from '../../src/control-plane/apiserver/http/decode-body.ts';
import {
  keepDigits,
  LargeNumberError,
  parseExactJson,
  readYaml,
  stringifyExactJson,
  toYaml,
} from '../../src/formats/index.ts';
import { readWorkflow } from '../../src/tools/workflow/file/read-workflow.ts';
import { manifest, problems } from '../editor/language/check.ts';

const refusal = /^(.*: )?Drydock would round the number 9007199254740993, because \D+$/;
const wholes = fc.oneof(fc.bigInt(-(2n ** 55n), 2n ** 55n), fc.bigInt(-(2n ** 63n) + 2048n, 2n ** 80n));

it.each([
  ['JSON', (text: string) => JSON.stringify(parseExactJson(text))],
  ['YAML', (text: string) => JSON.stringify(readYaml(text))],
])('%s gives a whole number back with its digits, or refuses it', async (_, roundTrip) => {
  await fc.assert(
    fc.property(wholes, (whole) => {
      try {
        expect(roundTrip(`[${whole}]`)).toBe(`[${whole}]`);
      } catch (error) {
        expect(error).toBeInstanceOf(LargeNumberError);
        expect(Number.isSafeInteger(Number(whole))).toBe(false);
      }
    }),
  );
});

it('a caller can keep all digits, beside any string', async () => {
  await fc.assert(
    fc.property(wholes, fc.oneof(fc.string(), fc.constant('bigint0:12')), (whole, text) => {
      const json = `[${JSON.stringify(text)},${whole}]`;
      expect(stringifyExactJson(parseExactJson(json, keepDigits))).toBe(json);
    }),
  );
  expect(toYaml(readYaml('a: -9007199254740993', { onLargeNumber: keepDigits }))).toBe('a: -9007199254740993\n');
});

it.each([
  '{"a": "9007199254740993", "b\\"9007199254740993": 1}',
  '{"a": [0.12345678901234567891, 9007199254740993.5, 9007199254740993e2]}',
  '{"a": 9223372036854776000}',
  '{"openAPIV3Schema": {"a": {"openAPIV3Schema": {}}, "b": {"maximum": 9223372036854775807}}}',
  '{"openAPIV3Schema": {"minimum": -9223372036854775807, "maximum": 18446744073709551615}}',
])('strings, floats, numbers that were rounded earlier and bounds of schemas pass: %s', (text) => {
  expect(parseExactJson(text)).toEqual(JSON.parse(text));
  expect(readYaml(text)).toEqual(JSON.parse(text));
});

it.each(['maximum: 9007199254740993', 'a: 0x20000000000001', 'a: !!int "9007199254740993"', '- 9_007_199_254_740_993'])(
  'YAML refuses each spelling: %s',
  (text) => expect(() => readYaml(text)).toThrow(refusal),
);

it.each([
  '{"note": "openAPIV3Schema", "spec": {"maximum": 9007199254740993}}',
  '{"openAPIV3Schema": {"a": {"b": "}"}}, "spec": {"maximum": 9007199254740993}}',
  '{"openAPIV3Schema": null, "spec": {"maximum": 9007199254740993}}',
  '{"spec": {"maximum": 9007199254740993}, "openAPIV3Schema": {}}',
])('a maximum outside a schema is refused: %s', (text) => {
  expect(() => parseExactJson(text)).toThrow(LargeNumberError);
  expect(() => readYaml(text)).toThrow(LargeNumberError);
});

it('the API server refuses it in each encoding', () => {
  const json = Buffer.from('{"spec":{"id":9007199254740993}}');
  const field = (number: number, bytes: Buffer) => Buffer.concat([Buffer.of(number * 8 + 2, bytes.length), bytes]);
  const typeMeta = Buffer.concat([field(1, Buffer.from('v1')), field(2, Buffer.from('Pod'))]);
  const activeDeadline = Buffer.from('288180808080808010', 'hex');
  const protobuf = Buffer.concat([Buffer.from('k8s\0'), field(1, typeMeta), field(2, field(2, activeDeadline))]);
  expect(() => decodeObject(protobuf, 'application/vnd.kubernetes.protobuf', 'Pod')).toThrow(refusal);
  expect(() => decodeObject(json, 'application/json', 'Pod')).toThrow(refusal);
  expect(() => decodeObject(Buffer.from('id: 9007199254740993'), 'application/yaml', 'Pod')).toThrow(refusal);
  expect(() => decodePatch(json, 'application/apply-patch+yaml')).toThrow(refusal);
  expect(() => decodePatch(json, 'application/merge-patch+json')).toThrow(refusal);
});

it('Docker’s engine refuses it only in a field that it reads', () => {
  const shape = struct({ Memory: count });
  expect(() => parseAs(shape, '{"Memory":9007199254740993}', 'body')).toThrow(refusal);
  expect(parseAs(shape, '{"Memory":1,"Hard":9223372036854775807}', 'body')).toEqual({ Memory: 1 });
});

it('a lesson and the manifests of its scene are refused', () => {
  const text = 'apiVersion: v1\nkind: Pod\nmetadata: {name: a}\nspec: {id: 9007199254740993}\n';
  expect(() => readLessonYaml(text, parseDocument(text))).toThrow(refusal);
  expect(() => readSceneManifests(text, 'scene.yaml')).toThrow(refusal);
});

it('Redis’ INCRBYFLOAT keeps its digits', () => expect(addFloats('9007199254740993', '2')).toBe('9007199254740995'));

it('the editor marks it, unless it is in quotes', () => {
  const data = (id: string) => manifest('ConfigMap', `data:\n  id: ${id}\n`);
  expect(problems(data('9007199254740993'))).toEqual([expect.stringContaining('would round 9007199254740993')]);
  expect(problems(data('"9007199254740993"'))).toEqual([]);
});

it('a workflow is refused at its line', () => {
  const workflow = 'on: push\nenv: {ID: 9007199254740993}\njobs: {a: {runs-on: ubuntu-latest, steps: [{run: env}]}}';
  expect(readWorkflow(workflow)).toEqual({ problems: [{ line: 2, message: expect.stringMatching(refusal) }] });
});
