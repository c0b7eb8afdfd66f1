/** What a run takes back without a question, because to replace it is what the run is for. Pure. */
import { fieldsOf, objectsOf, textOf } from '../../base/index.ts';
import { hasBuildSuffix } from '../../formats/index.ts';
import type { Step } from '../apply/index.ts';
import { podTemplateOf } from '../apply/send/index.ts';
import type { RunItem } from './run-items.ts';

/** `kubectl rollout undo` names no manager. It owns all that the revisions differ in: the template and annotations. */
const rollback = 'conflict with "kubectl" using apps/v1';
/** Such as kubectl-set and kubectl-edit. A controller would set its image again, so that needs a question. */
const anyKubectl = 'conflict with "kubectl';

/** True if the step has conflicts, and all are with a rollback, or with an image that kubectl has put in a build's place. */
export function takesBack(step: Step<RunItem>): boolean {
  if (step.type !== 'accepted' || step.conflict === undefined) return false;
  const { initContainers, containers } = fieldsOf(podTemplateOf(step.item.body), 'spec');
  const builtFields = [...objectsOf(initContainers), ...objectsOf(containers)]
    .filter(({ image }) => hasBuildSuffix(textOf(image)))
    .map(({ name }) => `[name=${JSON.stringify(name)}].image`);
  return (step.conflict.status.details?.causes ?? []).every(
    ({ message = '', field = '' }) =>
      message === rollback || (message.startsWith(anyKubectl) && builtFields.some((end) => field.endsWith(end))),
  );
}
