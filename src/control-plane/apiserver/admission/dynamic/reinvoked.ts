import { jsonEqual } from '../../../../base/index.ts';
import type { KubernetesObject } from '../../../../kubernetes/api/index.ts';
import type { AdmissionCall, Reinvocation } from '../../call.ts';

/** Which webhooks or policies the first run has called, and which the second calls again. Kubernetes: webhookReinvokeContext. */
export class Reinvoked {
  /** Those that have run and want to see later changes. */
  readonly asked = new Set<string>();
  /** The object after the plugin's last run. */
  output: KubernetesObject | undefined;
  private readonly again = new Set<string>();
  private readonly reinvocation: Reinvocation;

  constructor(reinvocation: Reinvocation) {
    this.reinvocation = reinvocation;
  }

  /** 0 in the first run, 1 in the second. */
  get round(): number {
    return Number(this.reinvocation.again);
  }

  /** True if a webhook or policy takes part in this run. */
  isDue(key: string): boolean {
    return !this.reinvocation.again || this.again.has(key);
  }

  /** Call this at the start of a run: other plugins may have changed the object since the first. */
  begin(object: KubernetesObject | undefined): void {
    if (this.reinvocation.again && !jsonEqual(this.output, object)) this.askAgain();
  }

  /** Call this if one of the plugin's own webhooks or policies has changed the object. */
  noteChange(): void {
    this.askAgain();
    this.reinvocation.wanted = true;
  }

  private askAgain(): void {
    for (const key of this.asked) this.again.add(key);
    this.asked.clear();
  }
}

/** What a plugin remembers between the two runs of a request. The first call creates it. */
export function reinvokedBy(pluginName: string, call: AdmissionCall): Reinvoked {
  const reinvocation = (call.reinvocation ??= { wanted: false, again: false, states: new Map() });
  if (!reinvocation.states.has(pluginName)) reinvocation.states.set(pluginName, new Reinvoked(reinvocation));
  return reinvocation.states.get(pluginName) as Reinvoked;
}
