import { createHash, createHmac, timingSafeEqual } from 'node:crypto';
import { encodeHex } from '../../../base/index.ts';
import type { HttpRequest } from '../../../linux/lib/index.ts';
import type { World } from '../../../platform/index.ts';

const lifetimeMs = 12 * 3_600_000;
const revokedMax = 1000;

/** A browser that has logged in. */
export interface Session {
  readonly id: string;
  readonly csrfToken: string;
}

/** Compares two secrets in constant time. */
export function isSameSecret(given: string, expected: string): boolean {
  const digest = (secret: string): Uint8Array => createHash('sha256').update(secret).digest();
  return timingSafeEqual(digest(given), digest(expected));
}

/** Sessions of 12 hours in signed cookies. Every replica that has the same key accepts them, also after a restart. */
export class Sessions {
  readonly #world: Pick<World, 'clock' | 'random'>;
  readonly #signingKey: () => string;
  readonly #revoked = new Set<string>();

  constructor(world: Pick<World, 'clock' | 'random'>, signingKey: () => string) {
    this.#world = world;
    this.#signingKey = signingKey;
  }

  /** Starts a session, and returns the value for Set-Cookie. */
  start(request: HttpRequest): string {
    const id = `${Math.floor(this.#world.clock.nowMs()) + lifetimeMs}-${encodeHex(this.#world.random.bytes(16))}`;
    return this.#cookie(request, `${id}.${this.#sign('session', id)}`, lifetimeMs);
  }

  find(request: HttpRequest): Session | undefined {
    const pattern = new RegExp(`(?:^|[;,] *)${this.#cookieName(request)}=((\\d+)-\\w+)\\.(\\w+)`);
    const [, id, expiresAtMs, signature = ''] = pattern.exec(request.header('cookie') ?? '') ?? [];
    if (id === undefined || !isSameSecret(signature, this.#sign('session', id))) return undefined;
    if (this.#revoked.has(id) || Number(expiresAtMs) <= this.#world.clock.nowMs()) return undefined;
    return { id, csrfToken: this.#sign('csrf', id) };
  }

  /** Ends a session, and returns the value for Set-Cookie. */
  end(request: HttpRequest, { id }: Session): string {
    const [oldest = ''] = this.#revoked.add(id);
    if (this.#revoked.size > revokedMax) this.#revoked.delete(oldest);
    return this.#cookie(request, '', 0);
  }

  #sign(purpose: string, value: string): string {
    return createHmac('sha256', this.#signingKey()).update(`${purpose} ${value}`).digest('hex');
  }

  /** A browser shares cookies between all ports of a host, so each site and port needs its own name. */
  #cookieName(request: HttpRequest): string {
    return `drydock-session-${this.#sign('name', request.header('host') ?? '').slice(0, 10)}`;
  }

  #cookie(request: HttpRequest, value: string, maxAgeMs: number): string {
    return `${this.#cookieName(request)}=${value}; Path=/; Max-Age=${maxAgeMs / 1000}; HttpOnly; SameSite=Lax`;
  }
}
