import { formatLabels, type PriorityClass } from '../../../kubernetes/api/index.ts';
import type { Description } from './description-writer.ts';

/** Kubernetes: describePriorityClass. */
export function describePriorityClass(out: Description, priorityClass: PriorityClass): void {
  out.field(0, 'Name', priorityClass.metadata.name);
  out.field(0, 'Value', priorityClass.value ?? 0);
  out.field(0, 'GlobalDefault', priorityClass.globalDefault ?? false);
  out.field(0, 'PreemptionPolicy', priorityClass.preemptionPolicy);
  out.field(0, 'Description', priorityClass.description);
  out.field(0, 'Annotations', formatLabels(priorityClass.metadata.annotations));
}
