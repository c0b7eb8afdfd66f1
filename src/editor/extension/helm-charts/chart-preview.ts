import path from 'node:path';
import * as vscode from 'vscode';
import type { Disposable } from '../../../base/index.ts';
import { chartPreviewFolder } from '../../language/index.ts';
import type { Commands } from '../command-ids.ts';
import type { Parts } from '../parts.ts';
import { afterPause } from '../ui/after-pause.ts';
import { t } from '../ui/l10n.ts';
import { findChartFolder } from './chart-folder.ts';

/** Templates whose names begin with _ have no output of their own. */
const templates = { scheme: 'file', pattern: '**/templates/**/{[!_]*.yaml,[!_]*.yml,NOTES.txt}' };
/** A preview follows when the user has not typed for so long. */
const pauseMs = 200;

/** The line above a template of a Helm chart: Show Rendered Manifest. */
export function createChartLenses(): Disposable {
  return vscode.languages.registerCodeLensProvider(templates, {
    async provideCodeLenses({ uri }) {
      const command = {
        title: `$(open-preview)\u00a0${t('Show Rendered Manifest')}`,
        command: 'drydock.showRendered',
        arguments: [uri],
      };
      return (await findChartFolder(uri)) ? [new vscode.CodeLens(new vscode.Range(0, 0, 0, 0), command)] : [];
    },
  });
}

/** Show Rendered Manifest: the output of a template beside it, which follows each change of the chart. */
export function chartCommands({ keep, language, texts }: Parts): Pick<Commands, 'drydock.showRendered'> {
  const previews = new Set<string>();
  const follow = () => {
    const refreshSoon = keep(
      afterPause(pauseMs, () => {
        for (const { uri } of vscode.workspace.textDocuments) if (previews.has(uri.toString())) texts.refresh(uri);
      }),
    ).soon;
    keep(vscode.workspace.onDidChangeTextDocument(({ document }) => document.uri.scheme === 'file' && refreshSoon()));
    // The server sends the problems of a chart again when one of its files has changed on the disk.
    keep(language.onDidCheck(({ scheme }) => scheme === 'file' && refreshSoon()));
  };
  return {
    async 'drydock.showRendered'([given]) {
      const uri = given instanceof vscode.Uri ? given : vscode.window.activeTextEditor?.document.uri;
      const folder = uri && (await findChartFolder(uri));
      if (!uri || !folder || !vscode.languages.match(templates, await vscode.workspace.openTextDocument(uri)))
        throw new Error(t('Open a file in the templates folder of a Helm chart first.'));
      let last = '';
      const render = async () => {
        await vscode.workspace.openTextDocument(uri); // the server knows only open files
        const result = await language.rendered(uri);
        // While the user types, the template is often broken. What it gave last stays.
        if ('error' in result)
          return comment(`${t('The template has an error. Below is its last output.')}\n${result.error}`) + last;
        last = result.text.trim() === '' ? comment(t('With these values, the template renders nothing.')) : result.text;
        return comment(t('Rendered with `values.yaml`, as `helm template` does it.')) + last;
      };
      const [own, extension] = [path.posix.parse(uri.path).name, path.posix.extname(uri.path)];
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

const comment = (text: string) => `${text.replace(/^/gm, '# ')}\n`;
