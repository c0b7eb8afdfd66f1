import type { Disposable } from '../../../../base/index.ts';
import { parseLabelSelector, type RequestTrace, resourceRefs } from '../../../../kubernetes/api/index.ts';
import { type Client, startReflector } from '../../../../kubernetes/client/index.ts';
import type { Clock } from '../../../../platform/index.ts';
import type { TypedSelector } from '../../../protocol/index.ts';

/** Others, such as `describe` and `logs`, also send the selector of a workload, which the user has not typed. */
const commands: ReadonlySet<string | undefined> = new Set([
  'kubectl get',
  'kubectl label',
  'kubectl annotate',
  'kubectl delete',
]);

/** Sends the user's latest `-l` for pods, and then each new one. Only a lab has the request traces that this needs. */
export function sendTypedSelectors(client: Client, clock: Clock, post: (message: TypedSelector) => void): Disposable {
  const sendLatest = (traces: readonly RequestTrace[]): void => {
    const trace = traces.findLast(hasTypedSelector);
    if (trace === undefined) return;
    const { namespace, labelSelector = '' } = trace.spec;
    const { requirements } = parseLabelSelector(labelSelector);
    post({
      type: 'typedSelector',
      id: `${trace.status.startTime} ${trace.metadata.name}`,
      namespace,
      text: labelSelector,
      requirements,
    });
  };
  return startReflector({
    resource: client.resource(resourceRefs.RequestTrace),
    selection: { fieldSelector: 'spec.resource=pods,spec.verb=list' },
    clock,
    target: {
      replace: sendLatest,
      apply: (events) => sendLatest(events.flatMap(({ type, object }) => (type === 'ADDED' ? object : []))),
    },
  });
}

const hasTypedSelector = ({ spec, status }: RequestTrace): boolean =>
  spec.labelSelector !== undefined && commands.has(spec.command) && status.code === 200;
