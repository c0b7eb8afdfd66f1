import type { FlowSchema } from '../../../kubernetes/api/index.ts';
import type { RequestInfo, UserInfo } from '../attributes.ts';
import { decisionKey, mayRemember } from '../authorization/index.ts';
import { bootstrapFlowSchemas } from './bootstrap-configuration.ts';
import type { FlowCounters, FlowMetrics } from './flow-metrics.ts';
import { byPrecedence, matchesFlowSchema } from './match.ts';
import type { PriorityLevel } from './priority-level.ts';
import { dealHand, hashFlow } from './shuffle-sharding.ts';

/** At most this many matches are remembered. Then all are forgotten. */
const rememberedMax = 20_000;

/** The flow that a request belongs to. */
export interface Flow {
  readonly schema: FlowSchema;
  readonly level: PriorityLevel;
  readonly distinguisher: string;
  readonly hand: readonly number[];
  readonly counters: FlowCounters;
}

/** Finds the flow of a request in one configuration, and remembers it by user and kind of request. */
export class Flows {
  private readonly schemas: readonly FlowSchema[];
  private readonly levels: ReadonlyMap<string, PriorityLevel>;
  private readonly metrics: FlowMetrics;
  private byUser = new WeakMap<UserInfo, Map<string, Flow>>();
  private readonly byUserName = new Map<string, Map<string, Flow>>();
  private remembered = 0;

  /** The level of each schema must exist. */
  constructor(schemas: readonly FlowSchema[], levels: ReadonlyMap<string, PriorityLevel>, metrics: FlowMetrics) {
    this.schemas = usableSchemas(schemas);
    this.levels = levels;
    this.metrics = metrics;
  }

  of(user: UserInfo, info: RequestInfo): Flow {
    let flows = this.byUser.get(user);
    if (flows === undefined) {
      // With tokens, each request has a new object for the same user.
      const name = JSON.stringify([user.name, user.groups]);
      flows = this.byUserName.get(name);
      if (flows === undefined) this.byUserName.set(name, (flows = new Map()));
      this.byUser.set(user, flows);
    }
    const key = decisionKey(info);
    const known = flows.get(key);
    if (known !== undefined) return known;
    const flow = this.find(user, info);
    if (!mayRemember(key)) return flow;
    flows.set(key, flow);
    if (++this.remembered > rememberedMax) this.forget();
    return flow;
  }

  private forget(): void {
    this.byUser = new WeakMap();
    this.byUserName.clear();
    this.remembered = 0;
  }

  private find(user: UserInfo, info: RequestInfo): Flow {
    const schema = (this.schemas.find((each) => matchesFlowSchema(user, info, each)) ??
      this.schemas.find(({ metadata }) => metadata.name === 'catch-all')) as FlowSchema;
    const level = this.levels.get(schema.spec.priorityLevelConfiguration.name) as PriorityLevel;
    const { queues = 0, handSize = 0 } = level.configuration.spec.limited?.limitResponse?.queuing ?? {};
    const method = schema.spec.distinguisherMethod?.type;
    const distinguisher = queues <= 1 || method === undefined ? '' : method === 'ByUser' ? user.name : info.namespace;
    const hand =
      queues < 1 ? [] : dealHand(queues > 1 ? hashFlow(schema.metadata.name, distinguisher) : 0n, queues, handSize);
    return { schema, level, distinguisher, hand, counters: this.metrics.countersOf(schema.metadata.name, level.name) };
  }
}

/** The schemas in order. The mandatory ones are included even if they are not in the store. */
function usableSchemas(schemas: readonly FlowSchema[]): readonly FlowSchema[] {
  const mandatory = (name: string): readonly FlowSchema[] =>
    schemas.some(({ metadata }) => metadata.name === name)
      ? []
      : bootstrapFlowSchemas.filter(({ object }) => object.metadata.name === name).map(({ object }) => object);
  return [...mandatory('exempt'), ...[...schemas].sort(byPrecedence), ...mandatory('catch-all')];
}
