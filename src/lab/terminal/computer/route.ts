import net from 'node:net';
import { type ByteDuplex, codeOf, messageOf } from '../../../base/index.ts';
import { embeddedIpv4, labAddressKind, showInvisible } from '../../../formats/index.ts';
import { connectError } from '../../../linux/kernel/net/index.ts';
import { toByteReader, toByteWriter } from '../../../platform/real/index.ts';
import { isPoolAddress } from '../address-pools.ts';
import type { TerminalContext } from '../context.ts';
import { sayLabIsStopped } from '../without-programs.ts';
import { openLabTunnel } from './lab-tunnel.ts';

/** The lab's Docker can give its containers any of these. */
const privateAddress = /^(?:10|172\.(?:1[6-9]|2\d|3[01])|192\.168)\./;
const privilegedPortMax = 1023;
/** Longer than the simulated kernel repeats a dropped SYN. */
const nodeTimeoutMs = 130_000;
/** A frozen lab must not hold up a connection that is probably not its own. */
const questionTimeoutMs = 3000;

/**
 * Connects to an IP address, in the lab if it is one of the lab's, and otherwise on the computer's network. `notify`
 * tells the learner why an address of the lab is out of reach.
 */
export async function connectToAddress(
  { t, kubeconfig, settings }: TerminalContext,
  notify: (text: string) => void,
  address: string,
  port: number,
): Promise<ByteDuplex> {
  const ip = embeddedIpv4(address);
  const kind = labAddressKind(ip);
  const unreachable = (why: string): never => {
    notify(why);
    throw connectError('EHOSTUNREACH', ip, port);
  };
  if (kind === 'pod' || kind === 'service')
    return unreachable(
      t(
        "{0} is inside the cluster, and this terminal is outside. Use kubectl port-forward, kubectl exec in a pod, or a node's shell: ssh node-1",
        showInvisible(ip),
      ),
    );
  const isInPool = privateAddress.test(ip) && isPoolAddress(settings.labFolder, ip);
  if (kind === 'node' || isInPool) {
    const result = await openLabTunnel(kubeconfig, ip, port, nodeTimeoutMs).catch((error: unknown) =>
      unreachable(t("Cannot reach the lab's network: {0}", messageOf(error))),
    );
    if (typeof result !== 'string') return result;
    if (result === 'stopped') return unreachable(sayLabIsStopped({ t, settings }));
    if (result === 'container')
      return unreachable(
        t(
          '{0} is the address of a container inside Docker. Publish its port with docker run -p, and use localhost.',
          ip,
        ),
      );
    if (result === 'EHOSTUNREACH' && isInPool)
      return unreachable(
        t(
          "{0} is in an IPAddressPool of MetalLB. It answers only at a Service's port, and only if the pool has an L2Advertisement.",
          ip,
        ),
      );
    throw connectError(result === 'notInLab' ? 'EHOSTUNREACH' : result, ip, port);
  }
  const askLab = () => openLabTunnel(kubeconfig, ip, port, questionTimeoutMs).catch(() => undefined);
  if (privateAddress.test(ip) && (await askLab()) === 'container')
    return unreachable(
      t('{0} is the address of a container inside Docker. Publish its port with docker run -p, and use localhost.', ip),
    );
  return dialComputerNetwork(ip, port).catch(async (error: unknown) => {
    // A load balancer has the address 127.0.0.1, but only root may open its port 80 there.
    const balancer = ip === '127.0.0.1' && port <= privilegedPortMax ? await askLab() : undefined;
    return typeof balancer === 'object' ? balancer : Promise.reject(error);
  });
}

/** True for the addresses of this computer, and for private ones, which include all of the lab's. */
export function mayBeInLab(address: string): boolean {
  const ip = embeddedIpv4(address);
  return privateAddress.test(ip) || /^(?:127\.|0\.0\.0\.0$|::1?$)/.test(ip);
}

function dialComputerNetwork(host: string, port: number): Promise<ByteDuplex> {
  return new Promise((resolve, reject) => {
    const socket = net.connect({ host, port, allowHalfOpen: true, noDelay: true });
    socket.once('connect', () => resolve({ reader: toByteReader(socket), writer: toByteWriter(socket) }));
    socket.once('error', (error) => {
      const code = codeOf(error);
      reject(connectError(code === 'ECONNREFUSED' || code === 'ETIMEDOUT' ? code : 'EHOSTUNREACH', host, port));
    });
  });
}
