import { shortText } from '../../base/index.ts';
import type { ManifestDocument } from '../documents/document.ts';
import { type Line, linesOf } from '../documents/lines.ts';
import { isInFlow, isInString, type Outline, outlineOf } from '../documents/spans.ts';
import { type Fix, insertion, type Problem, problemsMax, quote, type Translate } from '../problem.ts';

/** Lines around a manifest on a web page. None of them is a field. */
const aroundManifest = [
  // the fence of Markdown, and the tags of HTML
  /^(?:`{3,}|~{3,})[^:]*$|^`{3,}ya?ml\b|^(?:<\/?(?:pre|code)\b[^<>]*>)+$/,
  // a prompt, a command or its output
  /^(?:[$%>\u276f] |PS [^>]*>|\[?[\w.-]+@[\w.-]+[ :][^#$]*[#$](?: |$)|[A-Z]:\\[^>]*>)/,
  /^(?:sudo )?(?:kubectl|k|cat|tee|vim?|nano|helm|minikube) [^\s:]/,
  /^(?:EO[FTL]|END|_EOF_?)$|^@["']$|^["']@(?: |$)|^[\w.]+\/[\w.-]+ (?:created|configured|unchanged)$/,
  // a caption, a file name, or a line number on a line of its own
  /^(?:(?:ya?ml|bash|shell|copy|copied!?|code|edit|to clipboard|코드|복사(?:하기)?|편집) ?){1,4}$/i,
  /^[\w./-]+\.ya?ml$|^\d+$/,
];
const omission = /^(?:\.{3,}|\u2026+)$/;
const wordyOmission = /^[([<]?(?:\.{2,}|\u2026|생략|중략|snip\b)[^:]*$/;
/** A line without a colon that has several words, or starts with a letter that no field has. */
const sentence = /^(?:[^\0-\x7f]|[A-Za-z]\S*(?: +\S+){3})/;

/** Finds the lines that were copied together with a manifest, but are no part of it. */
export function findLeftovers({ text, yaml }: ManifestDocument, translate: Translate): readonly Problem[] {
  const rootColumn = /^( *)["']?(?:apiVersion|kind)["']?:/im.exec(text)?.[1]?.length ?? 0;
  const isBroken = yaml.errors.length > 0;
  const problems: Problem[] = [];
  let outline: Outline | undefined;
  for (const line of linesOf(text)) {
    const problem = problemOf(line, line.start - line.lineStart <= rootColumn, isBroken, translate);
    if (problem === undefined) continue;
    outline ??= outlineOf(text);
    if (!isInString(outline, line.start) && !isInFlow(outline, line.lineStart - 1)) problems.push(problem);
    if (problems.length === problemsMax) break;
  }
  return problems;
}

function problemOf(line: Line, isAtRoot: boolean, isBroken: boolean, translate: Translate): Problem | undefined {
  const { content, start, end, lineStart, next } = line;
  const problem = (message: string, fix: Fix): Problem => ({
    range: { start, end },
    severity: 'error',
    code: 'not-yaml',
    message,
    fix,
  });
  const removal = (): Fix => ({
    title: translate('Remove the line {0}', quote(shortText(content, 40))),
    edits: [{ range: { start: lineStart, end: next }, newText: '' }],
  });
  // At the start of the last line, three dots are YAML's own mark for the end.
  if (omission.test(content) ? isBroken || start > lineStart : isBroken && wordyOmission.test(content))
    return problem(
      translate('This line stands for lines that were left out. It is no part of the manifest.'),
      removal(),
    );
  if (!isAtRoot) return undefined;
  if (aroundManifest.some((pattern) => pattern.test(content.slice(0, 300))))
    return problem(translate('This line was copied with the manifest, but is no part of it.'), removal());
  if (!sentence.test(content) || /[:#]/.test(content)) return undefined;
  return problem(translate('This line is a sentence, and no YAML.'), {
    title: translate('Make it a comment'),
    edits: [insertion(start, '# ')],
  });
}
