import { cleanText } from '../../../formats/index.ts';
import type { LessonNote } from '../lesson.ts';
import { LessonError, refuseDamagedLesson } from '../place.ts';
import { withDirections, withoutDirections } from './screen-directions.ts';

/** The texts of a lesson in one language. */
export interface Words {
  readonly title: string;
  readonly summary: string;
  readonly sections: ReadonlyMap<string, Section>;
}

/** The texts of one step. */
export interface Section {
  readonly id: string;
  /** The line of the heading. */
  readonly line: number;
  readonly title: string;
  readonly body: string;
  /** The texts of named things, such as `check ready` or `option two`, each with its line. */
  readonly named: ReadonlyMap<string, { readonly text: string; readonly line: number }>;
  readonly task: string | undefined;
  readonly hints: readonly string[];
  readonly solution: string | undefined;
  readonly result: string | undefined;
  readonly today: string | undefined;
  readonly picture: string | undefined;
  readonly compare: string | undefined;
  readonly notes: readonly LessonNote[];
  /** The same texts without directions for the screen, if they have any. */
  readonly inBook?: Section;
}

const namedLine = /^- (check|unmet|keep|mistake|option|reply|question|ask) ([a-z0-9.-]+): (.+)$/;
const plainLine = /^- (task|hint|solution|result|today|picture|compare): (.+)$/;
const noteHeading = /^### note: (.+)$/;
/** A line that looks like one of these, but has a mistake. */
const almost = /^- (?:check|keep|mistake|option|reply|question|ask|hint|solution|result|today|picture|compare)\b/;

const textsName = 'the texts';

/**
 * Parses `# title`, a summary, and a section `## id: title` for each step. Sections end with lines such as `- check id:
 * …` and `- hint: …`. Several lines `- result:` or `- compare:` are paragraphs.
 */
export function parseWords(source: string): Words {
  refuseDamagedLesson(source, textsName);
  const lines = cleanText(source).split('\n');
  const firstSection = lines.findIndex((line) => line.startsWith('## '));
  const head = (firstSection === -1 ? lines : lines.slice(0, firstSection)).join('\n');
  const title = /^# (.+)$/m.exec(head)?.[1];
  if (title === undefined) throw wrong(1, 'the title is missing (# …)');
  const sections = new Map<string, Section>();
  for (let at = firstSection; at !== -1 && at < lines.length;) {
    const next = lines.findIndex((line, index) => index > at && line.startsWith('## '));
    const end = next === -1 ? lines.length : next;
    const section = parseBothForms(lines.slice(at, end), at + 1);
    if (sections.has(section.id)) throw wrong(section.line, `there are two sections ${section.id}`);
    sections.set(section.id, section);
    at = end;
  }
  return { title, summary: head.replace(/^# .+$/m, '').trim(), sections };
}

/** A mistake in a line of the texts. */
export function wrong(line: number, message: string): LessonError {
  return new LessonError(textsName, line, message);
}

/** The same lines, with those of fenced code blocks empty. */
export function withoutCodeBlocks(lines: readonly string[]): readonly string[] {
  let openFence: string | undefined;
  return lines.map((line) => {
    const fence = /^ *(`{3,}|~{3,})/.exec(line)?.[1];
    const isCode = (openFence ?? fence) !== undefined;
    if (openFence === undefined) openFence = fence;
    else if (fence?.startsWith(openFence)) openFence = undefined;
    return isCode ? '' : line;
  });
}

function parseBothForms(lines: readonly string[], firstLine: number): Section {
  if (!lines.some((line) => line.includes('<screen>'))) return parseSection(lines, firstLine);
  const prose = withoutCodeBlocks(lines);
  const parseWith = (change: (line: string) => string): Section =>
    parseSection(
      lines.map((line, index) => (prose[index] === '' ? line : change(line))),
      firstLine,
    );
  const forBook = (line: string): string =>
    line === lines[0] || namedLine.test(line) ? line : withoutDirections(line);
  return { ...parseWith(withDirections), inBook: parseWith(forBook) };
}

function parseSection(lines: readonly string[], firstLine: number): Section {
  const heading = /^## ([a-z0-9-]+): (.+)$/.exec(lines[0] ?? '');
  if (heading === null) throw wrong(firstLine, `"${lines[0]}" is not "## step: title"`);
  const named = new Map<string, { readonly text: string; readonly line: number }>();
  const plain: Partial<Record<string, string[]>> = {};
  const body: string[] = [];
  const notes: { readonly title: string; readonly lines: string[] }[] = [];
  const prose = withoutCodeBlocks(lines);
  for (const [index, line] of lines.entries()) {
    if (index === 0) continue;
    const [, kind, id, text = ''] = namedLine.exec(line) ?? [];
    const [, field, content = ''] = plainLine.exec(line) ?? [];
    const noteTitle = noteHeading.exec(prose[index] ?? '')?.[1];
    const target = notes.at(-1)?.lines ?? body;
    if (noteTitle !== undefined) notes.push({ title: noteTitle.trim(), lines: [] });
    else if (kind !== undefined) named.set(`${kind} ${id}`, { text, line: firstLine + index });
    else if (field === 'task' && prose[index] === '') target.push(line);
    else if (field !== undefined) (plain[field] ??= []).push(content);
    else if (almost.test(line))
      throw wrong(firstLine + index, `"${line}" is not like "- check id: text" or "- hint: text"`);
    else target.push(line);
  }
  const paragraphs = (field: string) => plain[field]?.join('\n\n');
  return {
    id: heading[1] as string,
    line: firstLine,
    title: heading[2] as string,
    body: body.join('\n').trim(),
    named,
    task: plain['task']?.join('  \n'),
    hints: plain['hint'] ?? [],
    solution: paragraphs('solution'),
    result: paragraphs('result'),
    today: paragraphs('today'),
    picture: paragraphs('picture'),
    compare: paragraphs('compare'),
    notes: notes.map((note) => ({ title: note.title, body: note.lines.join('\n').trim() })),
  };
}
