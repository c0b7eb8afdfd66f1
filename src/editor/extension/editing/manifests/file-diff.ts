import path from 'node:path';
import { sayError } from '../../../../base/index.ts';
import { annotationLastApplied, type KubernetesObject } from '../../../../kubernetes/api/index.ts';
import { createSecretHider, dryRunAll, type SecretHider, type Step } from '../../../../project/apply/index.ts';
import type { ClusterSession } from '../../cluster/connection/session.ts';
import { t } from '../../ui/l10n.ts';
import type { LanguageService } from '../language/language-service.ts';
import { refOfFile } from '../documents/manifest-ref.ts';
import { type ManifestInFile, titleOf } from './manifest-in-file.ts';
import { type FileItem, itemOfFile, kubectlNameOf } from './plan-items.ts';

/** What an apply of some manifests would change. */
export interface FileDiff {
  /** That of the object, or of the file if there are several. */
  readonly name: string;
  /** The YAML of both sides. Undefined if no manifest could be compared. */
  readonly sides: { readonly before: string; readonly after: string } | undefined;
  readonly failures: readonly { readonly file: ManifestInFile; readonly error: unknown }[];
}

/** Compares the live objects with the result of a dry run. A comment stands for each manifest that has failed. */
export async function diffManifests(
  session: ClusterSession,
  language: LanguageService,
  files: readonly ManifestInFile[],
): Promise<FileDiff> {
  const { steps: runs } = await dryRunAll(session, files.map(itemOfFile), {
    command: 'kubectl diff',
    keepsRefusals: true,
  });
  const failures = runs.flatMap((run) => ('error' in run ? { file: run.item.file, error: run.error } : []));
  const [first] = runs;
  const isOneObject = runs.length === 1 && first?.type === 'accepted';
  const name = isOneObject ? kubectlNameOf(first.item.file) : path.posix.basename(first?.item.file.uri.path ?? '');
  if (failures.length === runs.length) return { name, sides: undefined, failures };

  const pairs: (readonly [string, string])[] = [];
  const hideSecrets = createSecretHider();
  for (const run of runs) pairs.push(await sidesOf(session, language, run, hideSecrets));
  const join = (side: 0 | 1): string => pairs.flatMap((pair) => pair[side] || []).join('---\n');
  return { name, sides: { before: join(0), after: join(1) }, failures };
}

async function sidesOf(
  session: ClusterSession,
  language: LanguageService,
  run: Step<FileItem>,
  hideSecrets: SecretHider,
): Promise<readonly [before: string, after: string]> {
  const yamlOf = async (object: KubernetesObject | undefined): Promise<string> =>
    object === undefined ? '' : language.yamlOf(hideSecrets(withoutLastApplied(object)));
  if (run.type === 'accepted') return [await yamlOf(run.sent.before), await yamlOf(run.sent.object)];
  const { file } = run.item;
  if (run.type !== 'dependent') {
    const [reason] = sayError(run.error, t).split('\n');
    return ['', `# ${t('{0} can’t be applied.', titleOf(file))}\n# ${reason}\n`];
  }
  const live = await session.get(refOfFile(file, session)).catch(() => undefined);
  const note = t('No dry run is possible yet, so this is the manifest as it is written.');
  return [await yamlOf(live), `# ${note}\n${await language.stringify(hideSecrets(file.manifest.body))}`];
}

/** In a diff, the annotation would show each change a second time. */
function withoutLastApplied(object: KubernetesObject): KubernetesObject {
  const { annotations: all, ...metadata } = object.metadata;
  const { [annotationLastApplied]: _, ...annotations } = all ?? {};
  return { ...object, metadata: Object.keys(annotations).length === 0 ? metadata : { ...metadata, annotations } };
}
