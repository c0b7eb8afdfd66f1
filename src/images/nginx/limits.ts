// `limit_req` and `limit_conn`. nginx: ngx_http_limit_req_module, ngx_http_limit_conn_module.
import type { Process } from '../../linux/kernel/index.ts';
import { inherited, setting } from './block.ts';
import type { Outcome } from './error-pages.ts';
import type { Exchange } from './exchange.ts';
import { logRequestError } from './logs.ts';
import { option } from './upstream.ts';
import { fill } from './variables.ts';

/** What nginx remembers of one key of a zone. */
interface Usage {
  /** The open requests, or the thousandths of a request by which the key is ahead of its rate. */
  amount: number;
  readonly atMs: number;
}

/** One directive that applies to a request. */
interface Limit {
  readonly args: readonly string[];
  readonly zone: string;
  readonly zoneArgs: readonly string[];
  /** The zone and the request's key in it. */
  readonly id: string;
}

/** For all zones together. Beyond it, the key that was used longest ago is forgotten. */
const keysMax = 10_000;
const keyLengthMax = 512;
/** By the id of a limit. As in nginx, the zones outlast a reload. */
const usagesByProcess = new WeakMap<Process, Map<string, Usage>>();
const levels = ['error', 'warn', 'notice', 'info'];

/** Delays or rejects a request that is over a limit. Each kind counts a request once, even if it changes its location. */
export async function checkLimits(exchange: Exchange): Promise<Outcome | undefined> {
  const { variables } = exchange;
  const outcome = variables.has('limit_req_status') ? undefined : await limitRequests(exchange);
  return outcome ?? (variables.has('limit_conn_status') ? undefined : limitConnections(exchange));
}

/** A leaky bucket. A request that one zone rejects counts in none. */
async function limitRequests(exchange: Exchange): Promise<Outcome | undefined> {
  const { process, block, variables } = exchange;
  const limits = await limitsOf(exchange, 'limit_req');
  if (limits.length === 0) return undefined;
  const usages = usagesOf(process);
  const nowMs = process.system.nowMs();
  const buckets = limits.map((limit) => fillBucket(limit, usages.get(limit.id), nowMs));
  const describe = (excess: number) => `excess: ${(excess / 1000).toFixed(3)}`;
  const full = buckets.find(({ isFull }) => isFull);
  if (full !== undefined) return reject(exchange, 'limit_req', 'requests', [describe(full.excess)], full.zone);

  for (const { id, excess } of buckets) remember(usages, id, { amount: excess, atMs: nowMs });
  const { delayMs, excess, zone } = buckets.reduce((a, b) => (b.delayMs > a.delayMs ? b : a));
  const isDryRun = setting(block, 'limit_req_dry_run') === 'on';
  variables.set('limit_req_status', delayMs === 0 ? 'PASSED' : `DELAYED${isDryRun ? '_DRY_RUN' : ''}`);
  if (delayMs === 0) return undefined;
  const level = levels[levels.indexOf(setting(block, 'limit_req_log_level') ?? 'error') + 1] ?? 'info';
  const message = `delaying request${isDryRun ? ', dry run' : ''}, ${describe(excess)}, by zone "${zone}"`;
  logRequestError(exchange, message, undefined, level);
  if (!isDryRun) await process.sleep(delayMs);
  return undefined;
}

function fillBucket({ args, zone, zoneArgs, id }: Limit, usage: Usage | undefined, nowMs: number) {
  const rateText = option(zoneArgs, 'rate') ?? '1';
  const thousandthsPerSecond = Math.floor((Number.parseInt(rateText, 10) * 1000) / (rateText.endsWith('m') ? 60 : 1));
  const leaked = Math.floor((thousandthsPerSecond * Math.max(0, nowMs - (usage?.atMs ?? 0))) / 1000);
  const excess = usage === undefined ? 0 : Math.max(0, usage.amount - leaked + 1000);
  const undelayed = args.includes('nodelay') ? excess : Number(option(args, 'delay') ?? 0) * 1000;
  const delayMs = Math.floor((Math.max(0, excess - undelayed) * 1000) / thousandthsPerSecond);
  return { id, zone, excess, delayMs, isFull: excess > Number(option(args, 'burst') ?? 0) * 1000 };
}

async function limitConnections(exchange: Exchange): Promise<Outcome | undefined> {
  const limits = await limitsOf(exchange, 'limit_conn');
  if (limits.length === 0) return undefined;
  const usages = usagesOf(exchange.process);
  const full = limits.find(({ id, args }) => (usages.get(id)?.amount ?? 0) >= Number(args[1]));
  if (full !== undefined) return reject(exchange, 'limit_conn', 'connections', [], full.zone);
  for (const { id } of limits) {
    const usage = usages.get(id) ?? { amount: 0, atMs: 0 };
    usage.amount++;
    remember(usages, id, usage);
    exchange.request.life.whenOver(() => usage.amount--);
  }
  exchange.variables.set('limit_conn_status', 'PASSED');
  return undefined;
}

function reject(
  exchange: Exchange,
  name: string,
  what: string,
  details: readonly string[],
  zone: string,
): Outcome | undefined {
  const { block, variables } = exchange;
  const isDryRun = setting(block, `${name}_dry_run`) === 'on';
  variables.set(`${name}_status`, isDryRun ? 'REJECTED_DRY_RUN' : 'REJECTED');
  const dryRun = details.length === 0 ? 'dry run,' : 'dry run';
  const message = `${[`limiting ${what}`, ...(isDryRun ? [dryRun] : []), ...details].join(', ')} by zone "${zone}"`;
  logRequestError(exchange, message, undefined, setting(block, `${name}_log_level`));
  return isDryRun ? undefined : { status: Number(setting(block, `${name}_status`) ?? 503) };
}

/** A request whose key is empty has no limit. */
async function limitsOf(exchange: Exchange, name: string): Promise<readonly Limit[]> {
  const limits: Limit[] = [];
  for (const { args } of inherited(exchange.block, name)) {
    const zone = option(args, 'zone') ?? args[0] ?? '';
    const zoneArgs = inherited(exchange.config.http, `${name}_zone`)
      .map((each) => each.args)
      .find((each) => option(each, 'zone')?.startsWith(`${zone}:`));
    const key = await fill(exchange, zoneArgs?.[0] ?? '');
    if (zoneArgs !== undefined && key !== '')
      limits.push({ args, zone, zoneArgs, id: `${name} ${zone} ${key.slice(0, keyLengthMax)}` });
  }
  return limits;
}

function usagesOf(process: Process): Map<string, Usage> {
  const usages = usagesByProcess.get(process) ?? new Map<string, Usage>();
  usagesByProcess.set(process, usages);
  return usages;
}

function remember(usages: Map<string, Usage>, id: string, usage: Usage): void {
  usages.delete(id);
  usages.set(id, usage);
  if (usages.size > keysMax) usages.delete(usages.keys().next().value ?? '');
}
