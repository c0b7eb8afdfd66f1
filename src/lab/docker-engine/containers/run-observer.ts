import { decodeText } from '../../../base/index.ts';
import type { DockerCall, DockerReport, ErrorResponse } from '../../../kubernetes/api/index.ts';
import { AccessLog } from '../../../nodes/kubelet/index.ts';
import { type HttpExchange, routeOf } from '../../../nodes/network/index.ts';

const entriesMax = 8;
const logLengthMax = 4096;
const lineLengthMax = 253;
const trouble = /error|fatal|fail|refused|denied|NOAUTH|WRONGPASS/i;

/** Records what goes wrong in one run of a container, for Why?. It is kept only in memory. */
export class RunObserver {
  readonly calls = new Map<string, DockerCall>();
  /** Error statuses, by method and route. */
  readonly responses = new Map<string, DockerReport['responses'][number]>();
  /** What its nginx has told of failed responses, by path. */
  readonly nginxResponses = new Map<string, ErrorResponse>();
  readonly access = new AccessLog({ name: '' });
  /** The container's ports that have refused a connection of the computer. */
  readonly refusedPorts = new Set<number>();
  readonly changed: () => void;
  isStarting = true;
  /** True while the command of its health check runs. */
  isChecking = false;
  /** True once the user has sent a signal that asks the program to end. */
  isInterrupted = false;
  end: DockerReport['end'];
  portProblem: DockerReport['portProblem'];
  private output = '';
  private isLogShown = false;

  constructor(changed: () => void) {
    this.changed = changed;
  }

  /** The end of the output. It is empty while nothing has failed, so that a busy log causes no API events. */
  readLog(): string {
    const log =
      this.output.length > logLengthMax ? this.output.slice(-logLengthMax).replace(/^.*\r?\n/, '') : this.output;
    this.isLogShown = this.end !== undefined || this.calls.size + this.responses.size > 0 || trouble.test(log);
    return this.isLogShown ? log.replaceAll('\r\n', '\n') : '';
  }

  noteOutput(chunk: Uint8Array): void {
    const text = decodeText(chunk.subarray(-2 * logLengthMax));
    this.output += text;
    if (this.output.length > 4 * logLengthMax) this.output = this.output.slice(-2 * logLengthMax);
    if (this.isLogShown || trouble.test(text)) this.changed();
  }

  /** Without a port, the call is a lookup. */
  noteCall(name: string, port: number | undefined, hasWorked: boolean): void {
    const host = name.slice(0, lineLengthMax).toLowerCase().replace(/\.$/, '');
    this.update(this.calls, `${host}:${port}`, hasWorked ? undefined : { host, port, isAtStart: this.isStarting });
  }

  /** Notes the status with which this container has answered a request. A lesson's check can only end a failure. */
  noteExchange(exchange: HttpExchange | undefined, isCheck = false): void {
    if (exchange?.status === undefined || exchange.path === '/favicon.ico') return;
    const { method, path, status } = exchange;
    const hasFailed = status >= 500 || status === 403;
    if (hasFailed && isCheck) return;
    this.update(this.responses, `${method} ${routeOf(path)}`, hasFailed ? { path, status } : undefined);
  }

  noteNginxResponse(response: ErrorResponse): void {
    const path = response.path.slice(0, lineLengthMax);
    const backendPath = response.backendPath?.slice(0, lineLengthMax);
    const kept = { ...response, host: '', path, ...(backendPath && { backendPath }) };
    this.update(this.nginxResponses, path, response.status >= 400 || response.reason ? kept : undefined);
  }

  private update<T>(failures: Map<string, T>, key: string, failure: T | undefined): void {
    if (!failures.delete(key) && failure === undefined) return;
    if (failure !== undefined) failures.set(key, failure);
    if (failures.size > entriesMax) failures.delete(failures.keys().next().value ?? '');
    this.changed();
  }
}
