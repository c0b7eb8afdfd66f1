import { concatBytes, decodeText, messageOf } from '../../base/index.ts';
import type { Process } from '../../linux/kernel/index.ts';
import {
  allChunks,
  defineSubcommand,
  flag,
  type HttpRequest,
  type HttpResponse,
  parseCount,
  sendRequest,
  UsageError,
  withTimeout,
} from '../../linux/lib/index.ts';
import { listenHttp, log, text } from '../apps/web-app.ts';

const requestTimeoutMs = 5000;
const answerBytesMax = 1024 * 1024;
const registerAttempts = 15;
/** The limit for keys, and for replicas. A request's length limits the size of each. */
const entriesMax = 1000;

/** guestbook: a key-value store over HTTP. One program plays the frontend, the primary and its replicas. */
export const guestbook = defineSubcommand({
  summary: 'Serve a key-value store over HTTP',
  flags: {
    httpPort: flag.text('--http-port PORT', 'The port (default: 80)'),
    backendPort: flag.text('--backend-port PORT', 'The port of the primary and its replicas (default: 6379)'),
    primary: flag.text('--replicaof HOST', 'Be a replica of this primary'),
  },
  async run(process, { httpPort, backendPort, primary }, [extra]) {
    if (extra !== undefined) throw new UsageError(`unexpected argument '${extra}'`);
    const server = new Guestbook(process, parseCount(backendPort ?? '6379', 1));
    const result = listenHttp(
      process,
      parseCount(httpPort ?? '80', 0),
      (request) => server.handle(request).catch((error: unknown) => text(`${messageOf(error)}\n`, 417)),
      {},
    );
    if (result !== 'resident') return result;
    if (primary && !(await server.replicate(primary))) return process.complain(`Could not register with ${primary}`);
    return process.exited;
  },
});

class Guestbook {
  private readonly process: Process;
  private readonly backendPort: number;
  private readonly replicas = new Set<string>();
  private readonly pendingUpdates = new Set<string>();
  private entries = new Map<string, unknown>();

  constructor(process: Process, backendPort: number) {
    this.process = process;
    this.backendPort = backendPort;
  }

  /** Registers with the primary, and takes over its entries. Returns false if it never answers. */
  async replicate(primary: string): Promise<boolean> {
    for (let attempt = 0; attempt < registerAttempts; attempt++) {
      try {
        const answer = await this.call(primary, `/register?host=${this.process.system.network.ip}`);
        this.entries = new Map(Object.entries((JSON.parse(answer) as { data: object }).data));
        return true;
      } catch (error) {
        log(this.process, messageOf(error));
        await this.process.sleep(1000);
      }
    }
    return false;
  }

  async handle({ path, query, target }: HttpRequest): Promise<HttpResponse> {
    log(this.process, `GET ${target}`);
    const { key = '', value = '', host = '', cmd = '' } = Object.fromEntries(new URLSearchParams(query));
    const command = path === '/guestbook' ? `/${cmd.toLowerCase()}` : path;
    if (command === '/set' && key === '') return text('the key is missing\n', 400);
    switch (path) {
      case '/register':
        if (this.replicas.size >= entriesMax) throw new Error(`this lab allows ${entriesMax} replicas`);
        this.replicas.add(host);
        return this.get('');
      case '/get':
        return this.get(key);
      case '/set':
        return this.set(key, value);
      case '/guestbook':
        if (command !== '/get' && command !== '/set') return text(`cmd must be get or set, not '${cmd}'\n`, 400);
        return text(await this.call(command === '/get' ? 'agnhost-replica' : 'agnhost-primary', `${command}?${query}`));
      default:
        return text('404 page not found\n', 404);
    }
  }

  private get(key: string): HttpResponse {
    return text(
      JSON.stringify({ data: key === '' ? Object.fromEntries(this.entries) : (this.entries.get(key) ?? '') }),
    );
  }

  private async set(key: string, value: string): Promise<HttpResponse> {
    if (this.entries.size >= entriesMax && !this.entries.has(key))
      throw new Error(`this lab allows ${entriesMax} keys`);
    const target = `/set?${new URLSearchParams({ key, value })}`;
    this.entries.set(key, value);
    // If replicas form a cycle, an update comes back while it is still pending.
    if (!this.pendingUpdates.has(target)) {
      this.pendingUpdates.add(target);
      try {
        for (const replica of this.replicas) await this.call(replica, target);
      } finally {
        this.pendingUpdates.delete(target);
      }
    }
    return text(JSON.stringify({ message: 'Updated' }));
  }

  private async call(host: string, target: string): Promise<string> {
    const { process, backendPort: port } = this;
    let close: (() => void) | undefined;
    const onConnected = (closeConnection: () => void) => (close = closeConnection);
    const body = sendRequest(process, {
      host,
      port,
      target,
      onConnected,
      method: 'GET',
      headers: [['Host', host]],
    }).then((response) => allChunks(response.body).finally(response.close));
    const chunks = await withTimeout(process, body, requestTimeoutMs, () => close?.());
    if (chunks === 'late') throw new Error(`${host}:${port}: i/o timeout`);
    const bytes = concatBytes(chunks);
    if (bytes.length > answerBytesMax) throw new Error(`this lab allows answers of ${answerBytesMax} bytes`);
    return decodeText(bytes);
  }
}
