import { computedStrategy } from '../define-resource.ts';
import {
  atMostItems,
  between,
  fields,
  must,
  needed,
  optional,
  validateDnsLabel,
  validateFields,
} from '../field-checks.ts';
import { type FieldError, required } from '../field-error.ts';
import type { KubernetesObject } from '../meta.ts';
import { ageColumn, column, nameColumn } from '../printers/columns.ts';
import { flag, int32, int64, listOf, objectOf, plainObject, text } from '../schema/open-api-parts.ts';
import { parseRequestUrl, type RequestUrl } from './call-parts.ts';
import { defineLabResource } from './define-lab-resource.ts';

/** Sends HTTP requests inside the simulated network, each on a new connection. */
export interface TrafficGenerator extends KubernetesObject {
  readonly spec: {
    readonly namespace: string;
    /** Sends from this pod, and ends with it. Default: from an address of its own, like a pod without labels. */
    readonly pod?: string | undefined;
    readonly targets: readonly TrafficTarget[];
    /** For each target, by the lab's clock. Without it, each target gets one request. */
    readonly perSecond?: number | undefined;
    /** While so many requests to a target are under way, it gets no more. */
    readonly underWayMax?: number | undefined;
    /** How much of each response's body is reported. Default: 0. */
    readonly bodyBytesMax?: number | undefined;
  };
  /** The requests that have ended since the last event of a watch. */
  readonly status?: { readonly requests: readonly SentRequest[] };
}

/** Where a TrafficGenerator sends requests. */
export interface TrafficTarget {
  readonly url: string;
  /** `HOST` or `HOST:PORT` of an ingress controller or a gateway. The URL's host is then only the name that is asked for. */
  readonly via?: string | undefined;
  /** Makes the request a POST with this body. */
  readonly post?: string | undefined;
}

/** A request of a TrafficGenerator that has ended. Its times are those of the lab's clock. */
export interface SentRequest {
  /** An index of the targets. */
  readonly target: number;
  /** When it was sent, since 1970. */
  readonly atMs: number;
  readonly durationMs: number;
  /** The status of the whole response, or why there was none. */
  readonly result: number | 'unknown-host' | 'refused' | 'cut' | 'timeout';
  /** A NetworkPolicy has dropped it, also behind `via`. Such a request ends at once, with the result `timeout`. */
  readonly isDenied?: boolean;
  /** The uid of the pod that it was routed to, even if that has refused or has just gone. With `via`, the pod behind it. */
  readonly pod?: string;
  readonly body?: string;
}

/** The highest rate for one target. */
export const requestsPerSecondMax: number = 200;
const targetsMax = 100;

/** The host and port to which a target's client connects. Undefined unless the target is valid. */
export function addressOfTarget({ url, via }: TrafficTarget): Pick<RequestUrl, 'host' | 'port'> | undefined {
  const parsed = parseRequestUrl(url);
  if (parsed === undefined || parsed.scheme === 'tcp') return undefined;
  return via ? parseRequestUrl(`tcp://${via.includes(':') ? via : `${via}:${parsed.port}`}`) : parsed;
}

const schema = objectOf(
  'TrafficGenerator sends HTTP requests inside the simulated network, each on a new connection. It is kept in memory. With perSecond, it begins when a client watches it by its name, and ends with that watch.',
  {
    spec: objectOf('What it sends.', {
      namespace: text('The namespace of the sender.'),
      pod: text('Sends from this pod, and ends with it. Default: like a pod without labels.'),
      targets: listOf(
        'Where the requests go.',
        plainObject({
          url: text('An http or https URL. Certificates are not checked.'),
          via: text("HOST or HOST:PORT of an ingress controller or a gateway, which is asked for the URL's host."),
          post: text('Makes the request a POST with this body.'),
        }),
      ),
      perSecond: int32('The rate for each target. Without it, each gets one request, and the object is not kept.'),
      underWayMax: int32('While so many requests to a target are under way, it gets no more. Default: 64.'),
      bodyBytesMax: int32("How much of each response's body is reported. Default: 0."),
    }),
    status: objectOf('What became of the requests.', {
      requests: listOf(
        'Those that have ended since the last event of a watch.',
        plainObject({
          target: int32('An index of the targets.'),
          atMs: int64("When it was sent, in milliseconds since 1970 by the lab's clock."),
          durationMs: int64('How long it took.'),
          result: {
            description: 'The HTTP status, or unknown-host, refused, cut or timeout.',
            'x-kubernetes-int-or-string': true,
          },
          isDenied: flag('True if a NetworkPolicy has dropped it.'),
          pod: text('The uid of the pod that it was routed to.'),
          body: text('The start of the body.'),
        }),
      ),
    }),
  },
);

/** The senders of trials and of *Start or Stop Load*. They are kept in memory. */
export const trafficGenerators = defineLabResource<TrafficGenerator>({
  resource: 'trafficgenerators',
  kind: 'TrafficGenerator',
  openApi: schema,
  verbs: ['create', 'delete', 'get', 'list', 'watch'],
  computed: true,
  columns: [
    nameColumn,
    column('From', 'string', 'The sender.', ({ spec }) => [spec.namespace, spec.pod ?? []].flat().join('/')),
    column('To', 'string', 'The URLs.', ({ spec }) => spec.targets.map(({ url }) => url).join()),
    column('Rate', 'string', 'Requests per second to each URL.', ({ spec }) => String(spec.perSecond ?? '')),
    ageColumn,
  ],
  strategy: { ...computedStrategy(), validateCreate: validateGenerator },
});

function validateGenerator({ spec }: TrafficGenerator): readonly FieldError[] {
  if (!spec?.targets?.length) return [required('spec.targets', '')];
  const errors: FieldError[] = [];
  const isHttp = (url: string): boolean => addressOfTarget({ url }) !== undefined;
  const isAddress = (via: string): boolean => addressOfTarget({ url: 'http://host', via }) !== undefined;
  validateFields(spec, 'spec', errors, {
    namespace: needed(validateDnsLabel),
    targets: atMostItems(
      targetsMax,
      fields<TrafficTarget>({
        url: needed(must(isHttp, 'must be an http or https URL without credentials')),
        via: optional(must(isAddress, 'must be HOST or HOST:PORT')),
      }),
    ),
    perSecond: optional(between(1, requestsPerSecondMax)),
    underWayMax: optional(between(1, 1000)),
    bodyBytesMax: optional(between(0, 2 ** 20)),
  });
  return errors;
}
