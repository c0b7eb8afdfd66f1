import { inEnglish, type Message, say, type Translate, unifiedDiff } from '../../../base/index.ts';
import type { SourcePlace } from '../../../formats/index.ts';
import type {
  AppliedObject,
  Finding,
  FindingFix,
  ScenarioKey,
  ScenarioRecord,
  ScenarioResult,
  TrialResult,
  Weakness,
} from '../../../formats/messages/index.ts';
import { titleOfScenario } from '../../../why/index.ts';
import type { Machine } from '../../../tools/shared/index.ts';
import { showPath } from '../../../tools/why/index.ts';
import { nameOfScenario } from '../narrow-request.ts';

/** What `--json` prints. Programs read it, and docs/trial.md describes it: fields may come, and none may change. */
export interface TrialReport {
  readonly version: 1;
  readonly verdict: TrialResult['verdict'];
  readonly problem: { readonly reason: string; readonly place: Place | null } | null;
  readonly urls: readonly string[];
  readonly scenarios: readonly ScenarioReport[];
  readonly notes: readonly string[];
}

/** One scenario of a report. */
export interface ScenarioReport {
  readonly id: string;
  readonly kind: ScenarioKey['kind'];
  readonly workload: Workload | null;
  readonly title: string;
  readonly verdict: ScenarioResult['verdict'];
  readonly durationMs: number;
  readonly sent: number;
  readonly lost: number;
  readonly findings: readonly FindingReport[];
  readonly notes: readonly string[];
}

/** One finding of a report. */
export interface FindingReport {
  readonly type: Weakness['type'];
  readonly workload: Workload;
  readonly measurement: string;
  /** Of the requests to this workload, if it has lost some. */
  readonly sent: number | null;
  readonly lost: number | null;
  readonly cause: {
    readonly id: string;
    readonly sentence: string;
    readonly advice: string;
    readonly place: Place | null;
    readonly lesson: string | null;
    readonly fix: FixReport | null;
  } | null;
}

interface FixReport {
  readonly title: string;
  readonly edits: readonly { readonly file: string; readonly diff: string }[];
  readonly sideEffects: readonly string[];
}

type Workload = Pick<AppliedObject, 'kind' | 'namespace' | 'name'>;
type Place = Pick<SourcePlace, 'file' | 'line'>;

/** A result without its single requests, in the language of `t`, and with paths from the working folder. */
export async function reportOf(machine: Machine, result: TrialResult, t: Translate = inEnglish): Promise<TrialReport> {
  const text = (said: Message): string => say(said, t);
  const placeOf = async (place: SourcePlace | undefined): Promise<Place | null> =>
    place === undefined ? null : { file: await showPath(machine, place.file), line: place.line };

  const fixOf = async ({ title, edits, sideEffects }: FindingFix): Promise<FixReport> => ({
    title: text(title),
    edits: await Promise.all(
      edits.map(async ({ file, before, after }) => ({
        file: await showPath(machine, file),
        diff: unifiedDiff(before, after),
      })),
    ),
    sideEffects: sideEffects.map(text),
  });
  const findingOf = async ({ weakness, measurement, cause }: Finding): Promise<FindingReport> => ({
    type: weakness.type,
    workload: workloadOf(weakness.workload),
    measurement: text(measurement),
    sent: weakness.type === 'lost-requests' ? weakness.sent : null,
    lost: weakness.type === 'lost-requests' ? weakness.lost : null,
    cause: cause
      ? {
          id: cause.id,
          sentence: text(cause.sentence),
          advice: text(cause.advice),
          place: await placeOf(cause.place),
          lesson: cause.lesson ?? null,
          fix: cause.fix ? await fixOf(cause.fix) : null,
        }
      : null,
  });
  const scenarioOf = async ({ record, verdict, findings, notes }: ScenarioResult): Promise<ScenarioReport> => ({
    id: nameOfScenario(record.key),
    kind: record.key.kind,
    workload: record.key.kind === 'drain' ? null : workloadOf(record.key.workload),
    title: text(titleOfScenario(record.key)),
    verdict,
    durationMs: Math.round(record.durationMs),
    ...countRequests(record),
    findings: await Promise.all(findings.map(findingOf)),
    notes: notes.map(text),
  });

  const { verdict, problem, targets, scenarios, notes } = result;
  return {
    version: 1,
    verdict,
    problem: problem ? { reason: text(problem.reason), place: await placeOf(problem.place) } : null,
    urls: targets.map(({ url }) => url),
    scenarios: await Promise.all(scenarios.map(scenarioOf)),
    notes: notes.map(text),
  };
}

/** Of all targets together. */
export const countRequests = ({ requests }: ScenarioRecord): Pick<ScenarioReport, 'sent' | 'lost'> => ({
  sent: requests.length,
  lost: requests.filter(({ isLost }) => isLost).length,
});

const workloadOf = ({ kind, namespace, name }: AppliedObject): Workload => ({ kind, namespace, name });
