import type { ByteDuplex } from '../base/index.ts';

/** A proxy can't be used, or refuses. The message names its host and port, and never its login. */
export class ProxyError extends Error {
  readonly reason: 'unresolved' | 'unreachable' | 'refused';

  constructor(reason: ProxyError['reason'], message: string) {
    super(message);
    this.reason = reason;
  }
}

/** How a program that speaks HTTP itself reaches one server through a proxy. */
export interface ProxyRoute {
  /** The proxy's host and port. */
  readonly name: string;
  /** Goes before the request's path. Empty in a tunnel. */
  readonly targetPrefix: string;
  /** They hold the proxy's login, so they must not be shown. Empty in a tunnel. */
  readonly headers: Readonly<Record<string, string>>;
  /** Rejects with ProxyError. */
  connect(signal: AbortSignal): Promise<ByteDuplex>;
  /** Throws ProxyError if a response with this status is the proxy's refusal. */
  checkStatus(status: number): void;
}
