import { messageOf } from '../../../base/index.ts';
import { type Pod, resourceRefs, StatusError } from '../../../kubernetes/api/index.ts';
import { requestPath } from '../../../kubernetes/client/index.ts';
import { portNumberIn } from '../../../why/index.ts';
import type { Session } from '../session.ts';

/** Without an answer in this time, a port is unknown. A NetworkPolicy may drop the connection. */
const answerMsMax = 5000;
/** Kubernetes: such as `error trying to reach service: dial tcp 10.244.0.5:80: connect: connection refused`. */
const dialFailure = /dial tcp|error dialing backend|proxy error/;

/**
 * Those of these ports on which a ready pod accepts connections. Undefined if one is unknown.
 * Unless the kubelet probes a port, it gets one GET request through the API server, which dials the pod's own address.
 */
export async function probePorts(
  session: Session,
  pod: Pod,
  ports: readonly number[],
): Promise<readonly number[] | undefined> {
  const probed = pod.spec.containers.flatMap((container) =>
    [container.readinessProbe, container.startupProbe].flatMap((probe) => {
      const port = (probe?.httpGet ?? probe?.tcpSocket ?? probe?.grpc)?.port;
      return port === undefined ? [] : (portNumberIn(container, port) ?? []);
    }),
  );
  const states = await Promise.all(ports.map((port) => probed.includes(port) || accepts(session, pod, port)));
  return states.includes(undefined) ? undefined : ports.filter((_, at) => states[at]);
}

async function accepts({ kubectl, clock }: Session, { metadata }: Pod, port: number): Promise<boolean | undefined> {
  const pod = requestPath({ ...resourceRefs.Pod, namespace: metadata.namespace ?? '', name: metadata.name });
  const stop = new AbortController();
  const timer = clock.schedule(answerMsMax, () => stop.abort());
  try {
    await kubectl.api.open('GET', `${pod}:${port}/proxy/`, { accept: '*/*', signal: stop.signal, retryMsMax: 0 });
    return true;
  } catch (error) {
    if (!(error instanceof StatusError)) return undefined;
    const text = messageOf(error);
    if (dialFailure.test(text)) return text.includes('refused') ? false : undefined;
    // The API server names the pod when it refuses a request itself. Any other error has come from the program.
    return error.status.details?.kind === 'pods' ? undefined : true;
  } finally {
    timer.dispose();
    stop.abort();
  }
}
