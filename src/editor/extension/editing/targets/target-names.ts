import path from 'node:path';
import * as vscode from 'vscode';
import type { ProjectSource } from '../../../../formats/messages/index.ts';
import { t } from '../../ui/l10n.ts';
import { fileUri } from '../../ui/local-files.ts';

/** A target in full: its tool, its folder, and a chart's settings. */
export function describeTarget(source: ProjectSource): string {
  const folder = shownPath(source.folder);
  const namespace = source.namespace === undefined ? [] : [t('Namespace {0}', source.namespace)];
  if (source.type !== 'chart')
    return [source.type === 'manifests' ? t('Manifests') : 'Kustomize', folder, ...namespace].join(' · ');
  return ['Helm', folder, t('Release {0}', source.release), ...namespace, ...source.valuesFiles.map(shownPath)].join(
    ' · ',
  );
}

/** A path as the Explorer shows it. */
export function shownPath(place: string): string {
  const shown = vscode.workspace.asRelativePath(fileUri(place));
  return path.isAbsolute(shown) ? path.basename(place) : shown;
}
