import {
  type Ingress,
  ingresses,
  type IngressWarning,
  ingressWarningAnnotations,
} from '../../../kubernetes/api/index.ts';
import { objectReference } from '../../../kubernetes/client/index.ts';
import type { ControlLoop } from '../shared/control-loop.ts';

/** What a controller makes of an Ingress. */
export interface IngressVerdict {
  readonly ingress: Ingress;
  readonly isServed: boolean;
  /** By their sentences. */
  readonly problems: ReadonlyMap<string, IngressWarning>;
}

/** What an Ingress was last told. */
interface Told {
  readonly text: string;
  readonly isServed: boolean;
  /** When its warnings are due. Undefined if none are waiting. */
  readonly warnAtMs: number | undefined;
}

/** A file may list an Ingress before its Service or its class. So a warning waits this long. */
const warnAfterMs = 2_000;

/** Writes the events of Ingresses. It adds the key '' to the loop's queue when a warning is due. */
export class IngressEvents {
  private readonly loop: ControlLoop;
  /** By the uid of the Ingress. */
  private told = new Map<string, Told>();

  constructor(loop: ControlLoop) {
    this.loop = loop;
  }

  /** True if the last report had this Ingress as served. */
  wasServed({ metadata }: Ingress): boolean {
    return this.told.get(metadata.uid)?.isServed === true;
  }

  /** Writes events for the verdicts that have changed, and forgets all other Ingresses. */
  report(verdicts: readonly IngressVerdict[]): void {
    this.told = new Map(verdicts.map((verdict) => [verdict.ingress.metadata.uid, this.tell(verdict)]));
  }

  private tell({ ingress, isServed, problems }: IngressVerdict): Told {
    const { recorder, clock } = this.loop.context;
    const text = `${ingress.metadata.generation} ${isServed} ${[...problems.keys()].join()}`;
    const before = this.told.get(ingress.metadata.uid);
    const reference = objectReference(ingresses, ingress);
    if (before?.text !== text && isServed) recorder.event(reference, 'Normal', 'Sync', 'Scheduled for sync');
    const nowMs = clock.nowMs();
    const warnAtMs = before?.text === text ? before.warnAtMs : nowMs + warnAfterMs;
    if (warnAtMs === undefined || problems.size === 0) return { text, isServed, warnAtMs: undefined };
    if (nowMs < warnAtMs) {
      this.loop.queue.addAfter('', warnAtMs - nowMs);
      return { text, isServed, warnAtMs };
    }
    for (const [sentence, warning] of problems)
      recorder.event(reference, 'Warning', 'NotServed', sentence, ingressWarningAnnotations(warning));
    return { text, isServed, warnAtMs: undefined };
  }
}
