/** Renders a chart for the editor, and puts what is wrong on the lines of its templates. */
import { messageOf, type Translate } from '../../../base/index.ts';
import {
  type Chart,
  ChartError,
  type ChartFiles,
  loadChart,
  missingDependencies,
  nodeChartHost,
  type Place,
  type RenderedFile,
  renderFiles,
  sortManifests,
} from '../../../tools/helm/index.ts';
import { type Problem, shift, type TextRange } from '../problem.ts';
import { createTextFile, type TextFile } from '../text-file.ts';

/** What `helm template` makes of a chart, with its own values. */
export interface Rendering {
  readonly chart?: Chart;
  readonly files: readonly RenderedFile[];
  readonly notes: string;
  /** Of templates that were left out, so that the others could be rendered. */
  readonly errors: readonly ChartError[];
  /** Why nothing could be rendered. */
  readonly failure?: ChartError;
}

/** What `helm template` calls a release without a name. */
const release = { name: 'release-name', namespace: 'default' };
const errorsMax = 10;

/** Never throws. Unlike Helm, it goes on after a template has failed. */
export function renderForEditor(given: ChartFiles, translate: Translate): Rendering {
  const files = new Map(given);
  const errors: ChartError[] = [];
  for (let first: Chart | undefined; ;) {
    try {
      const chart = loadChart(files, nodeChartHost);
      first ??= chart;
      const missing = missingDependencies(chart);
      if (missing.length > 0)
        throw new ChartError(translate('The chart lacks {0}. Run `helm dependency build`.', missing.join(', ')));
      return { ...renderFiles(chart, { host: nodeChartHost, release }), chart: first, errors };
    } catch (thrown) {
      const error = thrown instanceof ChartError ? thrown : new ChartError(messageOf(thrown));
      const file = error.places.at(-1)?.file ?? '';
      // A chart that has used up its time would do so again in the next template.
      const mayGoOn =
        isRendered(file) && !!files.get(file)?.length && !/exceeded maximum|too much time/.test(error.message);
      if (!mayGoOn || errors.length === errorsMax)
        return { ...(first && { chart: first }), files: [], notes: '', errors, failure: error };
      errors.push(error);
      files.set(file, new Uint8Array());
    }
  }
}

/** True for a template that has an output of its own. */
const isRendered = (file: string): boolean => /(^|\/)templates\/(.*\/)?[^_/][^/]*$/.test(file);

/** The problems of one file of the chart. `findProblems` checks manifests. */
export function chartProblems(
  { files, errors, failure }: Rendering,
  file: string,
  text: string,
  findProblems: (text: string) => readonly Problem[],
  translate: Translate,
): readonly Problem[] {
  const source = createTextFile(text);
  const isHere = (place: Place) => place.file === file;
  const problemsOf = (error: ChartError): readonly Problem[] => {
    // `required` and `fail` may be meant: the user of the chart has to set a value.
    const severity = error.message.startsWith('execution error at') ? 'warning' : 'error';
    const place = error.places.find(isHere);
    return place
      ? [{ range: rangeOf(source, place), severity, code: 'template', message: plainError(error.message, translate) }]
      : [];
  };
  const problems = [...errors, ...(failure ? [failure] : [])].flatMap(problemsOf);
  if (failure !== undefined && !failure.places.some(isHere) && isRendered(file)) {
    const message = translate('The chart cannot be rendered: {0}', failure.message);
    problems.push({ range: rangeOf(source, { file }), severity: 'warning', code: 'template', message });
  }
  const rendered = files.find((one) => one.file === file);
  if (rendered !== undefined) {
    const output = createTextFile(rendered.text);
    const ofManifests = findProblems(rendered.text).map((problem) =>
      inTemplate(problem, rendered, output, source, translate),
    );
    problems.push(...(ofManifests.length > 0 ? ofManifests : helmRefusal(rendered).flatMap(problemsOf)));
  }
  // A loop makes the same mistake many times.
  return [...new Map(problems.map((problem) => [`${problem.range.start} ${problem.code}`, problem])).values()];
}

function helmRefusal(rendered: RenderedFile): readonly ChartError[] {
  try {
    sortManifests([rendered], () => undefined);
    return [];
  } catch (error) {
    return [
      new ChartError(messageOf(error), ...(error instanceof ChartError ? error.places : []), { file: rendered.file }),
    ];
  }
}

/** Moves a problem of the output to the line that has written it. Its fix stays if it changes only the template's own text. */
function inTemplate(
  problem: Problem,
  rendered: RenderedFile,
  output: TextFile,
  source: TextFile,
  translate: Translate,
): Problem {
  const lineNumber = output.placeAt(problem.range.start).line + 1;
  const place = rendered.placeOf(lineNumber);
  const from = rangeOf(output, { file: '', line: lineNumber });
  const to = rangeOf(source, { file: '', line: (place.file === rendered.file && place.line) || 1 });
  const line = output.text.slice(from.start, from.end);
  const isCopied = ({ start, end }: TextRange) =>
    start >= from.start && end <= from.end && source.text.startsWith(output.text.slice(from.start, end), to.start);
  const { fix, ...plain } = problem;
  if (isCopied(problem.range))
    return shift(fix?.edits.every(({ range }) => isCopied(range)) ? problem : plain, to.start - from.start);
  const lacksBreak = /^\s*\{\{-[^}]*\|\s*indent\b/.test(source.text.slice(to.end, to.end + 500));
  const words = lacksBreak
    ? translate('`{{-` removes the line break before it. Use `nindent` in place of `indent`.')
    : problem.message;
  return { ...plain, range: to, message: `${words}\n${translate('Rendered as: {0}', line.slice(0, 200))}` };
}

/** From a place to the end of its action. Without a column, the whole line. */
function rangeOf(file: TextFile, { line = 1, column }: Place): TextRange {
  // An error at the end of the text may be on an empty line.
  const last = file.placeAt(file.text.trimEnd().length).line;
  const lineStart = file.offsetAt({ line: Math.min(line - 1, last), character: 0 });
  const text = file.text.slice(lineStart, file.offsetAt({ line: Math.min(line, last + 1), character: 0 })).trimEnd();
  if (column === undefined || column > text.length)
    return { start: lineStart + text.search(/\S|$/), end: lineStart + text.length };
  // Go points into the middle of a chain such as .Values.a.b
  const start = text.slice(Math.max(0, column - 200), column - 1).match(/[\w$.]*$/)?.[0].length ?? 0;
  return {
    start: lineStart + column - 1 - start,
    end: lineStart + column - 1 + text.slice(column - 1).search(/ ?-?\}\}|$/),
  };
}

/** Plain words for the usual errors, and then Helm's own. */
function plainError(message: string, translate: Translate): string {
  const [, chain = '', field = ''] =
    /at <([^<>]*)>:\s+(?:nil pointer evaluating \S.*\.|can't evaluate field )(\w+)/.exec(message) ?? [];
  const missing = chain.slice(0, Math.max(0, chain.lastIndexOf(`.${field}`)));
  const unknown = /function "(\w+)" not defined/.exec(message)?.[1];
  const unnamed = /no template "(.*?)" associated/.exec(message)?.[1];
  const required = /chart\.metadata\.(\w+) is required/.exec(message)?.[1];
  const words = [
    required && translate('The field {0} is missing.', required),
    /^\.(Values|Release|Chart)\b/.test(chain) &&
      (message.includes('nil pointer') ? /^\.\w+$/.test(missing) : missing === '') &&
      translate('Inside `with` and `range`, the dot is another value. Write `{0}`.', `$${chain}`),
    missing !== '' &&
      message.includes('nil pointer') &&
      translate('`{0}` has no value, so it has no `{1}`.', missing, field),
    unknown && translate('There is no function `{0}`. A value begins with a dot, and a string needs quotes.', unknown),
    unnamed && translate('No template has the name `{0}`.', unnamed),
    message.includes('unexpected EOF') && translate('An `if`, `with`, `range` or `define` has no `end`.'),
  ].find(Boolean);
  return words ? `${words}\n${message}` : message;
}
