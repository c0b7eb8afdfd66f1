import type { Lesson, StepTexts } from './lesson.ts';

/** A word of the course, in one language. */
export interface Term {
  readonly id: string;
  readonly name: string;
  /** The name in the other language. */
  readonly otherName: string;
  /** Korean names that Drydock does not use, and that the search knows. */
  readonly otherSpellings: readonly string[];
  readonly meaning: string;
  /** The kinds and fields of manifests that it explains. */
  readonly inManifests: readonly string[];
  /** An everyday word, such as "request". It is a term only where a text has it in bold. */
  readonly isEveryday: boolean;
}

/** What may follow a Korean noun within its word. */
const particles =
  '(?:은|는|이|가|을|를|의|와|과|도|만|로|으로|에|에서|에게|라고|라는|입니다|마다|부터|까지|보다|처럼|뿐|나|인){0,2}';

/** Reads the tables of glossary.md: English, Korean, what it means in each, and its words in manifests. */
export function parseGlossary(source: string, language: 'en' | 'ko'): readonly Term[] {
  const rows = source.split('\n').filter((line) => line.startsWith('| ') && !line.startsWith('| English |'));
  const spellings = new Map([...source.matchAll(/^- (.+): (.+)$/gm)].map(([, name, others]) => [name, others]));
  return rows.map((row) => {
    const [, marked = '', ko = '', english = '', korean = '', words = ''] = row.split('|').map((cell) => cell.trim());
    const en = marked.replace('°', '');
    return {
      id: en.toLowerCase().replaceAll(' ', '-'),
      ...(language === 'en'
        ? { name: en, otherName: ko, meaning: english }
        : { name: ko, otherName: en, meaning: korean }),
      otherSpellings: spellings.get(ko)?.split(', ') ?? [],
      inManifests: words.match(/\w+/g) ?? [],
      isEveryday: marked !== en,
    };
  });
}

interface TermIndex {
  /** By each name in lowercase. */
  readonly byName: ReadonlyMap<string, Term>;
  readonly pattern: RegExp;
}

const indexes = new WeakMap<readonly Term[], TermIndex>();

function indexTerms(glossary: readonly Term[]): TermIndex {
  const byName = new Map(
    glossary.flatMap((term) => [term.name, term.otherName].map((name) => [name.toLowerCase(), term] as const)),
  );
  const names = [...byName.keys()].toSorted((a, b) => b.length - a.length).join('|');
  // Code, links and placeholders are matched only to be left alone.
  const pattern = new RegExp(
    `\`[^\`]*\`|\\[[^\\][]*\\]\\([^()]*\\)|\\{\\{[^{}]*\\}\\}|\\*\\*([^*]+)\\*\\*|(?<![\\w가-힣/.-])(${names})s?(?=${particles}(?![\\w가-힣-]|\\.js))`,
    'gi',
  );
  return { byName, pattern };
}

/** True for an everyday word that only looks like a term, such as "service" for Service. */
const isEverydayUse = (word: string, { name, otherName, isEveryday }: Term): boolean =>
  isEveryday || (/^[a-z]/.test(word) && [name, otherName].some((each) => /^[A-Z]/.test(each)));

/** Makes the first use of each term in a lesson a link to `term:id`. */
export function withTerms(lesson: Lesson, glossary: readonly Term[]): Lesson {
  const index = indexes.get(glossary) ?? indexTerms(glossary);
  indexes.set(glossary, index);
  const { byName, pattern } = index;
  const mark = (text: string, used: Set<Term>) =>
    text.replace(pattern, (whole, bold: string | undefined, plain: string | undefined) => {
      const word = (bold ?? plain ?? '').toLowerCase();
      const term = byName.get(word) ?? byName.get(word.replace(/s$/, ''));
      if (term === undefined || used.has(term) || (bold === undefined && isEverydayUse(whole, term))) return whole;
      used.add(term);
      return `[${whole}](term:${term.id})`;
    });
  const markTexts = <T extends StepTexts>(texts: T, used: Set<Term>): T => ({
    ...texts,
    body: mark(texts.body, used),
    compare: texts.compare && mark(texts.compare, used),
    result: texts.result && mark(texts.result, used),
    today: texts.today && mark(texts.today, used),
    // A folded note may stay unread, so a later step marks its terms again.
    notes: texts.notes.map((note) => ({ ...note, body: mark(note.body, new Set(used)) })),
  });
  const used = new Set<Term>();
  const steps = lesson.steps.map((step) => {
    const inBook = step.inBook && markTexts(step.inBook, new Set(used));
    return { ...markTexts(step, used), ...(inBook && { inBook }) };
  });
  return { ...lesson, steps };
}

/** The terms that withTerms has marked in the texts of a value. */
export function termsIn(value: object, glossary: readonly Term[]): readonly Term[] {
  const ids = new Set(JSON.stringify(value).match(/(?<=\]\(term:)[\w-]+/g));
  return glossary.filter(({ id }) => ids.has(id));
}
