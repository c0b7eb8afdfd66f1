import { type DaemonSet, formatLabels, selectorOf } from '../../../kubernetes/api/index.ts';
import type { DescribeContext } from './context.ts';
import type { Description } from './description-writer.ts';
import { writeLabelsAndAnnotations, writeNames } from './metadata.ts';
import { writePodTemplate } from './pod-template.ts';
import { podCounts } from './replica-set.ts';

/** Kubernetes: describeDaemonSet. */
export async function describeDaemonSet(out: Description, set: DaemonSet, context: DescribeContext): Promise<void> {
  const { metadata, spec, status } = set;
  const selector = selectorOf(spec?.selector);
  const pods = await podCounts(context, set, selector);
  writeNames(out, metadata);
  out.field(0, 'Selector', selector.toString());
  out.field(0, 'Node-Selector', formatLabels(spec?.template.spec?.nodeSelector));
  writeLabelsAndAnnotations(out, metadata);
  const counts = [
    ['Desired Number of Nodes Scheduled', status?.desiredNumberScheduled],
    ['Current Number of Nodes Scheduled', status?.currentNumberScheduled],
    ['Number of Nodes Scheduled with Up-to-date Pods', status?.updatedNumberScheduled],
    ['Number of Nodes Scheduled with Available Pods', status?.numberAvailable],
    ['Number of Nodes Misscheduled', status?.numberMisscheduled],
  ] as const;
  for (const [title, count] of counts) out.line(0, `${title}: ${count ?? 0}`);
  out.field(0, 'Pods Status', pods);
  writePodTemplate(out, spec?.template);
}
