import { createDeferred, messageOf } from '../../../base/index.ts';
import type { HttpDeps } from './deps.ts';
import type { HttpCall } from './http-call.ts';
import { readAsServer } from './pod-target.ts';
import { respondNotFoundText, respondText } from './respond.ts';

interface Check {
  readonly name: string;
  /** Rejects if the check fails. */
  run(deps: HttpDeps): Promise<void>;
}

const ping: Check = { name: 'ping', run: async () => {} };

/** Kubernetes: --etcd-healthcheck-timeout and --etcd-readycheck-timeout. */
const etcdTimeoutMs = 2000;

/** Reads from the store. Kubernetes: the etcd health check. */
const etcd: Check = {
  name: 'etcd',
  async run(deps) {
    const { promise: late, reject } = createDeferred<never>();
    const timer = deps.world.clock.schedule(etcdTimeoutMs, () => reject(new Error('context deadline exceeded')));
    const read = readAsServer(deps, { verb: 'list', resource: 'namespaces', query: { limit: 1 } });
    await Promise.race([read, late]).finally(() => timer.dispose());
  },
};

/** Checks that the store takes writes. Not for /livez: reads still work, and a restart would not help. */
const etcdWrites: Check = {
  name: 'etcd',
  async run(deps) {
    const failure = deps.apiServer.writeFailure();
    if (failure !== undefined) throw new Error(failure);
    await etcd.run(deps);
  },
};

/** The steps of the server's start count as checks, too. They are listed when they are done, so they always pass. */
function checksOf(deps: HttpDeps, endpoint: string): readonly Check[] {
  const isReadiness = endpoint === 'readyz';
  const hooks = (deps.apiServer.startHooks?.() ?? []).filter((name) => isReadiness || name !== 'informer-sync');
  return [ping, isReadiness ? etcdWrites : etcd, ...hooks.map((name) => ({ ...ping, name }))];
}

/** Serves /healthz, /livez, /readyz and the single checks below them. Kubernetes: apiserver/pkg/server/healthz. */
export async function serveHealth(deps: HttpDeps, { exchange, urlPath, parameters }: HttpCall): Promise<void> {
  const [, endpoint = '', ...rest] = urlPath.split('/');
  const only = rest.join('/');
  const checks = checksOf(deps, endpoint);
  if (only !== '') {
    const check = checks.find((item) => item.name === only);
    if (check === undefined) return respondNotFoundText(exchange);
    const failure = await run(check, deps);
    if (failure !== undefined) return respondText(exchange, 500, `internal server error: ${failure}\n`);
    return exchange.respond(200, { 'content-type': 'text/plain; charset=utf-8' }, Buffer.from('ok', 'utf8'));
  }
  const excluded = parameters.get('exclude') ?? [];
  const lines: string[] = [];
  let failed = false;
  for (const check of checks) {
    if (excluded.includes(check.name)) {
      lines.push(`[+]${check.name} excluded: ok`);
      continue;
    }
    const failure = await run(check, deps);
    failed ||= failure !== undefined;
    lines.push(failure === undefined ? `[+]${check.name} ok` : `[-]${check.name} failed: reason withheld`);
  }
  const unknown = [...new Set(excluded)].filter((name) => !checks.some((check) => check.name === name)).sort();
  if (unknown.length > 0)
    lines.push(
      `warn: some health checks cannot be excluded: no matches for ${unknown.map((name) => JSON.stringify(name)).join(',')}`,
    );
  if (failed) return respondText(exchange, 500, `${lines.join('\n')}\n${endpoint} check failed\n`);
  respondText(exchange, 200, parameters.has('verbose') ? `${lines.join('\n')}\n${endpoint} check passed\n` : 'ok');
}

async function run(check: Check, deps: HttpDeps): Promise<string | undefined> {
  try {
    await check.run(deps);
    return undefined;
  } catch (error) {
    return messageOf(error);
  }
}
