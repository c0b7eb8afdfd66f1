// The traffic of trials and of *Start or Stop Load*. The lab sends it, as a TrafficGenerator describes.
import { createDeferred, type Message, MessageError, message } from '../../../base/index.ts';
import {
  resourceRefs,
  type SentRequest,
  type TrafficGenerator,
  type TrafficTarget,
} from '../../../kubernetes/api/index.ts';
import { type Client, unlessGone } from '../../../kubernetes/client/index.ts';

export type { SentRequest, TrafficTarget };

/** The `via` of a target behind an Ingress, also if an installed ingress-nginx serves it. */
export const ingressHost: string = 'lab-ingress.kube-system';

/** Who sends requests, and where. The namespace must exist for a NetworkPolicy to select it. */
export interface RequestOptions extends Pick<TrafficGenerator['spec'], 'namespace' | 'pod' | 'bodyBytesMax'> {
  /** They resolve as for a pod of the namespace. One for an Ingress or a gateway needs `via`. */
  readonly urls: readonly (string | TrafficTarget)[];
}

/** Steady traffic. */
export interface TrafficOptions extends RequestOptions, Pick<TrafficGenerator['spec'], 'underWayMax'> {
  /** A whole number, for each URL. */
  readonly perSecond: number;
  /** Called in the order in which the requests have ended, about a tenth of a second later. */
  onRequest(request: SentRequest): void;
}

/** Traffic that runs. It ends when its client dies. */
export interface Traffic {
  /** Resolves when it has ended, also with its pod. Rejects if the lab was lost, and with it some requests. */
  readonly ended: Promise<void>;
  /** Sends no more, and resolves once `onRequest` has got the requests under way. Rejects if it had ended before. */
  stop(): Promise<void>;
}

/** Starts requests at a fixed rate, however slow the answers are. Resolves when the first was sent. */
export async function startTraffic(client: Client, options: TrafficOptions): Promise<Traffic> {
  const { onRequest, urls, ...spec } = options;
  const generators = client.resource(resourceRefs.TrafficGenerator);
  const { name } = (await generators.create({ metadata: {}, spec: { ...spec, targets: targetsOf(urls) } })).metadata;

  const started = createDeferred<void>();
  const ending = createDeferred<void>();
  const stoppedEarly = new MessageError(message('The lab has stopped sending requests.'));
  const watch = generators.watch(
    { fieldSelector: `metadata.name=${name}`, timeoutSeconds: 0 },
    {
      onEvents(events) {
        started.resolve();
        for (const { type, object } of events) {
          for (const request of object.status?.requests ?? []) onRequest(request);
          if (type === 'DELETED') ending.resolve();
        }
      },
      onClose: (error) => ending.reject(error ?? stoppedEarly),
    },
  );
  const ended = ending.promise.finally(() => watch.dispose());
  await Promise.race([started.promise, ended]);

  let stopping: Promise<void> | undefined;
  const stop = async (): Promise<void> => {
    const wasSending = await unlessGone(generators.delete({ name })).catch(ending.reject);
    await ended;
    if (!wasSending) throw stoppedEarly;
  };
  return { ended, stop: () => (stopping ??= stop()) };
}

/** Sends one request to each URL, all at once. Resolves with them in the same order. */
export async function sendRequests(client: Client, { urls, ...spec }: RequestOptions): Promise<readonly SentRequest[]> {
  const generators = client.resource(resourceRefs.TrafficGenerator);
  const { status } = await generators.create({ metadata: {}, spec: { ...spec, targets: targetsOf(urls) } });
  return status?.requests ?? [];
}

/** What has become of a request, in a few words without a full stop. */
export function describeRequest({ result, isDenied }: SentRequest): Message {
  if (isDenied) return message('timed out, because a NetworkPolicy drops it');
  if (result === 404) return message('HTTP 404, there is nothing at this path');
  const words = describeResult(result);
  return typeof words === 'number' ? message('HTTP {0}', words) : words;
}

/** A status as it is, or a failure in a few words. */
export function describeResult(result: SentRequest['result']): Message | number {
  if (typeof result === 'number') return result;
  if (result === 'unknown-host') return message('the name does not resolve');
  if (result === 'refused') return message('the connection is refused');
  return result === 'cut' ? message('the connection is cut') : message('it times out');
}

const targetsOf = (urls: RequestOptions['urls']): readonly TrafficTarget[] =>
  urls.map((url) => (typeof url === 'string' ? { url } : url));
