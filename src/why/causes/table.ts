import { addOnCauses } from './add-ons.ts';
import { clusterCauses } from './cluster.ts';
import { commandCauses } from './commands.ts';
import { containerCauses } from './containers.ts';
import { dockerCauses } from './docker.ts';
import { imageCauses } from './images.ts';
import { ingressCauses } from './ingress.ts';
import { inputCauses } from './inputs.ts';
import { labCauses } from './lab.ts';
import { networkCauses } from './network.ts';
import { rbacCauses } from './rbac.ts';
import { schedulingCauses } from './scheduling.ts';
import { serverCauses } from './servers.ts';
import { settingCauses } from './settings.ts';
import { storageCauses } from './storage.ts';
import { trialCauses } from './trial.ts';
import { workloadCauses } from './workloads.ts';
import type { Cause } from './cause.ts';

/** All causes that *Why?* knows, by their ids. The graph's page does not load them: it gets what it needs with each reason. */
export const causes = {
  ...addOnCauses,
  ...clusterCauses,
  ...commandCauses,
  ...containerCauses,
  ...dockerCauses,
  ...imageCauses,
  ...ingressCauses,
  ...inputCauses,
  ...labCauses,
  ...networkCauses,
  ...rbacCauses,
  ...schedulingCauses,
  ...serverCauses,
  ...settingCauses,
  ...storageCauses,
  ...trialCauses,
  ...workloadCauses,
};

/** The id of a declared cause. Lessons name these ids, so a released one stays. */
export type CauseId = keyof typeof causes;

/** The row of a reason's cause. */
export const causeOf = ({ id }: { readonly id: CauseId }): Cause => causes[id];
