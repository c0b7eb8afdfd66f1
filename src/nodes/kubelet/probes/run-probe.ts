import { type ByteDuplex, type ByteWriter, connectFailure, decodeText, messageOf } from '../../../base/index.ts';
import type {
  Container,
  ContainerPort,
  GRPCAction,
  HTTPGetAction,
  ProbeHandler,
  TCPSocketAction,
} from '../../../kubernetes/api/index.ts';
import type { ClusterDialer } from '../../../kubernetes/client/index.ts';
import type { RuntimeService } from '../../containers/index.ts';
import { type Clock, type Tls, TlsError } from '../../../platform/index.ts';
import { checkGrpcHealth } from './grpc-health.ts';
import { httpGet, type HttpGetAnswer, type HttpGetRequest } from './http-get.ts';
import { expand } from '../pod/environment.ts';

/**
 * unknown means that the probe could not be run. It counts neither as success nor as failure. warning counts as
 * success. Kubernetes: pkg/probe, Result.
 */
export interface ProbeOutcome {
  readonly result: 'success' | 'warning' | 'failure' | 'unknown';
  readonly output: string;
}

/** What probes and hooks need to run. */
export interface ProbeTools {
  readonly runtime: RuntimeService;
  /** Connects from the node to the pod network. */
  readonly dialer: ClusterDialer;
  readonly tls: Tls;
  readonly clock: Clock;
  /** The clock of the real machine, if the other one can run faster. Default: the other one. */
  readonly machineClock?: Clock;
  /** If true, the probes and hooks of placeholders succeed. */
  readonly lenientPlaceholders?: boolean | undefined;
}

export interface ProbeTarget {
  readonly container: Container;
  readonly containerId: string;
  readonly podIp: string;
}

/** A program always has this much real time to answer, however fast the lab's time runs: it may be a real process. */
const realMsMin = 200;
/** How much of a command's output is read, in bytes. Kubernetes: probe/exec, maxReadLength. */
const outputBytesMax = 10 * 1024;
/** How many requests one probe sends. Kubernetes: probe/http, RedirectChecker. */
const requestsMax = 10;
const redirectCodes = [301, 302, 303, 307, 308];

/** Runs one probe. Never rejects. Kubernetes: kubelet/prober, runProbe, and pkg/probe. */
export async function runProbe(
  handler: ProbeHandler,
  timeoutMs: number,
  target: ProbeTarget,
  tools: ProbeTools,
): Promise<ProbeOutcome> {
  if (isExempt(target, tools)) return { result: 'success', output: '' };
  const timeout = new AbortController();
  const { clock, machineClock = clock } = tools;
  const startedMs = machineClock.elapsedMs();
  let timer = clock.schedule(timeoutMs, () => {
    const leftMs = startedMs + realMsMin - machineClock.elapsedMs();
    if (leftMs <= 0) timeout.abort();
    else timer = machineClock.schedule(leftMs, () => timeout.abort());
  });
  try {
    if (handler.exec !== undefined)
      return await probeExec(
        expandStatic(handler.exec.command ?? [], target),
        timeoutMs,
        target,
        tools,
        timeout.signal,
      );
    if (handler.httpGet !== undefined) return await probeHttp(handler.httpGet, target, tools, timeout.signal);
    if (handler.tcpSocket !== undefined) return await probeTcp(handler.tcpSocket, target, tools, timeout.signal);
    return await probeGrpc(handler.grpc ?? { port: 0 }, timeoutMs, target, tools, timeout.signal);
  } finally {
    timer.dispose();
  }
}

/** True for a placeholder whose probes and hooks are not run, because only the real program could answer them. */
export const isExempt = ({ containerId }: ProbeTarget, { lenientPlaceholders, runtime }: ProbeTools): boolean =>
  lenientPlaceholders === true && runtime.containerStatus(containerId)?.placeholder !== undefined;

/** A variable with valueFrom is empty here. Kubernetes: ExpandContainerCommandOnlyStatic. */
function expandStatic(command: readonly string[], { container }: ProbeTarget): readonly string[] {
  const values = new Map(container.env?.map(({ name, value = '' }) => [name, value]));
  return command.map((word) => expand(word, (name) => values.get(name)));
}

async function probeExec(
  command: readonly string[],
  timeoutMs: number,
  target: ProbeTarget,
  tools: ProbeTools,
  timeout: AbortSignal,
): Promise<ProbeOutcome> {
  const output = collectOutput();
  try {
    const exitCode = await orTimeout(
      tools.runtime.exec(target.containerId, command, {
        stdout: output.writer,
        stderr: output.writer,
        tty: false,
        signal: timeout,
      }),
      timeout,
    );
    return { result: exitCode === 0 ? 'success' : 'failure', output: output.text() };
  } catch (error) {
    if (timeout.aborted)
      return {
        result: 'failure',
        output: `command timed out: "${command.join(' ')}" timed out after ${timeoutMs / 1_000}s`,
      };
    return {
      result: 'unknown',
      output: `rpc error: code = Unknown desc = failed to exec in container: ${messageOf(error)}`,
    };
  }
}

async function probeHttp(
  get: HTTPGetAction,
  target: ProbeTarget,
  tools: ProbeTools,
  timeout: AbortSignal,
): Promise<ProbeOutcome> {
  const port = portNumber(get.port, target.container.ports);
  if (port === undefined)
    return { result: 'unknown', output: `couldn't find port: ${get.port} in container ${target.container.name}` };
  try {
    const { statusCode, body } = await askHttp(get, port, target, tools, timeout);
    if (statusCode >= 200 && statusCode < 300) return { result: 'success', output: body };
    if (statusCode >= 300 && statusCode < 400)
      return { result: 'warning', output: `Probe terminated redirects, Response body: ${body}` };
    return { result: 'failure', output: `HTTP probe failed with statuscode: ${statusCode}` };
  } catch (error) {
    return { result: 'failure', output: messageOf(error) };
  }
}

/** Sends the request of a probe or hook, and follows redirects to the same host. Rejects with Go's words. */
export async function askHttp(
  get: HTTPGetAction,
  port: number,
  target: ProbeTarget,
  tools: ProbeTools,
  timeout?: AbortSignal,
): Promise<HttpGetAnswer> {
  const host = get.host || target.podIp;
  const path = (get.path ?? '').replace(/^\/?/, '/');
  let request: HttpGetRequest = { host, port, path, headers: get.httpHeaders ?? [] };
  let url = `${(get.scheme ?? 'HTTP').toLowerCase()}://${host}:${port}${path}`;
  for (let count = 1; ; count++) {
    const answer = await sendRequest(url, request, tools, timeout);
    const { statusCode, location } = answer;
    if (!location || !redirectCodes.includes(statusCode)) return answer;
    if (!URL.canParse(location, url)) throw new Error(`Get "${url}": failed to parse Location header "${location}"`);
    const next = new URL(location, url);
    if (next.hostname !== host.toLowerCase()) return answer;
    if (count === requestsMax) throw new Error(`Get "${location}": stopped after ${requestsMax} redirects`);
    const scheme = next.protocol.slice(0, -1);
    url = next.href;
    if (!/^https?$/.test(scheme)) throw new Error(`Get "${url}": unsupported protocol scheme "${scheme}"`);
    request = {
      host,
      port: Number(next.port || (scheme === 'https' ? 443 : 80)),
      path: next.pathname + next.search,
      // Go keeps the probe's own Host header only for a relative redirect.
      headers: request.headers.filter(({ name }) => name.toLowerCase() !== 'host' || !URL.canParse(location)),
    };
  }
}

/** As upstream, it trusts every certificate. */
async function sendRequest(
  url: string,
  request: HttpGetRequest,
  tools: ProbeTools,
  timeout?: AbortSignal,
): Promise<HttpGetAnswer> {
  const { host, port } = request;
  const send = async () => {
    const plain = await dial(tools, host, port, timeout);
    return httpGet(url.startsWith('https:') ? await tools.tls.connect(plain, { serverName: host }) : plain, request);
  };
  try {
    return await orTimeout(send(), timeout);
  } catch (error) {
    const why = timeout?.aborted
      ? 'context deadline exceeded (Client.Timeout exceeded while awaiting headers)'
      : dialMessage(error, host, port);
    throw new Error(`Get "${url}": ${why}`, { cause: error });
  }
}

/** Upstream tries to connect until its time is over, so every failed connection is told as a timeout. */
async function probeGrpc(
  { port, service = '' }: GRPCAction,
  timeoutMs: number,
  target: ProbeTarget,
  tools: ProbeTools,
  timeout: AbortSignal,
): Promise<ProbeOutcome> {
  const address = `${target.podIp}:${port}`;
  let connection: ByteDuplex | undefined;
  try {
    connection = await orTimeout(dial(tools, target.podIp, port, timeout), timeout);
    const problem = await orTimeout(checkGrpcHealth(connection, address, service), timeout);
    return { result: problem === undefined ? 'success' : 'failure', output: problem ?? 'service healthy' };
  } catch {
    const within = `within ${timeoutMs / 1_000}s`;
    const output =
      connection !== undefined && timeout.aborted
        ? `timeout: health rpc did not complete ${within}`
        : `timeout: failed to connect service "${address}" ${within}: context deadline exceeded`;
    return { result: 'failure', output };
  } finally {
    connection?.reader.cancel();
    connection?.writer.end();
  }
}

/** Opens a connection that breaks when the time is over. */
async function dial({ dialer }: ProbeTools, host: string, port: number, timeout?: AbortSignal): Promise<ByteDuplex> {
  const connection = await dialer.dial(host, port);
  const hangUp = () => {
    connection.reader.cancel();
    connection.writer.abort(new Error('timeout'));
  };
  if (timeout?.aborted) hangUp();
  else timeout?.addEventListener('abort', hangUp);
  return connection;
}

async function probeTcp(
  socket: TCPSocketAction,
  target: ProbeTarget,
  tools: ProbeTools,
  timeout: AbortSignal,
): Promise<ProbeOutcome> {
  const port = portNumber(socket.port, target.container.ports);
  if (port === undefined)
    return { result: 'unknown', output: `couldn't find port: ${socket.port} in container ${target.container.name}` };
  const host = socket.host || target.podIp;
  try {
    const connection = await orTimeout(tools.dialer.dial(host, port), timeout);
    connection.reader.cancel();
    connection.writer.end();
    return { result: 'success', output: '' };
  } catch (error) {
    return {
      result: 'failure',
      output: timeout.aborted ? `dial tcp ${host}:${port}: i/o timeout` : dialMessage(error, host, port),
    };
  }
}

/** Finds a port by its number or by its name in the container. */
export function portNumber(port: number | string, ports: readonly ContainerPort[] | undefined): number | undefined {
  if (typeof port === 'number') return port;
  const named = ports?.find((candidate) => candidate.name === port)?.containerPort;
  return named ?? (/^\d+$/.test(port) ? Number(port) : undefined);
}

function orTimeout<T>(work: Promise<T>, timeout: AbortSignal | undefined): Promise<T> {
  return new Promise((resolve, reject) => {
    timeout?.addEventListener('abort', () => reject(new Error('timeout')));
    work.then(resolve, reject);
  });
}

/** Describes a failed connection in Go's words. */
function dialMessage(error: unknown, host: string, port: number): string {
  if (error instanceof TlsError && error.reason === 'wrong version number')
    return 'http: server gave HTTP response to HTTPS client';
  const code = typeof error === 'object' && error !== null && 'code' in error ? error.code : undefined;
  if (code === 'ENOTFOUND') return `dial tcp ${host}:${port}: lookup ${host}: no such host`;
  if (code === 'ECONNRESET') return `read tcp ${host}:${port}: read: connection reset by peer`;
  return connectFailure(code, `${host}:${port}`) ?? messageOf(error);
}

/** A writer that keeps the beginning of a command's output. */
export function collectOutput(): { readonly writer: ByteWriter; readonly text: () => string } {
  const chunks: Uint8Array[] = [];
  let bytes = 0;
  return {
    writer: {
      write(chunk) {
        if (bytes < outputBytesMax) chunks.push(chunk.slice(0, outputBytesMax - bytes));
        bytes += chunk.length;
        return Promise.resolve();
      },
      end: () => undefined,
      abort: () => undefined,
    },
    text: () => chunks.map(decodeText).join(''),
  };
}
