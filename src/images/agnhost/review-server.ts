import { decodeText, messageOf, ownValue, identityErrors } from '../../base/index.ts';
import type { TlsIdentity } from '../../platform/index.ts';
import type { Process } from '../../linux/kernel/index.ts';
import { type Flag, flag, type HttpRequest, type HttpResponse, UsageError } from '../../linux/lib/index.ts';
import { jsonField } from '../apps/json-field.ts';
import { listenHttp, log, readText, text } from '../apps/web-app.ts';

/** Makes the `response` of a review from its `request`, which is unchecked JSON. The server adds the uid. */
export type Reviewer = (request: unknown, http: HttpRequest) => object | Promise<object>;

/** The reviews that a webhook accepts, in the versions v1 and v1beta1. */
export interface ReviewApi {
  readonly group: string;
  readonly kind: string;
  /** By URL path. */
  readonly reviewers: Readonly<Record<string, Reviewer>>;
}

/** A review may hold a whole list of objects. */
const reviewBytesMax = 32 * 1024 * 1024;

interface ServerSettings {
  readonly port: number;
  readonly isVerbose: boolean;
  /** The paths of the certificate and of its key. */
  readonly identityPaths: readonly (string | undefined)[];
}

/** The flags of both webhooks. */
export const serverFlags: Flag<ServerSettings> = flag.group(
  {
    certificate: flag.text('--tls-cert-file FILE', "The server's certificate (required)"),
    key: flag.text('--tls-private-key-file FILE', 'Its private key (required)'),
    port: flag.text('--port PORT', 'The HTTPS port (default: 443)'),
    verbosity: flag.text('-v --v LEVEL', 'From 2 on, log each response'),
  },
  ({ certificate, key, port = '443', verbosity = '0' }) => ({
    port: parseUint16('port', port),
    // Go also takes -v=4, where getopt keeps the equals sign.
    isVerbose: parseUint16('v', verbosity.replace(/^=/, '')) >= 2,
    identityPaths: [certificate, key],
  }),
);

/** Serves the reviewers and /readyz over HTTPS. Throws UsageError if there is an operand. */
export function serveReviews(
  process: Process,
  { port, isVerbose, identityPaths }: ServerSettings,
  [extra]: readonly string[],
  api: ReviewApi,
): 'resident' | Promise<number> {
  if (extra !== undefined) throw new UsageError(`unexpected argument "${extra}"`);
  const identity = readIdentity(process, identityPaths);
  if (typeof identity === 'string') return process.complain(identity, 255);
  const side = { identity };
  const handle = async (http: HttpRequest): Promise<HttpResponse> => {
    if (http.tls === undefined) return text('Client sent an HTTP request to an HTTPS server.\n', 400);
    if (http.path === '/readyz') return text('ok');
    const response = await answerReview(api, http);
    if (isVerbose) log(process, `${http.method} ${http.path}: ${String(response.body).trimEnd()}`);
    return response;
  };
  return listenHttp(process, port, handle, {
    stopsCleanly: true,
    tls: () => () => side,
    bodyBytesMax: () => reviewBytesMax,
  });
}

function parseUint16(name: string, value: string): number {
  if (!/^\d+$/.test(value) || Number(value) > 65_535)
    throw new UsageError(`invalid argument "${value}" for "--${name}" flag`);
  return Number(value);
}

/** The certificate and its key, or an error message. */
function readIdentity(process: Process, paths: ServerSettings['identityPaths']): TlsIdentity | string {
  if (!paths.every((path) => path !== undefined))
    return 'agnhost: --tls-cert-file and --tls-private-key-file are required';
  const [certificatePem, keyPem] = paths.map((path) => readText(process, process.path(path)));
  if (certificatePem === undefined || keyPem === undefined)
    return `open ${paths[certificatePem === undefined ? 0 : 1]}: no such file or directory`;
  const problem = process.system.host.tls.checkIdentity({ certificatePem, keyPem });
  return problem === undefined ? { certificatePem, keyPem } : identityErrors[problem];
}

async function answerReview({ group, kind, reviewers }: ReviewApi, http: HttpRequest): Promise<HttpResponse> {
  const reviewer = ownValue(reviewers, http.path);
  if (reviewer === undefined) return text('404 page not found\n', 404);
  if (http.header('content-type') !== 'application/json') return text('Content-Type must be application/json\n', 400);
  let review: unknown;
  try {
    review = JSON.parse(decodeText(http.body));
  } catch (error) {
    return text(`The body is not JSON: ${messageOf(error)}\n`, 400);
  }
  const apiVersion = [`${group}/v1`, `${group}/v1beta1`].find((known) => known === jsonField(review, 'apiVersion'));
  const request = jsonField(review, 'request');
  if (apiVersion === undefined || jsonField(review, 'kind') !== kind || !request)
    return text(`Expected the kind ${kind} of ${group}, with a request\n`, 400);
  const response = { uid: jsonField(request, 'uid'), ...(await reviewer(request, http)) };
  return {
    status: 200,
    headers: [['Content-Type', 'application/json']],
    body: JSON.stringify({ kind, apiVersion, response }),
  };
}
