import { literally } from '../../base/index.ts';
import type { Passage, TermView } from '../protocol/index.ts';
import { passageText, proseOf } from './passage-text.ts';

/**
 * The passage that explains a topic best. Undefined if none names it. A topic with a dot is a field, such as
 * `.replicas`, and has to be there as it is written. A kind or a concept may have its name from the glossary.
 */
export function findPassage(
  passages: readonly Passage[],
  topic: string,
  glossary: readonly TermView[],
): Passage | undefined {
  const isField = topic.includes('.');
  const pattern = isField ? fieldPattern(topic) : conceptPattern(topic, glossary);
  const count = (text: string) => text.match(pattern)?.length ?? 0;
  const scoreOf = (passage: Passage): number => {
    const prose = proseOf(passage).replaceAll(/\]\([^()]*\)/g, ']');
    const isIn = (markup: RegExp) => count(prose.match(markup)?.join(' ') ?? '') > 0;
    const signs: readonly (readonly [holds: boolean, weight: number])[] = [
      [passage.kind !== 'quiz', 16],
      [count(`${passage.title} ${prose}`) > 0, 8], // not only in a file or a command
      [isField && isIn(/`+[^`]+`+/g), 4], // `type` is an everyday word too
      [count(passage.title) > 0, 1],
      [passage.kind === 'reading', 1.5],
      [isIn(/\*\*[^*]+\*\*/g), 1], // a term is bold where it is introduced
    ];
    return signs.reduce((sum, [holds, weight]) => sum + (holds ? weight : 0), Math.min(count(prose), 4) / 4);
  };
  return passages
    .filter((passage) => count(`${passage.title} ${passageText(passage)}`) > 0)
    .sort((a, b) => scoreOf(b) - scoreOf(a))[0];
}

const fieldPattern = (path: string): RegExp => new RegExp(`\\b${literally(path.split('.').at(-1) ?? '')}\\b`, 'g');

function conceptPattern(topic: string, glossary: readonly TermView[]): RegExp {
  const translations = glossary.filter(({ otherName }) => otherName.toLowerCase() === topic.toLowerCase());
  const names = [topic, topic.replace(/y$/, 'ies'), ...translations.map(({ name }) => name)];
  return new RegExp(`(?<![a-z가-힣])(?:${names.map(literally).join('|')})(?:e?s)?(?![a-z])`, 'gi');
}
