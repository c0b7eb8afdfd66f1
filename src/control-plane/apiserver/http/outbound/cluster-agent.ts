import { Agent, type RequestOptions } from 'node:https';
import type { Duplex } from 'node:stream';
import {
  checkServerIdentity,
  connect as connectTls,
  type ConnectionOptions,
  type PeerCertificate,
  type TLSSocket,
} from 'node:tls';
import { embeddedIpv4, labAddressKind } from '../../../../formats/index.ts';
import type { ClusterDialer } from '../../../../kubernetes/client/index.ts';
import type { ClusterAddress } from '../../outbound-types.ts';
import { toNodeDuplex } from '../../../../platform/real/index.ts';
import { lookupWith, resolveHost } from '../../../../platform/real/outbound/index.ts';
import { describeWrongName, toError } from './failure.ts';

/** The most unused connections to a server. Kubernetes: utilnet.SetTransportDefaults, MaxIdleConnsPerHost 25. */
const idleConnectionsMax = 25;
/** Kubernetes: http.DefaultTransport, IdleConnTimeout. */
const idleMsMax = 90_000;

/** The options of a request to a server that may be in the cluster's network. */
export interface ClusterRequestOptions extends RequestOptions {
  readonly at?: ClusterAddress;
  readonly ALPNProtocols?: readonly string[];
}

/** Node.js' connection pool. For servers in the cluster, it uses TLS over the cluster's network. */
export class ClusterAgent extends Agent {
  private readonly dialer: ClusterDialer;

  constructor(dialer: ClusterDialer) {
    // TLS sessions are not reused: they are stored by name and port only, and another CA bundle must lead to a new
    // check.
    super({ keepAlive: true, maxFreeSockets: idleConnectionsMax, timeout: idleMsMax, maxCachedSessions: 0 });
    this.dialer = dialer;
  }

  override getName(options?: ClusterRequestOptions): string {
    const at = options?.at;
    return `${super.getName(options)}:${at === undefined ? '' : `${at.ip}:${at.port}`}`;
  }

  override createConnection(
    options: ClusterRequestOptions,
    connected?: (error: Error | null, stream: Duplex) => void,
  ): Duplex | null | undefined {
    const { at } = options;
    // The check is set here, not in the request's options: Node.js would not reuse connections of such requests.
    const checked: ClusterRequestOptions = { ...options, checkServerIdentity: checkName };
    // If there is an error, there is no stream. The callback's type does not allow that.
    const failed = (connected as ((error: Error) => void) | undefined) ?? (() => undefined);
    if (at === undefined) {
      resolveHost(options.host ?? '')
        .then((found) => {
          const ip = found
            .map(({ address }) => embeddedIpv4(address))
            .find((each) => labAddressKind(each) ?? this.dialer.isInPool?.(each));
          if (ip !== undefined)
            this.createConnection({ ...options, at: { ip, port: Number(options.port) } }, connected);
          else
            connected?.(null, super.createConnection({ ...checked, lookup: lookupWith(async () => found) }) as Duplex);
        })
        .catch((error: unknown) => failed(toError(error)));
      return undefined;
    }
    this.dialer.dial(at.ip, at.port).then(
      (connection) => {
        const plain = toNodeDuplex(connection);
        let socket: TLSSocket;
        try {
          socket = connectTls({ ...(checked as ConnectionOptions), socket: plain });
        } catch (error) {
          plain.on('error', () => undefined).destroy();
          failed(toError(error)); // the CA bundle is invalid
          return;
        }
        plain.on('error', (error) => socket.destroy(error));
        connected?.(null, socket);
      },
      (error: unknown) => failed(toError(error)),
    );
    return undefined;
  }
}

function checkName(hostname: string, certificate: PeerCertificate): Error | undefined {
  // Go ignores the CN of a certificate, but Node.js uses it if there are no other names.
  if (certificate.subjectaltname !== undefined && checkServerIdentity(hostname, certificate) === undefined)
    return undefined;
  return new Error(describeWrongName(hostname, certificate));
}
