import { allOf, atMostItems, each, fields, needed, oneOf, present, validateFields } from '../../field-checks.ts';
import { type FieldError, required } from '../../field-error.ts';
import type { Container, ContainerRestartRule } from '../../types.ts';

const validateRule = fields<ContainerRestartRule>({
  action: oneOf(['Restart', 'RestartAllContainers']),
  exitCodes: needed(fields({ operator: oneOf(['In', 'NotIn']), values: atMostItems(255) }), 'must be specified'),
});
const noPolicyText = 'must specify restartPolicy when restart rules are used';
const validatePolicy = present(oneOf(['Always', 'Never', 'OnFailure']), noPolicyText);

/** Checks a container's own restart policy, which overrides the pod's. Kubernetes: validateContainerRestartPolicy. */
export function validateRestartRules(container: Container, path: string, errors: FieldError[]): void {
  if (container.restartPolicy === undefined && !container.restartPolicyRules?.length) return;
  validateFields(container, path, errors, {
    restartPolicy: validatePolicy,
    restartPolicyRules: allOf(atMostItems(20), each(validateRule)),
  });
}

/**
 * Without a restartPolicy, the rules of an init container are not checked.
 * Kubernetes: validateInitContainerRestartPolicy.
 */
export function validateInitRestartRules(container: Container, path: string, errors: FieldError[]): void {
  if (container.restartPolicy !== undefined) validateRestartRules(container, path, errors);
  else if (container.restartPolicyRules?.length) errors.push(required(`${path}.restartPolicy`, noPolicyText));
}
