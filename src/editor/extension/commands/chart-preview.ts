import path from 'node:path';
import * as vscode from 'vscode';
import type { Disposable } from '../../../base/index.ts';
import { chartPreviewFolder } from '../../language/index.ts';
import type { Commands } from '../command-ids.ts';
import type { Parts } from '../parts.ts';
import { afterPause } from '../ui/after-pause.ts';
import { t } from '../ui/l10n.ts';
import { findChartFolder } from '../editing/tool-files/chart-folder.ts';
import { toolOfDocument } from '../editing/tool-files/tool-documents.ts';
import { previewLink } from '../editing/tool-files/preview-link.ts';
import { isLocalFile, localFilesLike } from '../ui/local-files.ts';

/** Templates whose names begin with _ have no output of their own. */
const templates = () => localFilesLike('**/templates/**/{[!_]*.yaml,[!_]*.yml,NOTES.txt}');
const kustomizations = () => localFilesLike('**/{kustomization.yaml,kustomization.yml,Kustomization}');
/** A preview follows when the user has not typed for so long. */
const pauseMs = 200;

/** The line above a template of a Helm chart, and above a kustomization: Show Rendered Manifest. */
export function createChartLenses(): Disposable {
  return vscode.languages.registerCodeLensProvider([templates(), kustomizations()], {
    provideCodeLenses: async (document) =>
      (await captionsOf(document))
        ? [new vscode.CodeLens(new vscode.Range(0, 0, 0, 0), previewLink(document.uri))]
        : [],
  });
}

/** Show Rendered Manifest: the output of a template or kustomization beside it, which follows each change. */
export function chartCommands({ keep, language, texts }: Parts): Pick<Commands, 'drydock.showRendered'> {
  const previews = new Set<string>();
  const follow = () => {
    const refreshSoon = keep(
      afterPause(pauseMs, () => {
        for (const { uri } of vscode.workspace.textDocuments) if (previews.has(uri.toString())) texts.refresh(uri);
      }),
    ).soon;
    keep(vscode.workspace.onDidChangeTextDocument(({ document }) => isLocalFile(document.uri) && refreshSoon()));
    // The server sends the problems of a chart again when one of its files has changed on the disk.
    keep(language.onDidCheck((uri) => isLocalFile(uri) && refreshSoon()));
  };
  return {
    async 'drydock.showRendered'([given]) {
      const uri = given instanceof vscode.Uri ? given : vscode.window.activeTextEditor?.document.uri;
      const captions = uri && (await captionsOf(await vscode.workspace.openTextDocument(uri)));
      if (!uri || !captions)
        throw new Error(t('Open a kustomization, or a file in the templates folder of a Helm chart, first.'));
      let last = '';
      const render = async () => {
        await vscode.workspace.openTextDocument(uri); // the server knows only open files
        const result = await language.rendered(uri);
        // While the user types, the template is often broken. What it gave last stays.
        if ('error' in result) return comment(`${captions.failed}\n${result.error}`) + last;
        last = result.text.trim() === '' ? comment(captions.empty) : result.text;
        return comment(captions.rendered) + last;
      };
      const [own, extension] = [path.posix.parse(uri.path).name, path.posix.extname(uri.path) || '.yaml'];
      const place = path.posix.dirname(uri.path);
      const preview = texts.showLive(`${chartPreviewFolder}${place}/${own}.rendered${extension}`, render);
      if (previews.size === 0) follow();
      previews.add(preview.toString());
      await vscode.window.showTextDocument(preview, {
        viewColumn: vscode.ViewColumn.Beside,
        preserveFocus: true,
        preview: true,
      });
    },
  };
}

/** The comments above a preview. Undefined for a file that has no preview. */
async function captionsOf(
  document: vscode.TextDocument,
): Promise<Record<'rendered' | 'empty' | 'failed', string> | undefined> {
  if (vscode.languages.match(templates(), document) && (await findChartFolder(document.uri)))
    return {
      rendered: t('Rendered with `values.yaml`, as `helm template` does it.'),
      empty: t('With these values, the template renders nothing.'),
      failed: t('The template has an error. Below is its last output.'),
    };
  if (!vscode.languages.match(kustomizations(), document) || toolOfDocument(document) === undefined) return undefined;
  return {
    rendered: t('Built as `kubectl kustomize` does it. `kubectl apply -k` applies it.'),
    empty: t('The kustomization has no objects.'),
    failed: t('The kustomization cannot be built. Below is its last output.'),
  };
}

const comment = (text: string) => `${text.replace(/^/gm, '# ')}\n`;
