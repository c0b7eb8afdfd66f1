import { type Message, message, valueAtField } from '../../../base/index.ts';
import type { SourcePlace } from '../../../formats/index.ts';
import type { Finding, FindingCause, ScenarioRecord, TrialTarget, Weakness } from '../../../formats/messages/index.ts';
import {
  describeWeakness,
  type ExplainedWeakness,
  lessonOf,
  loadTrialRules,
  type ManifestField,
  manifestFieldOf,
  pathInManifest,
  type Reason,
} from '../../../why/index.ts';
import { lookOnce } from '../../../why/keeper/index.ts';
import type { Machine } from '../../../tools/shared/index.ts';
import { describeProof, type Snapshot } from '../../../tools/why/index.ts';
import { existingPart, originOfLiveField } from '../../origins/live-origin.ts';
import type { WrittenObject } from '../written-objects.ts';
import { readFailedLogs } from './failed-logs.ts';
import { findInstruction } from './find-instruction.ts';
import { TriedProject } from './tried-project.ts';

/** What an explainer reads. */
export interface ExplainerHost {
  /** It has the project's files. */
  readonly machine: Machine;
  readonly objects: readonly WrittenObject[];
  /** The trial's lab as it is now. */
  readCluster(): Omit<Snapshot, 'gaps'>;
}

/**
 * Gives at least one finding for each weakness, and never rejects. Call it while the cluster is as the scenario has left
 * it. `targets` are those that the record's requests refer to.
 */
export type Explain = (
  record: ScenarioRecord,
  weaknesses: readonly Weakness[],
  targets: readonly TrialTarget[],
) => Promise<readonly Finding[]>;

/** Finds the line of the field that a reason blames. Never rejects. */
export type Locate = (reason: Reason) => Promise<SourcePlace | undefined>;

/** Reads nothing yet. */
export function createLocator({ machine, objects }: Omit<ExplainerHost, 'readCluster'>): Locate {
  return async (reason) => {
    const blamed = manifestFieldOf(reason);
    return blamed && (await findField(new TriedProject(machine, objects), blamed).catch(() => undefined))?.place;
  };
}

/** Reads nothing yet. */
export function createExplainer({ machine, objects, readCluster }: ExplainerHost): Explain {
  const project = new TriedProject(machine, objects);

  async function findCauses(
    ...[record, weaknesses, targets]: Parameters<Explain>
  ): Promise<readonly ExplainedWeakness[]> {
    const snapshot = readCluster();
    try {
      const { explainWeakness } = await loadTrialRules();
      const failedLogs = await readFailedLogs(snapshot, project, record, weaknesses);
      const found = await lookOnce(snapshot, (view) =>
        weaknesses.flatMap((weakness) =>
          explainWeakness(weakness, {
            record,
            targets,
            view,
            objects: objects.map(({ object }) => object),
            failedLogs,
          }),
        ),
      );
      snapshot.throwIfFailed();
      return found;
    } finally {
      snapshot.dispose();
    }
  }

  return async (record, weaknesses, targets) => {
    if (weaknesses.length === 0) return [];
    // Without its cause, a measurement is still true.
    const explained = await findCauses(record, weaknesses, targets).catch(() =>
      weaknesses.map((weakness) => ({ weakness })),
    );
    const findings: Finding[] = [];
    for (const each of explained) {
      const measurement = describeWeakness(record.key, each.weakness);
      findings.push({ weakness: each.weakness, measurement, cause: await describeCause(project, each) });
    }
    return findings;
  };
}

async function describeCause(
  project: TriedProject,
  { reason, remedy, instruction }: ExplainedWeakness,
): Promise<FindingCause | undefined> {
  if (reason === undefined) return undefined;
  const { id, sentence, more, proof, next } = reason;
  const blamed = manifestFieldOf(reason);
  // The files may have changed since the run.
  const found = blamed && (await findField(project, blamed).catch(() => undefined));
  const inDockerfile = instruction && (await findInstruction(project.objects, instruction).catch(() => undefined));
  const unset = found?.isDefault
    ? message('{0} is not set, so its default counts.', blamed?.field.at(-1) ?? '')
    : undefined;
  const advice = [unset, more, next].reduce(joinSentences, undefined) ?? sentence;
  const { makeFix } = await import('./make-fix.ts');
  return {
    id,
    sentence: proof ? message('{0}\n{1}', sentence, describeProof(proof)) : sentence,
    advice,
    remedy: remedy?.id,
    place: inDockerfile ?? found?.place,
    lesson: lessonOf(reason),
    fix: remedy?.edit && (await makeFix(project, remedy.edit).catch(() => undefined)),
  };
}

const joinSentences = (first: Message | undefined, second: Message | undefined): Message | undefined =>
  first && second ? message('{0} {1}', first, second) : (first ?? second);

interface WrittenField {
  readonly place: SourcePlace;
  /** The source lacks it, and Kubernetes has filled it in. */
  readonly isDefault: boolean;
}

/** The origin of a field. For an absent one, that of the nearest field around it. */
async function findField(project: TriedProject, { object, field }: ManifestField): Promise<WrittenField | undefined> {
  const found = await project.trace(object);
  if (found === undefined) return undefined;
  const { traced, written } = found;
  const live = written.object;
  const path = pathInManifest(field, live, traced.object) ?? [];
  const existing = existingPart(traced.object, path);
  // In a chart, a block that exists may have all its values in another file.
  const exact = originOfLiveField({ objects: [traced], notes: [] }, { live, path: field });
  if (exact !== undefined && existing.length === path.length) return { place: exact.places[0], isDefault: false };

  const isDefault = existing.length < path.length && valueAtField(live, field) !== undefined;
  for (let length = existing.length; length >= 0; length--) {
    const origin = traced.originOf(existing.slice(0, length));
    if (origin !== undefined)
      return { place: { file: origin.file, line: origin.line, column: origin.column }, isDefault };
  }
  return undefined;
}
