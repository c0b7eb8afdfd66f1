// What the ConfigMap of ingress-nginx changes, and what its webhook refuses.
import type { Ingress } from '../../../../kubernetes/api/index.ts';
import { ingressRefusal } from '../../../../kubernetes/portability/index.ts';
import { annotationPrefix } from '../annotations.ts';
import { isBeforeMinor } from './selection.ts';

/** The data of the ConfigMap. */
export type Settings = Readonly<Record<string, string>>;

/** These keys are defaults for the annotations of the same name. */
const annotationKeys =
  /^(?:proxy-(?:body-size|buffering|(?:connect|read)-timeout)|(?:force-)?ssl-redirect|(?:white|deny)list-source-range)$/;
const strictPathsKey = 'strict-validate-path-type';
const snippetsKey = 'allow-snippet-annotations';

/** The keys that the lab does not follow. */
export function keysWithoutEffect(settings: Settings): readonly string[] {
  return Object.keys(settings).filter(
    (key) => !annotationKeys.test(key) && key !== strictPathsKey && key !== snippetsKey,
  );
}

/** The annotations that every Ingress has, unless it sets them itself. */
export function defaultAnnotations(settings: Settings): Settings {
  const entries = Object.entries(settings).filter(([key, value]) => annotationKeys.test(key) && value !== '');
  return Object.fromEntries(entries.map(([key, value]) => [annotationPrefix + key, value]));
}

/** Why the webhook of this version refuses an Ingress beside those that it serves. ingress-nginx: CheckIngress. */
export function refusalOf(
  ingress: Ingress,
  served: readonly Ingress[],
  settings: Settings,
  version: string,
): string | undefined {
  const isOn = (key: string, byDefault: boolean): boolean => (settings[key] ?? String(byDefault)) === 'true';
  return ingressRefusal(ingress, served, {
    allowsPatternsInAnyPath: !isOn(strictPathsKey, !isBeforeMinor(version, 12)),
    allowsSnippets: isOn(snippetsKey, isBeforeMinor(version, 9)),
  });
}
