import { expect, it } from 'vitest';
import { inEnglish, say } from '../../../src/base/index.ts';
import { describeField } from '../../../src/editor/lessons/checks/shared/field-words.ts';
import { type LessonStep, noProgress } from '../../../src/editor/lessons/index.ts';
import { withCompared } from '../../../src/editor/lessons/session/learner-input.ts';

const comparedWith = (text: string) =>
  withCompared({ ...noProgress, texts: { 'why/': text } }, { id: 'why' } as LessonStep).compared;

it.each([
  '',
  '.',
  '. . . ?',
  '1 22 345',
  'ok',
  'a b c d',
  'aaa bbb ccc',
  'no no no',
  'ㅋㅋㅋ',
  'ㅁㄴ ㅇㄹ ㅎㅗ',
  '몰라요',
])('“%s” is no explanation', (text) => expect(comparedWith(text)).toEqual([]));

it.each([
  'It comes back.',
  '컨트롤러가 만든다',
  '파드를다시만든다',
  'ReplicaSet이 다시 만듦',
  '다시 만듭니다'.normalize('NFD'),
])('“%s” can be compared', (text) => expect(comparedWith(text)).toEqual(['why']));

it.each([
  ['spec.template.spec.containers.0.image', 'the image'],
  ['spec.containers.1.resources.limits.memory', 'the limit for memory'],
  ['metadata.labels.app\\.kubernetes\\.io/name', 'the label “app.kubernetes.io/name”'],
  ['data.default\\.conf', 'the key “default.conf”'],
  ['data.image', 'the key “image”'],
  ['metadata.labels.port', 'the label “port”'],
  ['spec.tls.0.secretName', 'the field “secretName”'],
  ['spec.accessModes.0', 'the field “accessModes”'],
])('a check calls %s “%s”', (path, words) => expect(say(describeField(path), inEnglish)).toBe(words));
