/** A kustomize patch looks like a manifest, but has only a part of its object. It leads to its kustomization. */
import * as vscode from 'vscode';
import { Emitter, type Listen } from '../../../../base/index.ts';
import type { PatchesParams } from '../../../language/index.ts';
import { previewLink } from './preview-link.ts';
import { columnForText } from '../../ui/editor-column.ts';
import { t } from '../../ui/l10n.ts';
import { showInformation } from '../../ui/notifications.ts';

let kustomizations: ReadonlyMap<string, string> = new Map();
const changed = new Emitter<void>();

/** Fires when an open file becomes a patch, or stops being one. */
export const onDidChangePatches: Listen<void> = changed.event;

/** Takes the language server's list of the open patches. */
export function setPatches({ patches }: PatchesParams): void {
  kustomizations = new Map(patches);
  changed.fire();
}

/** The kustomization that uses an open file as a patch. */
export function kustomizationOfPatch(uri: vscode.Uri): vscode.Uri | undefined {
  const found = kustomizations.get(uri.toString());
  return found === undefined ? undefined : vscode.Uri.parse(found);
}

/** The links above a patch, in place of Apply. */
export function patchLinks(kustomization: vscode.Uri): readonly vscode.Command[] {
  const title = `$(go-to-file)\u00a0${t('Open its kustomization')}`;
  return [
    { title, tooltip: explainPatch(kustomization), command: 'vscode.open', arguments: [kustomization] },
    previewLink(kustomization),
  ];
}

/** If all files to apply are patches, offers their kustomization and returns true. */
export function offerKustomization(files: readonly vscode.Uri[]): boolean {
  const [kustomization, ...others] = files.map(kustomizationOfPatch);
  if (kustomization === undefined || others.includes(undefined)) return false;
  void showInformation(explainPatch(kustomization), t('Open its kustomization')).then(
    (choice) => choice && vscode.commands.executeCommand('vscode.open', kustomization, columnForText(kustomization)),
  );
  return true;
}

const explainPatch = (kustomization: vscode.Uri): string =>
  t(
    'A patch is incomplete, so it cannot be applied alone. Make sure that {0} lists it, and run kubectl apply -k with that folder.',
    vscode.workspace.asRelativePath(kustomization),
  );
