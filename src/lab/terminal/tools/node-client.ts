import type { Socket } from 'node:net';
import { messageOf, say, type Translate } from '../../../base/index.ts';
import { embeddedIpv4 } from '../../../formats/index.ts';
import { connectError } from '../../../linux/kernel/net/index.ts';
import { createHttpClient, type HttpClient, type ServerAddress, startLabAdvice } from '../../../tools/shared/index.ts';
import { openLabSocket } from '../computer/lab-tunnel.ts';

/** client-go gives up after this time. */
const dialMsMax = 30_000;

/** A client for a server on a node. `kubeconfig` only opens the tunnel: requests carry the credentials of `server`. */
export function createNodeClient(kubeconfig: string, server: ServerAddress, t: Translate): HttpClient {
  const dial = async (host: string, port: number): Promise<Socket> => {
    const result = await openLabSocket(kubeconfig, embeddedIpv4(host), port, dialMsMax).catch((error: unknown) => {
      throw new Error(t("cannot reach {0} in the lab's network: {1}", host, messageOf(error)));
    });
    if (typeof result !== 'string') return result;
    if (result === 'stopped')
      throw new Error(t('{0} is inside the lab, which is not running.\n{1}', host, say(startLabAdvice, t)));
    throw connectError(result === 'notInLab' || result === 'container' ? 'EHOSTUNREACH' : result, host, port);
  };
  return createHttpClient(server, undefined, { environment: {}, dial });
}
