import { type Message, message, say, type Translate, withoutControls } from '../../../base/index.ts';
import type { ScenarioResult, TrialResult } from '../../../formats/messages/index.ts';
import type { Machine, Output } from '../../../tools/shared/index.ts';
import { nameOfScenario } from '../narrow-request.ts';
import { alignToWidth, wrapToWidth } from './columns.ts';
import { type FindingReport, reportOf, type ScenarioReport, type TrialReport } from './report.ts';

/** A scenario's verdict in a table. */
export const verdictWords: Readonly<Record<ScenarioResult['verdict'], Message>> = {
  passed: message('passed'),
  failed: message('FAILED'),
  'not-tried': message('not tried'),
};

const tableColumnsMax = 80;
const textColumnsMax = 100;

/** The lines of a report. Only a terminal gets sentences in several lines, so that a log can be searched. */
class Page {
  readonly t: Translate;
  private readonly output: Output;
  private readonly lines: string[] = [];

  constructor(output: Output) {
    this.output = output;
    this.t = output.t;
  }

  sentences(indent: number, ...texts: readonly string[]): void {
    const width = this.output.isTerminal ? Math.min(this.output.columns, textColumnsMax) : Infinity;
    for (const line of texts.flatMap((text) => text.split(/\r?\n/)))
      this.verbatim(...wrapToWidth(' '.repeat(indent) + withoutControls(line), width));
  }

  table(rows: readonly (readonly string[])[]): void {
    const width = this.output.isTerminal ? Math.min(this.output.columns, tableColumnsMax) : tableColumnsMax;
    this.verbatim(...alignToWidth(rows, width));
  }

  verbatim(...lines: readonly string[]): void {
    this.lines.push(...lines.map(withoutControls));
  }

  print(): Promise<void> {
    return this.output.write(this.lines.map((line) => `${line}\n`).join(''));
  }
}

/** Prints a table of the scenarios, their findings, the notes and the verdict. Without a scenario, that goes to the errors. */
export async function printReport(machine: Machine, result: TrialResult): Promise<void> {
  const page = new Page(result.scenarios.length > 0 ? machine.output : machine.errors);
  const { t } = page;
  const report = await reportOf(machine, result, t);
  const { scenarios, notes, problem } = report;

  if (scenarios.length > 0) {
    page.verbatim('');
    page.table([
      [t('Scenario'), t('Result'), t('Lost requests'), t('Time')],
      ...scenarios.map((each) => rowOf(each, t)),
    ]);
  }
  const advised = new Set<string>();
  for (const [at, { title, findings, notes: own }] of scenarios.entries()) {
    if (findings.length + own.length === 0) continue;
    page.sentences(0, '', title);
    for (const finding of findings) addFinding(page, finding, advised);
    page.sentences(2, ...own);
    const key = result.scenarios[at]?.record.key;
    if (key !== undefined && findings.length > 0 && scenarios.length > 1)
      page.sentences(2, t('To try only this again, add: {0}', `--scenario ${nameOfScenario(key, result.workloads)}`));
  }
  if (scenarios.length > 0) page.verbatim('');

  if (problem !== null) page.sentences(0, `error: ${problem.reason}`);
  if (problem?.place) page.sentences(0, t('Location: {0}', `${problem.place.file}:${problem.place.line}`));
  page.sentences(0, ...notes, ...conclusionOf(report, t));
  await page.print();
}

const rowOf = ({ title, verdict, lost, sent, durationMs }: ScenarioReport, t: Translate): readonly string[] => [
  title,
  say(verdictWords[verdict], t),
  sent === 0 ? '-' : `${lost} / ${sent}`,
  t('{0} s', Math.round(durationMs / 1000)),
];

/** A rollout and a drain often show the same weakness. `advised` has the advice that was printed. */
function addFinding(page: Page, { measurement, cause }: FindingReport, advised: Set<string>): void {
  const { t } = page;
  page.sentences(2, measurement);
  if (cause === null) return;
  const { sentence, advice, place, fix } = cause;
  const where = place === null ? '' : `${place.file}:${place.line}: `;
  const key = JSON.stringify([advice, place, fix]);
  page.sentences(4, sentence, where + (advised.has(key) ? t('See the advice above.') : advice));
  if (advised.has(key)) return;
  advised.add(key);

  if (fix !== null) {
    page.sentences(4, t('Fix: {0}', fix.title));
    for (const { file, diff } of fix.edits) {
      const lines = diff.trimEnd().split(/\r?\n/);
      page.verbatim(...[file, ...lines].map((line) => `      ${line}`));
    }
    page.sentences(4, ...fix.sideEffects);
  }
}

function conclusionOf({ verdict, scenarios }: TrialReport, t: Translate): readonly string[] {
  const count = (wanted: ScenarioReport['verdict']): number =>
    scenarios.filter((each) => each.verdict === wanted).length;
  if (verdict === 'cancelled') return [t('The trial has stopped.')];
  if (scenarios.length === 0) return [];
  if (verdict === 'untried') return [t('The app could not be tried.')];
  return [
    verdict === 'passed'
      ? t('The app has passed. Scenarios tried: {0} of {1}.', count('passed'), scenarios.length)
      : t('The app has failed. Scenarios with a weakness: {0} of {1}.', count('failed'), scenarios.length),
  ];
}
