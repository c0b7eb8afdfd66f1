import { closest } from '../../src/base/index.ts';
import type { CourseLessonView, CourseView, TermView } from '../../src/editor/protocol/index.ts';
import { searchKey, splitWords } from './search-key.ts';
import { type FoundPassage, positionsOf, searchPassages, withSnippet } from './search-passages.ts';
import { subjectOf } from './search-question.ts';

/** What a search has found. The best lesson is first. */
export interface SearchResult {
  readonly lessons: readonly CourseLessonView[];
  readonly terms: readonly TermView[];
  /** The query asks about the certification exams. */
  readonly isAboutExams: boolean;
  /** The best passages of one of the lessons. If only its keywords match, its first reading. */
  passagesOf(lesson: CourseLessonView): readonly FoundPassage[];
}

/** The rest of a longer query is ignored, because the number of its phrases grows quadratically. */
const queryLengthMax = 120;
const passagesPerLessonMax = 2;

/** No lesson is about the exams, so these words lead to the page *Practise*. A plain "certificate" or 자격 증명 does not. */
const examWords = /\b(?:ckad?|exams?|mock|certifi(?:cations?|ed))\b|자격증(?!명)|시험|모의 ?고사|기출/;

/** Beside another keyword these hardly count: `kubectl get pvc` is about claims, and `spec.replicas` about replicas. */
const generalKeys: ReadonlySet<string> = new Set(
  `kubectl kubernetes k8s docker get create delete kind spec status metadata template pod container node service cluster
  resource controller error failed no etcd 쿠버네티스 도커 파드 컨테이너 노드 서비스 클러스터 리소스 컨트롤러 상태 설정`
    .split(/\s+/)
    .map(searchKey),
);

/**
 * Finds lessons by a whole keyword, an exact phrase, parts of keywords, titles, descriptions and texts, in this order,
 * and glossary terms by their name in either language.
 */
export function searchCourse(
  { lessons, glossary }: Pick<CourseView, 'lessons' | 'glossary'>,
  input: string,
): SearchResult {
  const keywords = indexes.get(lessons) ?? indexKeywords(lessons, glossary);
  indexes.set(lessons, keywords);
  const names = new Set(
    [...keywords.values(), ...glossary.map(keysOf), lessons.map(({ title }) => searchKey(title))].flat(),
  );
  const typed = input.trim().slice(0, queryLengthMax).normalize('NFKC').toLowerCase();
  const query = subjectOf(typed, (text) => names.has(searchKey(text)));
  // Many lessons use a command, and the keywords know which one teaches it.
  const isPhrase = query.includes(' ') && !/^(kubectl|docker) /.test(query);
  const key = searchKey(query);
  const phrases = phrasesOf(query);
  const terms = glossary.filter((term) => keysOf(term).some((name) => containsPart(name, key)));
  const translations = terms.filter((term) => keysOf(term).includes(key)).map(({ name }) => name.toLowerCase());
  const count = (text: string) => Math.max(...[query, ...translations].map((word) => positionsOf(word, text).length));
  const words = [...new Set(splitWords(query).map(withoutParticle))].filter((word) => word.length > 1);
  const hasAllWords = (text: string) => words.length > 1 && words.every((word) => positionsOf(word, text).length > 0);
  const ranked = [...keywords].map(([lesson, keys]) => ({
    lesson,
    ranks: [
      Number(keys.includes(key) || searchKey(lesson.title) === key),
      Number([query, ...translations].map(searchKey).includes(topicKeyOf(lesson))),
      ...[lesson.title, textOf(lesson)].map((text) => (isPhrase ? count(text) : 0)),
      Math.max(0, ...keys.map((keyword) => partialScore(keyword, key, phrases))),
      count(lesson.title),
      count(lesson.summary),
      count(textOf(lesson)),
      Number(keys.some((keyword) => phrases.has(keyword))),
      lesson.passages.filter(({ text }) => hasAllWords(text)).length,
    ],
  }));
  const found = ranked
    .filter(({ ranks }) => ranks.some((rank) => rank > 0))
    .sort((a, b) => b.ranks.map((rank, at) => rank - (a.ranks[at] ?? 0)).find((difference) => difference !== 0) ?? 0)
    .map(({ lesson }) => lesson);
  const isAboutExams = examWords.test(typed);
  return {
    terms,
    isAboutExams,
    lessons: found.length > 0 || isAboutExams ? found : findMistyped(keywords, key),
    passagesOf: (lesson) => bestPassages(lesson, [...new Set([query, ...translations, ...words])]),
  };
}

function bestPassages({ id, passages }: CourseLessonView, words: readonly string[]): readonly FoundPassage[] {
  const found = searchPassages(passages, words);
  // Another variant mostly says the same.
  const own = found.filter(({ lessonId }) => lessonId === id);
  if (found.length > 0) return (own.length > 0 ? own : found).slice(0, passagesPerLessonMax);
  const reading = passages.find(({ isReading }) => isReading);
  return reading === undefined ? [] : [withSnippet(reading, [])];
}

type KeywordIndex = ReadonlyMap<CourseLessonView, readonly string[]>;

/** Every key press searches the same lessons again. */
const indexes = new WeakMap<readonly CourseLessonView[], KeywordIndex>();

/** A lesson's title begins with its topic. */
const topicKeyOf = ({ title }: CourseLessonView): string => searchKey(title.split(':')[0] ?? '');
const textOf = ({ id, passages }: CourseLessonView): string =>
  [id, ...passages.flatMap(({ title, text }) => [title, text])].join(' ');
const keysOf = ({ name, otherName, otherSpellings = [] }: TermView): readonly string[] =>
  [name, otherName, ...otherSpellings].map(searchKey);

/** The search keys of each lesson's keywords, with their translations from the glossary. */
function indexKeywords(lessons: readonly CourseLessonView[], glossary: readonly TermView[]): KeywordIndex {
  const termKeys = glossary.map(keysOf);
  const withTranslations = (key: string) => [key, ...termKeys.filter((keys) => keys.includes(key)).flat()];
  return new Map(lessons.map((lesson) => [lesson, lesson.keywords.map(searchKey).flatMap(withTranslations)]));
}

const withoutParticle = (word: string): string => word.replace(/(이?란|에서|[은는이가을를의와과들])$/, '');

/** The search keys of all runs of consecutive words, also without a Korean particle at their end. */
function phrasesOf(query: string): ReadonlySet<string> {
  const words = splitWords(query);
  const phrases = words.flatMap((_, start) =>
    words.slice(start).map((_word, more) => words.slice(start, start + more + 1).join('')),
  );
  return new Set(phrases.flatMap((phrase) => [phrase, withoutParticle(phrase)]).map(searchKey));
}

/** Above 1 if the query contains the keyword, below 1 if it is a part of the keyword, else 0. Longer matches score higher. */
function partialScore(keyword: string, key: string, phrases: ReadonlySet<string>): number {
  // Korean compounds are often written without spaces. Six letters are two or three syllables.
  const isInCompound = keyword.length >= 6 && key.includes(keyword) && /\p{Script=Hangul}/u.test(keyword);
  if (!generalKeys.has(keyword) && (phrases.has(keyword) || isInCompound)) {
    const isVerb = key.startsWith(`kubectl${keyword}`); // `kubectl scale deployment` is about scaling
    return 1 + keyword.length + (isVerb ? queryLengthMax : 0);
  }
  if (generalKeys.has(key) || !containsPart(keyword, key)) return 0;
  return (key.length / keyword.length) * (keyword.startsWith(key) ? 1 : 0.5);
}

/** A short part counts only at the start: `rc` does not mean `resource`. */
const containsPart = (whole: string, part: string): boolean =>
  part.length > 3 ? whole.includes(part) : part !== '' && whole.startsWith(part);

function findMistyped(keywords: KeywordIndex, key: string): readonly CourseLessonView[] {
  const meant = key.length > 3 ? closest(key, [...keywords.values()].flat()) : undefined;
  return [...keywords].filter(([, keys]) => meant !== undefined && keys.includes(meant)).map(([lesson]) => lesson);
}
