import { shortText, type Translate } from '../../../base/index.ts';
import type { ManifestDocument } from '../documents/document.ts';
import { type Line, linesOf } from '../documents/lines.ts';
import { indexStartingAt, isInFlow, isInString, type Outline, outlineOf } from '../documents/spans.ts';
import { type Fix, insertion, type Problem, problemsMax, quote } from '../problem.ts';

/** A `frame` is never a part of a manifest. A `command` or a `sentence` may be a value that has lost its indentation. */
type LeftoverKind = 'frame' | 'command' | 'sentence' | 'omission';

/** The lines around a manifest on a web page. */
const patterns: readonly (readonly [LeftoverKind, RegExp])[] = [
  ['frame', /^(?:`{3,}|~{3,})|^(?:<\/?(?:pre|code)\b[^<>]*>)+$/],
  ['frame', /^(?:[$%\u276f] |PS [^>]*>|\[?[\w.-]+@[\w.-]+[ :][^#$]*[#$](?: |$)|[A-Z]:\\[^>]*>)/],
  ['frame', /^(?:EO[FTL]|END|_EOF_?)$|^@["']$|^["']@(?: |$)|^[\w.]+\/[\w.-]+ (?:created|configured|unchanged)$/],
  ['frame', /^(?:(?:ya?ml|copy|copied!?|code|edit|to clipboard|코드|복사(?:하기)?|편집) ?){1,4}$/i],
  ['command', /^(?:> |sudo )?(?:kubectl|k|cat|tee|vim?|nano|helm|minikube) |^(?:[\w./-]+\.ya?ml|\d+|bash|shell)$/],
  ['sentence', /^(?:[^\0-\x7f]|[A-Za-z]\S*(?: +\S+){3})[^#]*$/],
];
const omission = /^(?:\.{3,}|\u2026+)$/;
const wordyOmission = /^[([<]?(?:\.{2,}|\u2026|생략|중략|snip\b)/;

interface Leftover {
  readonly line: Line;
  readonly kind: LeftoverKind;
  /** True between two fields of an object, or right after a block scalar. */
  isInside: boolean;
}

/** Finds the lines that were copied together with a manifest, but are no part of it. A line with a key is never one. */
export function findLeftovers({ text, yaml }: ManifestDocument, translate: Translate): readonly Problem[] {
  const rootColumn = /^( *)["']?(?:apiVersion|kind)["']?:/im.exec(text)?.[1]?.length ?? 0;
  const leftovers: Leftover[] = [];
  let outline: Outline | undefined;
  /** The number of leftovers above the last line of YAML. */
  let passed: number | undefined;
  for (const line of linesOf(text)) {
    if (line.content.startsWith('#')) continue;
    const kind = kindOf(line, rootColumn, yaml.errors.length > 0);
    if (kind !== undefined) outline ??= outlineOf(text);
    if (
      kind &&
      outline &&
      !isInString(outline, line.start) &&
      !isInFlow(outline, line.lineStart - 1) &&
      !endsScriptText(text, line, outline)
    ) {
      const isInside = outline.spans[indexStartingAt(outline.spans, line.lineStart - 1)]?.kind === 'block';
      if (leftovers.push({ line, kind, isInside }) === problemsMax) break;
      continue;
    }
    if (passed !== undefined && !line.content.startsWith('apiVersion'))
      for (const leftover of leftovers.slice(passed)) leftover.isInside = true;
    passed = leftovers.length;
  }
  return leftovers.map((leftover) => toProblem(leftover, translate));
}

/** True if the line ends a here-document that a script in the manifest has begun. It then only lacks its indentation. */
function endsScriptText(text: string, { content, lineStart }: Line, outline: Outline): boolean {
  if (!/^\w+$/.test(content)) return false;
  const last = text.lastIndexOf(content, lineStart - 1);
  return last > 0 && /<<-? *["'\\]?$/.test(text.slice(Math.max(0, last - 8), last)) && isInString(outline, last);
}

function kindOf({ content, start, lineStart }: Line, rootColumn: number, isBroken: boolean): LeftoverKind | undefined {
  if (/:(\s|$)/.test(content)) return undefined;
  // At the start of the last line, three dots are YAML's own mark for the end.
  if (omission.test(content) ? isBroken || start > lineStart : isBroken && wordyOmission.test(content))
    return 'omission';
  if (start - lineStart > rootColumn) return undefined;
  return patterns.find(([, pattern]) => pattern.test(content.slice(0, 300)))?.[0];
}

function toProblem({ line, kind, isInside }: Leftover, translate: Translate): Problem {
  const { content, start, end, lineStart, next } = line;
  const isManual = isInside && (kind === 'command' || kind === 'sentence');
  const problem = (message: string, fix: Fix): Problem => ({
    range: { start, end },
    severity: 'error',
    code: 'not-yaml',
    message,
    fix: { ...fix, isManual },
  });
  if (kind === 'sentence')
    return problem(translate('This line is a sentence, not YAML.'), {
      title: translate('Make it a comment'),
      edits: [insertion(start, '# ')],
    });
  const message =
    kind === 'omission'
      ? translate('This line stands for lines that were left out. It is not part of the manifest.')
      : translate('This line was copied with the manifest, but is not part of it.');
  return problem(message, {
    title: translate('Remove the line {0}', quote(shortText(content, 40))),
    edits: [{ range: { start: lineStart, end: next }, newText: '' }],
  });
}
