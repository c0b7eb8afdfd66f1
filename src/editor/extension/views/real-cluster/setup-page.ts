import * as vscode from 'vscode';
import { escapeHtml } from '../../../../base/index.ts';
import { platform } from '../../../../platform/real/systems/index.ts';
import { firstTextColumn } from '../../ui/editor-column.ts';
import { currentLanguage, t } from '../../ui/l10n.ts';
import { showInformation } from '../../ui/notifications.ts';
import type { Subject } from './find-start.ts';
import { type ClusterSearch, localTools } from '../../../../project/clusters/computer/index.ts';
import { type SetupStep, setupGuide } from './setup-guide.ts';

const styles = `
body { max-width: 820px; padding: 4px 24px 24px; line-height: 1.55; word-break: keep-all; overflow-wrap: anywhere; }
h1 { font-size: 1.5em; }
h2 { font-size: 1.1em; margin-bottom: 4px; }
ol { margin: 0; padding-left: 22px; }
pre { margin: 4px 0; padding: 4px 10px; overflow-x: auto; user-select: all; background: var(--vscode-textCodeBlock-background); }
a.button { display: inline-block; padding: 4px 14px; border: 1px solid var(--vscode-contrastBorder, transparent); border-radius: 2px; text-decoration: none; color: var(--vscode-button-foreground); background: var(--vscode-button-background); }
footer { color: var(--vscode-descriptionForeground); }`;

let panel: vscode.WebviewPanel | undefined;

/** Shows how to get a local cluster on this system. The page has no script, and loads nothing. */
export function showSetupPage(search: ClusterSearch, subject: Subject): void {
  if (panel === undefined) {
    panel = vscode.window.createWebviewPanel('drydock.setup', t('Get a real cluster'), firstTextColumn(), {
      enableCommandUris: ['drydock.runOnRealCluster', 'drydock.chooseCluster'],
      localResourceRoots: [],
    });
    panel.onDidDispose(() => (panel = undefined));
  } else {
    panel.reveal();
    void showInformation(t('There is still no local cluster in your kubeconfig.'));
  }
  panel.webview.html = pageHtml(search, subject);
}

/** Does nothing if the page is not open. */
export function closeSetupPage(): void {
  panel?.dispose();
}

function pageHtml({ files, otherContexts }: ClusterSearch, subject: Subject): string {
  const { system, options } = setupGuide(platform, process.arch);
  const lookAgain = `command:drydock.runOnRealCluster?${encodeURIComponent(JSON.stringify([subject]))}`;
  const others = t('Not recognized as local: {0}.', otherContexts.join(', '));
  return `<!DOCTYPE html>
<html lang="${currentLanguage().language}">
<head>
<meta charset="UTF-8">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
<style>${styles}</style>
</head>
<body>
${tag('h1', t('Get a real cluster on {0}', system))}
${tag('p', t('No local cluster was found. If you have one, start it. Otherwise set up one of these, and then look again.'))}
<p><a class="button" href="${lookAgain}">${escapeHtml(t('Look again'))}</a></p>
${tag('p', t('You need the internet, about 4 GB of free memory, and usually administrator rights. Type the commands in an ordinary terminal: the Drydock terminal uses the lab.'))}
${options.map(({ title, steps }) => `${tag('h2', title)}<ol>${steps.map(stepHtml).join('')}</ol>`).join('\n')}
<footer>
${tag('p', t('Drydock looks for {0} in {1}, and never changes that file.', localTools.join(', '), files.join(', ')))}
${otherContexts.length === 0 ? '' : `<p>${escapeHtml(others)} ${link('command:drydock.chooseCluster', t('Choose Cluster'))}</p>`}
</footer>
</body>
</html>`;
}

const tag = (name: string, text: string): string => `<${name}>${escapeHtml(text)}</${name}>`;
const link = (url: string, text: string): string => `<a href="${url}">${escapeHtml(text)}</a>`;

const stepHtml = ({ text, url, command }: SetupStep): string =>
  `<li>${escapeHtml(text)} ${url === undefined ? '' : link(url, new URL(url).host)}${command === undefined ? '' : tag('pre', command)}</li>`;
