import { withCode } from '../shared/dom.ts';
import { translate } from '../shared/translate.ts';
import { note } from './drawing.ts';

const namesMax = 3;

/** Names the metrics that a panel lacks. Those of requests and limits, and rules over them, exist only once a pod has some. */
export function missingMetricsNote(names: readonly string[]): HTMLElement | '' {
  if (names.length === 0) return '';
  const fieldOf = (name: string): string | undefined =>
    /kube_pod_container_resource_(requests|limits)\b/.exec(name)?.[1];
  const fields = [...new Set(names.flatMap((name) => fieldOf(name) ?? []))];
  const others = names.filter((name) => fieldOf(name) === undefined).slice(0, namesMax);
  const sentence =
    others.length > 0
      ? translate('Prometheus has no metric `{0}`.', others.join('`, `'))
      : translate('No `{0}` of pods are recorded.', fields.join('`, `'));
  return note(...withCode(sentence));
}
