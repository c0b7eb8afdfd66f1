import { decodeBase64, decodeText } from '../../base/index.ts';

/** The address of a server in the cluster's network. */
export interface ClusterAddress {
  readonly ip: string;
  readonly port: number;
}

/** A request to another server over TLS. */
export interface OutboundRequest {
  readonly method: 'GET' | 'POST';
  /** https://host:port/path?query. The server's certificate must be valid for this host. */
  readonly url: string;
  /** If set, the connection goes to this address in the cluster's network. Otherwise the machine looks up the host. */
  readonly at?: ClusterAddress;
  /** The authorities (PEM) that may sign the server's certificate. Default: those that the machine trusts. */
  readonly caBundle?: string;
  /** Don't check the certificate of an aggregated server. Kubernetes: APIServiceSpec.insecureSkipTLSVerify. */
  readonly skipsVerification?: true;
  /** Send the front proxy's client certificate. */
  readonly asFrontProxy?: true;
  readonly headers: Readonly<Record<string, string>>;
  readonly body?: Uint8Array;
  /** The time limit for the whole call, in the lab's time. */
  readonly timeoutMs: number;
  readonly answerBytesMax: number;
}

/** The answer, with any code. Or the error message of Go's HTTP client, without its "Post "URL": ". */
export type OutboundResult =
  | {
      readonly done: true;
      readonly code: number;
      readonly headers: Readonly<Record<string, string>>;
      readonly body: Uint8Array;
    }
  | {
      readonly done: false;
      readonly reason: 'timeout' | 'unreachable' | 'broken' | 'too large';
      readonly message: string;
    };

/** Calls other servers: admission and conversion webhooks, aggregated API servers. Never rejects. */
export interface Outbound {
  send(request: OutboundRequest): Promise<OutboundResult>;
}

/** For an API server that can't call others. */
export const noOutbound: Outbound = {
  send: () =>
    Promise.resolve({ done: false, reason: 'unreachable', message: 'dial tcp: connect: network is unreachable' }),
};

/** The PEM text in the caBundle of a webhook or APIService. Undefined if it is empty or not base64. */
export function authoritiesIn(caBundle: string | undefined): string | undefined {
  const bytes = caBundle ? decodeBase64(caBundle) : undefined;
  return bytes && decodeText(bytes);
}
