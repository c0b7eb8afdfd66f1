import type { PlanItem } from '../../../../project/apply/index.ts';
import { t } from '../../ui/l10n.ts';
import { givenNamespace } from '../documents/manifest-ref.ts';
import type { ManifestInFile } from './manifest-in-file.ts';

/** A manifest of the editor in a plan. */
export interface FileItem extends PlanItem {
  readonly file: ManifestInFile;
}

/** The manifest as a plan takes it. One of a lesson goes to the lesson's namespace. */
export function itemOfFile(file: ManifestInFile): FileItem {
  const { body, problem = t('The YAML does not parse.') } = file.manifest;
  return { file, body, problem, namespace: givenNamespace(file) };
}

/** As kubectl names the object: deployment.apps/web. */
export function kubectlNameOf({
  manifest: { header },
}: {
  readonly manifest: Pick<ManifestInFile['manifest'], 'header'>;
}): string {
  const [group, version] = (header.apiVersion ?? '').split('/');
  const kind = `${header.kind?.toLowerCase() ?? '?'}${version === undefined ? '' : `.${group}`}`;
  return `${kind}/${header.name ?? header.generateName ?? '?'}`;
}
