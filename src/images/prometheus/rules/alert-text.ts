import { GoObject, TemplateError, Templates } from '../../../formats/template/index.ts';
import { QueryError, type ResultSeries } from '../promql/index.ts';
import type { Labels, Work } from '../storage/index.ts';
import { queryFunctions, textMap } from './query-functions.ts';
import { patternFunctions, templateFunctions } from './template-functions.ts';

/** A template can't be paused, so it must be short. */
const limits = { steps: 500, depth: 20, characters: 32 * 1024 };
const patternStepsMax = 20_000;
const queriesMax = 5;
const textLengthMax = 4096;
const variables =
  '{{$labels := .Labels}}{{$externalLabels := .ExternalLabels}}{{$externalURL := .ExternalURL}}{{$value := .Value}}';

/** What the labels and annotations of an alert can show. */
export interface TemplateData {
  readonly labels: Labels;
  readonly externalLabels: Labels;
  readonly value: number;
  /** Runs a query at the time of the evaluation. Throws QueryError. */
  query(text: string): Work<readonly ResultSeries[]>;
}

/** A plain string, or a template that expands for one alert at a time. */
export type AlertTemplate = string | ((data: TemplateData) => Work<string>);

/** Parses the text of a label or an annotation. Throws TemplateError. Errors of the result become its text. */
export function parseTemplate(alertName: string, text: string): AlertTemplate {
  if (!text.includes('{{')) return text;
  if (text.length > textLengthMax)
    throw new TemplateError(`the lab's Prometheus reads templates of at most ${textLengthMax} characters`);
  const name = `__alert_${alertName}`;
  let patternSteps = 0;
  const spend = (steps: number): void => {
    patternSteps += steps;
    if (patternSteps > patternStepsMax) throw new Error("patterns take too long for the lab's Prometheus");
  };
  const results = new Map<string, readonly ResultSeries[] | QueryError>();
  const missing: string[] = [];
  const resultOf = (query: string): readonly ResultSeries[] => {
    const result = results.get(query);
    if (result instanceof QueryError) throw new Error(result.message);
    if (result !== undefined) return result;
    if (results.size < queriesMax) missing.push(query);
    throw new Error(`the lab's Prometheus runs at most ${queriesMax} queries for a template`);
  };
  const functions = { ...templateFunctions, ...patternFunctions(spend), ...queryFunctions(resultOf) };
  const templates = new Templates({ functions, limits });
  templates.parse(name, variables + text);
  // A query must be able to pause. So the template stops at each new query, and starts again with its result.
  return function* (data) {
    results.clear();
    for (;;) {
      patternSteps = 0;
      const expanded = execute(templates, name, data);
      const query = missing.pop();
      if (query === undefined) return expanded;
      results.set(query, yield* resultOrError(data.query(query)));
    }
  };
}

function execute(templates: Templates, name: string, { labels, externalLabels, value }: TemplateData): string {
  const fields = { Labels: textMap(labels), ExternalLabels: textMap(externalLabels), ExternalURL: '', Value: value };
  try {
    return templates.execute(name, new GoObject('struct', 'struct', fields));
  } catch (error) {
    if (!(error instanceof TemplateError)) throw error;
    return `<error expanding template: error executing template ${name}: ${error.message}>`;
  }
}

function* resultOrError<T>(query: Work<T>): Work<T | QueryError> {
  yield;
  try {
    return yield* query;
  } catch (error) {
    if (!(error instanceof QueryError)) throw error;
    return error;
  }
}
