import { describe, expect, it } from 'vitest';
import { chooseLanguage, parseLink } from '../../../src/editor/web/page/link.ts';

describe('a link to the site', () => {
  it.each([
    ['?lesson=first-app&step=run&lang=ko', { lesson: 'first-app', step: 'run', language: 'ko' }],
    ['?step=run&lang=de&folder=/tmp', { malformed: 'lesson' }],
    ['?lesson=../../home&step=run', { malformed: 'lesson' }],
    ['?lesson=pods&step=https://example.com/', { lesson: 'pods', malformed: 'step' }],
    ['?lesson=pods%0A', { malformed: 'lesson' }],
    ['?lesson=pods', { lesson: 'pods' }],
    ['?lesson=teacher.week-1&code=7K3M-Q9XA', { lesson: 'teacher.week-1' }],
    ['?lesson=teacher...', { malformed: 'lesson' }],
    ['?code=7k3m-Q9XA&lang=ko', { code: '7k3m-Q9XA', language: 'ko' }],
    ['?code=[x](command:x)', { malformed: 'code' }],
    ['?lang=de&folder=/tmp', {}],
  ])('reads %s', (query, link) => expect(parseLink(query)).toEqual(link));

  it("takes the first of the browser's languages that Drydock speaks", () =>
    expect(chooseLanguage([undefined, 'kok-IN', 'KO-kr', 'en'])).toBe('ko'));
});
