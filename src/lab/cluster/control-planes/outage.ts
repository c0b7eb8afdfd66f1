import { type Disposable, DisposableStore, serverText } from '../../../base/index.ts';
import type { Transport } from '../../../kubernetes/client/index.ts';
import type { Holds } from './holds.ts';

const adviceStart = '. To see why: ssh ';

/** What a request is told while the API is down. Undefined while it is up. */
export function outageText({ missing, awaitsInit }: Holds, node: string): string | undefined {
  if (missing === undefined) return undefined;
  if (awaitsInit)
    return serverText('these machines have no cluster yet. To create one: ssh {0}, then kubeadm init', node);
  return serverText(
    "the API server is down: {0} is not serving on {1}. To see why: ssh {1}, then crictl ps -a. To restore the node's configuration: drydock repair-nodes",
    missing,
    node,
  );
}

/** An error's message for a component's log, where advice on where to look would mislead. */
export const withoutOutageAdvice = (message: string): string => message.split(adviceStart, 1).join('');

/** Calls back at the end of each outage. */
export function onApiBack(holds: Holds, listener: () => void): Disposable {
  let isDown = holds.missing !== undefined;
  return holds.onChange(() => {
    const wasDown = isDown;
    isDown = holds.missing !== undefined;
    if (wasDown && !isDown) listener();
  });
}

/** While the API is down, lists and watches wait for it instead of backing off, so informers catch up at once. */
export function waitingForApi(transport: Transport, holds: Holds): Transport {
  const whenUp = (run: () => void): Disposable => {
    const subscription = onApiBack(holds, () => {
      subscription.dispose();
      run();
    });
    return subscription;
  };
  return {
    request: (request) =>
      holds.missing === undefined || request.verb !== 'list'
        ? transport.request(request)
        : new Promise((resolve) => whenUp(() => resolve(transport.request(request)))),
    watch(request, sink) {
      if (holds.missing === undefined) return transport.watch(request, sink);
      const steps = new DisposableStore();
      steps.add(whenUp(() => steps.add(transport.watch(request, sink))));
      return steps;
    },
  };
}
