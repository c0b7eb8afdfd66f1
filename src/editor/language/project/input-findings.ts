/** What a rendering says about its inputs: why it has failed, or which of them did nothing. */
import { say, type Translate } from '../../../base/index.ts';
import type { InputNote, SourcePlace } from '../../../formats/index.ts';
import { isSamePath } from '../../../project/index.ts';
import { describeInputNote } from '../../../why/index.ts';
import { firstContentOf } from '../documents/lines.ts';
import type { Problem } from '../problem.ts';
import { type Finding, lineReader, restOfLine } from './place-findings.ts';
import type { Rendering, SourceTexts } from './renderings.ts';
import { pathBeside } from '../tool-files/node/file-paths.ts';

/** Some messages quote a whole patch. */
const messageCharactersMax = 2000;

/** A source that only the editor can't render has no findings. */
export function placeInputFindings(
  { failure, notes, sourceTexts }: Rendering,
  sourceName: string,
  translate: Translate,
): readonly Finding[] {
  const lineAt = lineReader(sourceTexts);
  const findingAt = (place: SourcePlace, problem: Omit<Problem, 'range'>): readonly Finding[] => {
    const line = lineAt(place);
    return line ? [{ path: place.file, text: line.file.text, problem: { ...problem, range: restOfLine(line) } }] : [];
  };
  if (failure?.place === undefined || failure.isUnsupported)
    return notes
      .filter(({ needsProblem }) => !needsProblem)
      .flatMap((note) =>
        findingAt(note.place, {
          severity: 'information',
          code: 'input-note',
          message: `${describeNote(note, translate)}\n${translate('Rendered for {0}', sourceName)}`,
        }),
      );
  const { unmatchedPatch } = failure;
  const nearMiss = unmatchedPatch && describeInputNote(unmatchedPatch).more;
  const sentences = [
    translate('{0} can’t be rendered.', sourceName),
    ...(unmatchedPatch ? [translate('This patch names no object of the kustomization.')] : []),
    ...(nearMiss ? [say(nearMiss, translate)] : []),
  ];
  return findingAt(failure.place, {
    // `required` and `fail` may be meant: the user of the chart has to set a value.
    severity: failure.message.startsWith('execution error at') ? 'warning' : 'error',
    code: 'tool',
    message: `${sentences.join(' ')}\n${failure.message.slice(0, messageCharactersMax)}`,
  });
}

/**
 * kustomize blames the line that lists a file. While that kustomization is closed and the file is open, the failure is
 * shown in the file, where the user has caused it. openTexts: by path.
 */
export function inOpenFile(finding: Finding, openTexts: SourceTexts): Finding {
  const { problem } = finding;
  const openAs = (wanted: string) => [...openTexts].find(([path]) => isSamePath(path, wanted));
  if (problem.code !== 'tool' || openAs(finding.path) !== undefined) return finding;
  const name = /[^\s"'{}[\],]+\.(ya?ml|json)\b/.exec(finding.text.slice(problem.range.start, problem.range.end))?.[0];
  const [path, text = ''] = (name && openAs(pathBeside(finding.path, name))) || [];
  const line = firstContentOf(text);
  if (path === undefined || line === undefined) return finding;
  return { path, text, problem: { ...problem, range: { start: line.start, end: line.end } } };
}

function describeNote(note: InputNote, translate: Translate): string {
  const { sentence, more } = describeInputNote(note);
  return [sentence, ...(more ? [more] : [])].map((each) => say(each, translate)).join(' ');
}
