import type { KubernetesObject } from '../../api/index.ts';
import type { Reinvocation } from '../call.ts';

/** What the first run has called, and what the second calls again. Kubernetes: webhookReinvokeContext. */
export interface Reinvoked {
  readonly asked: Set<string>;
  readonly again: Set<string>;
  /** The object after the plugin's last run. */
  output: KubernetesObject | undefined;
}

/** What a plugin remembers between the two runs of a request. */
export function reinvokedBy(pluginName: string, { states }: Reinvocation): Reinvoked {
  let state = states.get(pluginName) as Reinvoked | undefined;
  if (state === undefined) {
    state = { asked: new Set(), again: new Set(), output: undefined };
    states.set(pluginName, state);
  }
  return state;
}
