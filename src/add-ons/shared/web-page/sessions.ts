import { createHash, createHmac, timingSafeEqual } from 'node:crypto';
import { encodeHex } from '../../../base/index.ts';
import type { HttpRequest } from '../../../linux/lib/index.ts';
import type { World } from '../../../platform/index.ts';

const lifetimeMs = 12 * 3_600_000;
const revokedMax = 1000;
const cookieName = 'drydock-session';
const cookiePattern = new RegExp(`(?:^|[;,] *)${cookieName}=((\\d+)-\\w+)\\.(\\w+)`);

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

/**
 * Sessions of 12 hours in signed cookies. Every replica that has the same key accepts them, also after a restart.
 *
 * A browser sends a cookie to all ports of a host, but only below its path. So the login form posts into a folder with a
 * random name, which becomes that path, and which other apps on 127.0.0.1 do not know.
 */
export class Sessions {
  readonly #world: Pick<World, 'clock' | 'random'>;
  readonly #signingKey: () => string;
  readonly #revoked = new Set<string>();

  constructor(world: Pick<World, 'clock' | 'random'>, signingKey: () => string) {
    this.#world = world;
    this.#signingKey = signingKey;
  }

  /** A name for the folder of the next session. */
  createFolder(): string {
    return `s-${encodeHex(this.#world.random.bytes(16))}`;
  }

  /** Starts a session, and returns the value for Set-Cookie. */
  start(): string {
    const id = `${Math.floor(this.#world.clock.nowMs()) + lifetimeMs}-${encodeHex(this.#world.random.bytes(16))}`;
    return cookieOf(`${id}.${this.#sign('session', id)}`, lifetimeMs);
  }

  find(request: HttpRequest): Session | undefined {
    const [, id, expiresAtMs, signature = ''] = cookiePattern.exec(request.header('cookie') ?? '') ?? [];
    if (id === undefined || !isSameSecret(signature, this.#sign('session', id))) return undefined;
    if (this.#revoked.has(id) || Number(expiresAtMs) <= this.#world.clock.nowMs()) return undefined;
    return { id, csrfToken: this.#sign('csrf', id) };
  }

  /** Ends a session, and returns the value for Set-Cookie. */
  end({ id }: Session): string {
    const [oldest = ''] = this.#revoked.add(id);
    if (this.#revoked.size > revokedMax) this.#revoked.delete(oldest);
    return cookieOf('', 0);
  }

  #sign(purpose: string, value: string): string {
    return createHmac('sha256', this.#signingKey()).update(`${purpose} ${value}`).digest('hex');
  }
}

/** The folder of a session at the start of a request's path, with its first slash. Empty if there is none. */
export const sessionFolderOf = ({ path }: HttpRequest): string => /^\/s-[0-9a-f]{32}(?=\/)/.exec(path)?.[0] ?? '';

/** Without `Path`, the browser takes the folder of the request, with any prefix that an Ingress has removed. */
const cookieOf = (value: string, maxAgeMs: number): string =>
  `${cookieName}=${value}; Max-Age=${maxAgeMs / 1000}; HttpOnly; SameSite=Lax`;
