import { encodeBase64, encodeText } from '../../../base/index.ts';
import {
  approvalOf,
  type CertificateRequest,
  type CertificateSigningRequest,
  certificateSigningRequests,
  formatTime,
  kubeletClientProblem,
  kubeletServingProblem,
  parseCertificateRequest,
  signerNames,
} from '../../../kubernetes/api/index.ts';
import type { ControllerContext, StartController } from '../shared/context.ts';
import { startRequestController } from './request-controller.ts';

/** Signs with the cluster's authority. It checks nothing: the caller has checked the request and its approval. */
export interface CertificateSigner {
  /**
   * Returns a certificate (PEM) for the request's subject, names and key.
   * It is valid for durationMs, but not longer than the authority. Rejects if the authority has expired.
   */
  sign(request: CertificateRequest, usages: readonly string[], durationMs: number): Promise<string>;
}

/** Kubernetes: --cluster-signing-duration. */
const durationMsDefault = 365 * 24 * 60 * 60 * 1000;
/** Certificates start a little in the past; this is twice that time. */
const durationMsMin = 10 * 60 * 1000;

type Check = (request: CertificateRequest, usages: readonly string[]) => string | undefined;

/** What each of Kubernetes' signers requires of a request. */
const checks: ReadonlyMap<string, Check> = new Map<string, Check>([
  [signerNames.apiServerClient, (_request, usages) => clientUsagesProblem(usages)],
  [signerNames.apiServerClientKubelet, kubeletClientProblem],
  [signerNames.kubeletServing, kubeletServingProblem],
  [signerNames.legacyUnknown, () => undefined],
]);

/** Signs approved requests for Kubernetes' own signers. Kubernetes: certificates/signer, with a controller for each. */
export function certificateSigning(signer: CertificateSigner): StartController {
  return (context) => startRequestController(context, (request) => sign(context, signer, request));
}

async function sign(
  { client, clock }: ControllerContext,
  signer: CertificateSigner,
  request: CertificateSigningRequest,
): Promise<void> {
  const check = checks.get(request.spec.signerName);
  const { approved, denied } = approvalOf(request);
  if (check === undefined || !approved || denied || hasFailed(request)) return;
  const parsed = parseCertificateRequest(request.spec.request);
  if ('problem' in parsed)
    throw new Error(`unable to parse csr ${JSON.stringify(request.metadata.name)}: ${parsed.problem}`);
  const usages = request.spec.usages ?? [];
  const resource = client.resource(certificateSigningRequests);
  const message = check(parsed.request, usages);
  if (message !== undefined) {
    const condition = {
      type: 'Failed',
      status: 'True',
      reason: 'SignerValidationFailure',
      message,
      lastUpdateTime: formatTime(clock.nowMs()),
    };
    await resource.updateStatus({
      ...request,
      status: { ...request.status, conditions: [...(request.status?.conditions ?? []), condition] },
    });
    return;
  }
  const pem = await signer.sign(parsed.request, usages, durationMs(request.spec.expirationSeconds));
  await resource.updateStatus({
    ...request,
    status: { ...request.status, certificate: encodeBase64(encodeText(pem)) },
  });
}

function hasFailed({ status }: CertificateSigningRequest): boolean {
  return (
    status?.conditions?.some(
      (condition) => condition.type === 'Failed' && (!condition.status || condition.status === 'True'),
    ) === true
  );
}

/** Users may ask for a shorter duration than the cluster's, not for a longer one. */
function durationMs(wantedSeconds: number | undefined): number {
  return wantedSeconds === undefined
    ? durationMsDefault
    : Math.min(Math.max(wantedSeconds * 1000, durationMsMin), durationMsDefault);
}

/** Kubernetes: validAPIServerClientUsages. */
function clientUsagesProblem(usages: readonly string[]): string | undefined {
  const other = usages.find(
    (usage) => usage !== 'digital signature' && usage !== 'key encipherment' && usage !== 'client auth',
  );
  if (other !== undefined) return `invalid usage for client certificate: ${other}`;
  return usages.includes('client auth') ? undefined : 'missing required usage for client certificate: client auth';
}
