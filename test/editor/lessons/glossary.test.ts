import { describe, expect, it } from 'vitest';
import { readGlossary } from '../../../scripts/lesson/course.ts';
import { parseLesson, withTerms } from '../../../src/editor/lessons/index.ts';

function marked(text: string, language: 'en' | 'ko'): string | undefined {
  const lesson = parseLesson('id: x\nminutes: 5\nsteps: [{ id: one, type: recap }]', `# X\n## one: One\n${text}`);
  return withTerms(lesson, readGlossary(language)).steps[0]?.body;
}

describe('a term of the glossary', () => {
  it.each([
    ['at its first use', 'Pods and a pod', '[Pods](term:pod) and a pod'],
    ['by its longest name', 'a worker node', 'a [worker node](term:worker-node)'],
    [
      'not in code, links or other words',
      '`pod` [pod](files/pod) tripod node-1',
      '`pod` [pod](files/pod) tripod node-1',
    ],
    [
      'as a whole if it is a namespace of Linux',
      'user namespaces, a Linux namespace',
      '[user namespaces](term:user-namespace), a [Linux namespace](term:linux-namespace)',
    ],
    ['only with its capital if it is a kind', 'a service, a Service', 'a service, a [Service](term:service)'],
    ['only in bold if it is an everyday word', 'limit, **limit**', 'limit, [**limit**](term:limit)'],
  ])('is underlined %s', (_, text, expected) => expect(marked(text, 'en')).toBe(expected));

  it('may have a Korean particle, but is not a part of another word', () =>
    expect(marked('무엇인가요? 포트폴리오, **파드**가 노드에서는', 'ko')).toBe(
      '무엇인가요? 포트폴리오, [**파드**](term:pod)가 [노드](term:node)에서는',
    ));

  it('has a meaning in both languages, and a name that needs no escaping', () => {
    expect(
      readGlossary('ko').filter(({ name, meaning }) => !/^[\w가-힣 -]+$/.test(name) || !meaning.endsWith('다.')),
    ).toEqual([]);
    expect(
      readGlossary('en').filter(({ name, meaning }) => !/^[\w -]+$/.test(name) || !/^[ -~]+\.$/.test(meaning)),
    ).toEqual([]);
  });
});
