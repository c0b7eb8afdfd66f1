import { decodeBase64, decodeText } from '../../../base/index.ts';
import type { Pod } from '../../../kubernetes/api/index.ts';
import { resourceAt } from './shared/check-fields.ts';
import type { CheckKind, StepContext } from './shared/check-kind.ts';
import { missing, passed, pending } from './shared/check-result.ts';
import { type ClusterView, objectsOf, podKind, valueAt } from './shared/cluster-view.ts';
import {
  type ContainerCheck,
  notRunning,
  podsIn,
  quote,
  selectedPods,
  usesSecret,
  selectionOf,
} from './shared/container-check.ts';
import type { CheckResult, LessonResource } from '../lesson-check.ts';
import { nameWithKind } from './shared/object-words.ts';

/** In each selected pod, a running container has a variable. Without `is` and `sameAs`, it must not be empty. */
export interface EnvCheck extends ContainerCheck {
  readonly variable: string;
  /** Default: any. */
  readonly container: string | undefined;
  readonly is: string | undefined;
  /** The ConfigMap or Secret whose `key` has the value now. */
  readonly sameAs: LessonResource | undefined;
  readonly key: string;
}

/** A running container whose variable an `env` check reads. */
interface EnvTarget {
  readonly pod: Pod;
  readonly container: string;
  /** For `ClusterView.answer`. It changes when the container restarts. */
  readonly key: string;
}

/** An `env` check reads only so many pods. */
const podsMax = 10;

export const envCheck: CheckKind<EnvCheck> = {
  fields: ['from', 'pod', 'container', 'is', 'sameAs', 'key'],
  parse(place) {
    const variable = place.at('env').text();
    const sameAs = place.has('sameAs') ? resourceAt(place.at('sameAs')) : undefined;
    if (sameAs !== undefined && !(['secrets', 'configmaps'].includes(sameAs.resource) && sameAs.name))
      place.at('sameAs').fail('sameAs has to be like "secrets/db" or "configmaps/app"');
    if (sameAs !== undefined && place.has('is')) place.fail('write either is or sameAs');
    return {
      variable,
      ...podsIn(place),
      container: place.at('container').optionalText(),
      is: place.has('is') ? String(place.at('is').value) : undefined,
      sameAs,
      key: place.at('key').optionalText() ?? variable,
    };
  },
  watch: ({ sameAs }) => (sameAs === undefined ? [podKind] : [sameAs, podKind]),
  reachesApp: true,
  async poll(check, { view, reach, answers, lastAnswers }) {
    for (const { pod, container, key } of envTargetsOf(check, view)) {
      const read = () => reach.runInPod(check.namespace, pod.metadata.name, ['printenv', check.variable], container);
      // A container's variables never change, so each is read once. One that is not set has an empty answer.
      answers.set(key, lastAnswers.get(key) || (await read().catch(() => '')));
    }
  },
  needs: (check) => [selectionOf(check), check.sameAs ?? []].flat(),
  evaluate: evaluateEnv,
};

/** Each pod needs a container with the value. tellsAnswer: the sentence may quote a value, and say what to do. */
function evaluateEnv(check: EnvCheck, view: ClusterView, { tellsAnswer }: StepContext): CheckResult {
  const { variable, sameAs, key, namespace } = check;
  const pods = selectedPods(check, view).slice(0, podsMax);
  if (pods.length === 0) return notRunning(check, undefined);
  const wanted = sameAs === undefined ? check.is : storedValue(view, sameAs, namespace, key);
  if (sameAs !== undefined && wanted === undefined)
    return missing(
      'The {1} has no key “{0}” yet.',
      key,
      nameWithKind(sameAs.resource === 'secrets' ? 'Secret' : 'ConfigMap', sameAs.name ?? ''),
    );

  const targets = envTargetsOf(check, view);
  for (const pod of pods) {
    const { name, uid } = pod.metadata;
    const outputs = targets.filter((one) => one.pod.metadata.uid === uid).map((one) => view.answer(one.key));
    if (outputs.length === 0) return notRunning(check, pod);
    const values = outputs.flatMap((output) => (output ? output.replace(/\n$/, '') : []));
    if (values.some((value) => (wanted === undefined ? value !== '' : value === wanted))) continue;
    if (outputs.includes(undefined)) return pending;
    if (!values[0]) return missing('In {0}, the variable {1} has no value.', name, variable);
    if (!tellsAnswer) return missing('In {0}, the variable {1} has another value.', name, variable);
    return usesSecret(pod) || sameAs?.resource === 'secrets'
      ? missing('In {0}, {1} has another value. After you correct it, recreate the pod.', name, variable)
      : missing('In {0}, {1} is “{2}”. After you correct it, recreate the pod.', name, variable, quote(values[0]));
  }
  return passed;
}

/** The containers in which `printenv` has to run for a check. */
function envTargetsOf(check: EnvCheck, view: ClusterView): readonly EnvTarget[] {
  return selectedPods(check, view)
    .slice(0, podsMax)
    .flatMap((pod) =>
      (pod.status?.containerStatuses ?? [])
        .filter(({ name, state }) => state?.running !== undefined && (check.container ?? name) === name)
        .map(({ name, restartCount }) => ({
          pod,
          container: name,
          key: `${check.id} ${pod.metadata.uid} ${name} ${restartCount}`,
        })),
    );
}

function storedValue(view: ClusterView, source: LessonResource, namespace: string, key: string): string | undefined {
  const value = valueAt(objectsOf(view, source, namespace)[0] ?? {}, `data.${key.replaceAll('.', '\\.')}`);
  if (typeof value !== 'string') return undefined;
  if (source.resource !== 'secrets') return value;
  return decodeText(decodeBase64(value) ?? new Uint8Array());
}
