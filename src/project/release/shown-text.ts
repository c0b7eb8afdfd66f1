import { readManifestDocuments, toYaml } from '../../formats/index.ts';
import type { Release } from '../../tools/helm/index.ts';
import type { SecretHider } from '../apply/index.ts';
import { textOfRelease } from './same-rendering.ts';

/** The objects and hooks of a revision for a diff. A document with a Secret keeps only the comment that names its template. */
export function shownTextOf(release: Release, hideSecrets: SecretHider): string {
  const hideIn = (document: string): string => {
    const [object] = readManifestDocuments(document, { allowsDamage: true, onLargeNumber: Number });
    const hidden = hideSecrets(object);
    return hidden === object ? document : (/^# Source: .*\n/.exec(document)?.[0] ?? '') + toYaml(hidden);
  };
  return textOfRelease(release)
    .split(/^---\n/m)
    .map(hideIn)
    .join('---\n');
}
