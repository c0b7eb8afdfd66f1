import { encodeText } from '../../base/index.ts';
import { crc32 } from '../../platform/index.ts';
import { readMs } from './units.ts';
import { configError } from './config-error.ts';
import type { Directive } from './parse.ts';

/** One `server` of an upstream. */
export interface Peer {
  /** Host and port. */
  readonly address: string;
  /** What a sticky cookie calls it. */
  readonly id: string;
  readonly weight: number;
  readonly isBackup: boolean;
  /** How long it gets no requests after a failure. */
  readonly restMs: number;
  /** `max_conns`. */
  readonly activeMax: number;
  /** The requests that it is answering. */
  active: number;
  restsUntilMs: number;
  credit: number;
}

/** What decides the server of one request. */
export interface Wish {
  readonly nowMs: number;
  /** The value of the sticky cookie. */
  readonly id: string | undefined;
  /** For `hash`, `ip_hash` and `random`: equal keys get the same server. */
  readonly key: string | undefined;
  readonly tried: ReadonlySet<Peer>;
}

/** A server could not be asked. The message is nginx's. */
export class UpstreamError extends Error {
  readonly status: number;
  constructor(message: string, status = message.includes('timed out') ? 504 : 502) {
    super(message);
    this.status = status;
  }
}

/** One `upstream NAME { }` block: it shares requests among its servers. */
export class Upstream {
  /** The key of a request, with variables. Undefined: the servers take turns. */
  readonly key: string | undefined;
  /** `sticky cookie NAME expires=TIME path=PATH`. */
  readonly sticky: { readonly name: string; readonly attributes: string } | undefined;
  private readonly peers: readonly Peer[];
  private readonly prefersIdle: boolean;

  /** Throws NginxConfigError. */
  constructor(directive: Directive) {
    const all = (name: string) => (directive.block ?? []).filter((each) => each.name === name);
    const argsOf = (name: string) => all(name)[0]?.args;
    if (all('server').length === 0)
      throw configError('no servers are inside upstream', { ...directive, line: directive.endLine ?? directive.line });
    if (all('server').every(({ args }) => args.includes('backup')))
      throw configError(`no servers in upstream "${directive.args[0]}"`, directive);
    this.peers = all('server')
      .filter(({ args }) => !args.includes('down'))
      .map(readPeer);
    this.prefersIdle = argsOf('least_conn') !== undefined;
    this.key = argsOf('hash')?.[0] ?? (argsOf('ip_hash') && '$remote_addr') ?? (argsOf('random') && '$request_id');
    const [, name, ...options] = argsOf('sticky') ?? [];
    const seconds = readMs(option(options, 'expires') ?? '') / 1000;
    const attributes = `${seconds > 0 ? `; Max-Age=${seconds}` : ''}; Path=${option(options, 'path') ?? '/'}`;
    this.sticky = name === undefined ? undefined : { name, attributes };
  }

  /** How many servers a request may try. */
  get size(): number {
    return this.peers.length;
  }

  /** The next server to try. Backups and servers that have failed lately come last. Undefined if all were tried. */
  pick({ nowMs, id, key, tried }: Wish): Peer | undefined {
    const untried = this.peers.filter((peer) => !tried.has(peer) && peer.active < peer.activeMax);
    const rested = untried.filter((peer) => peer.restsUntilMs <= nowMs);
    let peers = [rested.filter((peer) => !peer.isBackup), rested].find((some) => some.length > 0) ?? untried;
    const wanted = peers.find((peer) => peer.id === id);
    if (wanted !== undefined) return wanted;
    if (key !== undefined) return byKey(peers, key);
    if (this.prefersIdle) {
      const least = peers.reduce((load, peer) => Math.min(load, peer.active / peer.weight), Number.POSITIVE_INFINITY);
      peers = peers.filter((peer) => peer.active / peer.weight === least);
    }
    return inTurn(peers);
  }
}

/** nginx's smooth weighted round robin: with the weights 2 and 1, the turns are a, b, a. */
function inTurn(peers: readonly Peer[]): Peer | undefined {
  let best: Peer | undefined;
  for (const peer of peers) {
    peer.credit += peer.weight;
    if (best === undefined || peer.credit > best.credit) best = peer;
  }
  if (best !== undefined) best.credit -= totalWeight(peers);
  return best;
}

function byKey(peers: readonly Peer[], key: string): Peer | undefined {
  let left = ((crc32(encodeText(key)) >>> 16) & 0x7fff) % totalWeight(peers);
  return peers.find(({ weight }) => (left -= weight) < 0);
}

function totalWeight(peers: readonly Peer[]): number {
  return peers.reduce((sum, { weight }) => sum + weight, 0);
}

function readPeer(directive: Directive): Peer {
  const [host = '', ...options] = directive.args;
  const weight = option(options, 'weight') ?? '1';
  if (!/^[1-9]\d{0,8}$/.test(weight)) throw configError(`invalid parameter "weight=${weight}"`, directive);
  const address = /:\d+$/.test(host) ? host : `${host}:80`;
  return {
    address,
    id: crc32(encodeText(address)).toString(16),
    weight: Number(weight),
    isBackup: options.includes('backup'),
    restMs: option(options, 'max_fails') === '0' ? 0 : readMs(option(options, 'fail_timeout') ?? '10s') || 0,
    activeMax: Number(option(options, 'max_conns')) || Number.POSITIVE_INFINITY,
    active: 0,
    restsUntilMs: 0,
    credit: 0,
  };
}

/** The value of an argument such as `weight=2`. */
export function option(options: readonly string[], name: string): string | undefined {
  return options.find((each) => each.startsWith(`${name}=`))?.slice(name.length + 1);
}
