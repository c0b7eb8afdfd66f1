import type {
  Finding,
  ObjectName,
  ProjectSource,
  ScenarioRecord,
  TrialTarget,
  Weakness,
} from '../../../../formats/messages/index.ts';
import { describeWeakness } from '../../../../why/index.ts';
import type { Kubectl } from '../../../kubectl/index.ts';

/** What an explainer reads. */
export interface ExplainerHost {
  /** Of the trial's lab, as `LabConnection.kubectl` gives it. Its machine has the project's files. */
  readonly kubectl: Kubectl;
  /** The objects that the run has written. */
  readonly objects: readonly { readonly ref: ObjectName; readonly source: ProjectSource }[];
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

/** Reads nothing yet. */
export function createExplainer(_host: ExplainerHost): Explain {
  return async ({ key }, weaknesses) =>
    weaknesses.map((weakness) => ({ weakness, measurement: describeWeakness(key, weakness) }));
}
