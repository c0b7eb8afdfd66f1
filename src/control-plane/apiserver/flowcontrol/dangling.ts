import { type FlowSchema, type FlowSchemaCondition, formatTime, hasReason } from '../../../kubernetes/api/index.ts';
import type { Transport } from '../../../kubernetes/client/index.ts';
import type { Clock } from '../../../platform/index.ts';
import { saysAlready } from '../conditions.ts';
import { group } from './bootstrap-configuration.ts';

/** Kubernetes: ConfigConsumerAsFieldManager. */
const fieldManager = 'api-priority-and-fairness-config-consumer-v1';
const minuteMs = 60_000;
/** If several servers disagreed, they would write forever. So each schema has a limit per minute. */
const updatesPerMinuteMax = 5;

/** The condition that says whether a flow schema's priority level is missing. Kubernetes: presyncFlowSchemaStatus. */
export function danglingCondition({ spec }: FlowSchema, isDangling: boolean, now: string): FlowSchemaCondition {
  const reference = `This FlowSchema references the PriorityLevelConfiguration object named ${JSON.stringify(spec.priorityLevelConfiguration.name)}`;
  return {
    type: 'Dangling',
    status: isDangling ? 'True' : 'False',
    lastTransitionTime: now,
    reason: isDangling ? 'NotFound' : 'Found',
    message: isDangling ? `${reference} but there is no such object` : `${reference} and it exists`,
  };
}

/** Keeps the condition Dangling of flow schemas up to date. */
export class DanglingConditions {
  private readonly transport: Transport;
  private readonly clock: Clock;
  private updates: { readonly name: string; readonly atMs: number }[] = [];

  constructor(transport: Transport, clock: Clock) {
    this.transport = transport;
    this.clock = clock;
  }

  /** Updates the condition of each schema. Returns false if some must be tried again later. Never rejects. */
  async update(flowSchemas: readonly FlowSchema[], isDangling: (schema: FlowSchema) => boolean): Promise<boolean> {
    let complete = true;
    for (const schema of flowSchemas) {
      const nowMs = this.clock.nowMs();
      const wanted = danglingCondition(schema, isDangling(schema), formatTime(nowMs));
      const current = schema.status?.conditions?.find(({ type }) => type === 'Dangling');
      if (saysAlready(current, wanted)) continue;
      complete =
        this.mayWrite(schema.metadata.name, nowMs) && (await this.write(schema.metadata.name, wanted)) && complete;
    }
    return complete;
  }

  private mayWrite(name: string, nowMs: number): boolean {
    this.updates = this.updates.filter(({ atMs }) => atMs > nowMs - minuteMs);
    if (this.updates.filter((update) => update.name === name).length > updatesPerMinuteMax) return false;
    this.updates.push({ name, atMs: nowMs });
    return true;
  }

  private async write(name: string, condition: FlowSchemaCondition): Promise<boolean> {
    const body = {
      apiVersion: `${group}/v1`,
      kind: 'FlowSchema',
      metadata: { name },
      status: { conditions: [condition] },
    };
    try {
      await this.transport.request({
        verb: 'patch',
        group,
        version: 'v1',
        resource: 'flowschemas',
        subresource: 'status',
        name,
        patchType: 'application/apply-patch+yaml',
        body,
        query: { fieldManager, force: true },
      });
      return true;
    } catch (error) {
      return hasReason(error, 'NotFound');
    }
  }
}
