import { computedStrategy, defineResource } from '../define-resource.ts';
import { column, nameColumn } from '../printers/columns.ts';
import type { ComponentCondition, ComponentStatus } from '../types.ts';

/**
 * The health of a control plane component. It is never stored: the server checks the component at each request.
 * Kubernetes: pkg/registry/core/componentstatus.
 */
export const componentStatuses = defineResource<ComponentStatus>({
  group: '',
  resource: 'componentstatuses',
  kind: 'ComponentStatus',
  namespaced: false,
  shortNames: ['cs'],
  verbs: ['get', 'list'],
  computed: true,
  columns: [
    nameColumn,
    column('Status', 'string', 'Whether the component answers.', (status) => healthText(status)),
    column('Message', 'string', 'Response of the health check.', (status) => health(status)?.message ?? ''),
    column('Error', 'string', 'Error of the health check.', (status) => health(status)?.error ?? ''),
  ],
  deprecation: 'v1 ComponentStatus is deprecated in v1.19+',
  strategy: computedStrategy(),
});

/** The result of a component's health check. */
export interface ComponentHealth {
  /** Absent if the health is unknown. */
  readonly healthy?: boolean;
  readonly message: string;
  /** Why the check failed. '' if it did not. */
  readonly error?: string;
}

/** Creates the object for a component (scheduler, controller-manager, etcd-0). Kubernetes: getComponentStatus. */
export function componentStatusOf(name: string, { healthy, message, error }: ComponentHealth): ComponentStatus {
  const status = healthy === undefined ? 'Unknown' : healthy ? 'True' : 'False';
  const condition: ComponentCondition = {
    type: 'Healthy',
    status,
    ...(message === '' ? {} : { message }),
    ...(error ? { error } : {}),
  };
  return {
    apiVersion: 'v1',
    kind: 'ComponentStatus',
    metadata: { name } as ComponentStatus['metadata'],
    conditions: [condition],
  };
}

function health(status: ComponentStatus): ComponentCondition | undefined {
  return status.conditions?.find((condition) => condition.type === 'Healthy');
}

function healthText(status: ComponentStatus): string {
  const condition = health(status);
  if (condition === undefined) return 'Unknown';
  return condition.status === 'True' ? 'Healthy' : 'Unhealthy';
}
