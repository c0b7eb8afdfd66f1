import type { KubernetesObject } from '../../kubernetes/api/index.ts';
import type { EventRecorder } from '../../kubernetes/client/index.ts';

const rememberedMax = 5000;
const messageLengthMax = 1000;

/** Tells the user about an object, once for each generation. It also logs, because older charts allow no events. */
export class Reporter {
  private readonly recorder: EventRecorder | undefined;
  private readonly log: (line: string) => void;
  private readonly reported = new Set<string>();

  constructor(recorder: EventRecorder | undefined, log: (line: string) => void) {
    this.recorder = recorder;
    this.log = log;
  }

  /** Says why an object is left out. */
  reject(object: KubernetesObject, problem: string): void {
    this.report(object, 'Warning', 'InvalidConfiguration', `was rejected due to invalid configuration: ${problem}`);
  }

  /** Names the fields that only the original acts on, if there are any. */
  noteWithoutEffect(object: KubernetesObject, paths: readonly string[]): void {
    if (paths.length > 0)
      this.report(object, 'Normal', 'NoEffect', `has fields without effect in the lab: ${paths.join(', ')}`);
  }

  /** Writes a sentence that begins with the object's kind and name. */
  report(object: KubernetesObject, type: 'Normal' | 'Warning', reason: string, predicate: string): void {
    const { apiVersion = '', kind = '' } = object;
    const { namespace = '', name, uid, generation } = object.metadata;
    const message = `${kind} ${namespace}/${name} ${predicate}`.slice(0, messageLengthMax);
    const key = `${uid} ${generation} ${message}`;
    if (this.reported.has(key)) return;
    if (this.reported.size >= rememberedMax) this.reported.clear();
    this.reported.add(key);
    this.log(message);
    this.recorder?.event({ apiVersion, kind, namespace, name, uid }, type, reason, message);
  }
}
