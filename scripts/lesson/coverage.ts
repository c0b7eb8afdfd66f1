import { type Course, type DocumentSection, type Lesson, parseDocuments } from '../../src/editor/lessons/index.ts';
import { readCourseFile } from './course.ts';

/** The text of coverage.md. Throws if a concept has no home, or if a lesson names a concept that does not exist. */
export function coverageOf({ coming }: Course, lessons: readonly Lesson[]): string {
  const taught = lessons.flatMap(({ id, steps }) =>
    steps.map((step) => ({ name: `[${id}](${id}/en.md): ${step.id}`, covers: step.covers })),
  );
  const homes = [...taught, ...[...coming].map(([id, { covers }]) => ({ name: `${id}: *coming*`, covers }))];
  const documents = parseDocuments(readCourseFile('concepts.yaml'), 'ko');
  const known = new Set<string>();
  const lines: string[] = [];
  for (const [chapter, document] of documents.entries()) {
    lines.push('', `## ${chapter}. ${document.title}`, '', '| heading | concept | lesson and step |', '|---|---|---|');
    for (const { title: heading, concepts } of withSubsections(document)) {
      for (const [index, [id, description]] of [...concepts].entries()) {
        known.add(id);
        const names = homes.filter(({ covers }) => covers.includes(id)).map(({ name }) => name);
        if (names.length === 0) throw new Error(`concepts.yaml: no lesson covers "${id}"`);
        lines.push(`| ${index === 0 ? heading : ''} | ${description} | ${names.join(', ')} |`);
      }
    }
  }
  const unknown = homes.flatMap(({ covers }) => covers).find((id) => !known.has(id));
  if (unknown !== undefined) throw new Error(`concepts.yaml has no concept "${unknown}"`);
  const count = new Set(taught.flatMap(({ covers }) => covers)).size;
  return [
    '# Where the course teaches what',
    '',
    `Lessons teach ${count} of the ${known.size} concepts of the five study documents.${coming.size === 0 ? '' : ' The others belong to lessons that are coming.'}`,
    '',
    '`npm run lesson -- coverage` makes this page from `concepts.yaml` and the `covers` of each step.',
    ...lines,
    '',
  ].join('\n');
}

const withSubsections = (section: DocumentSection): readonly DocumentSection[] => [
  section,
  ...section.sections.flatMap(withSubsections),
];
