import type { Language } from '../../../base/index.ts';
import { browser } from './browser.ts';
import { type PageCommands, pageCommandId, tabScheme, workFolder } from './page-commands.ts';
import { replaceMissingAnchors } from './place-panels.ts';

/** The exports that scripts/site/vscode-files.ts gives to workbench.js. */
interface Workbench {
  create(parent: unknown, options: object): void;
  readonly URI: { parse(url: string): unknown; from(parts: { scheme: string; path: string }): unknown };
}

/** The URLs of this build's folders, without a slash at the end. */
export interface Folders {
  readonly vscode: string;
  readonly drydock: string;
}

/** A browser on a small laptop is 650 px high, or less. These give the editor's own bars to the lesson's panes. */
const compactSettings = {
  'window.commandCenter': false,
  'workbench.layoutControl.enabled': false,
  'workbench.navigationControl.enabled': false,
  'window.customTitleBarVisibility': 'never',
  'window.density.editorTabHeight': 'compact',
  'breadcrumbs.enabled': false,
  'editor.minimap.enabled': false,
  'editor.stickyScroll.enabled': false,
  'terminal.integrated.fontSize': 13,
};

const settings = {
  ...compactSettings,
  'telemetry.telemetryLevel': 'off',
  'workbench.enableExperiments': false,
  'workbench.startupEditor': 'none',
  'workbench.tips.enabled': false,
  'workbench.welcomePage.walkthroughs.openOnInstall': false,
  'workbench.editor.languageDetection': false, // its model is not on the site
  'workbench.secondarySideBar.defaultVisibility': 'hidden',
  'chat.disableAIFeatures': true,
  'window.confirmBeforeClose': 'always', // Ctrl-W is a key of the shell, and no page can keep it from closing the tab
  'window.title': '${dirty}${activeEditorShort}${separator}${appName}',
  '[markdown]': { 'editor.wordWrap': 'on' }, // on the desktop, an extension that the site lacks sets this
  'files.autoSave': 'off', // as on the desktop, because lessons say when to save
  'terminal.integrated.gpuAcceleration': 'off', // a school's computer may draw WebGL in software
  ...Object.fromEntries(
    ['linux', 'osx', 'windows'].map((system) => [`terminal.integrated.defaultProfile.${system}`, 'Drydock (kubectl)']),
  ),
};

const unpinned = (...ids: string[]) => ids.map((id) => ({ id, pinned: false, visible: false }));

/** VS Code's stored state at the first visit. It hides the buttons for what a tab does not have. */
const firstState = {
  'workbench.activity.pinnedViewlets2': JSON.stringify([
    ...['workbench.view.explorer', 'workbench.view.search'].map((id) => ({ id, pinned: true, visible: true })),
    ...unpinned('workbench.view.scm', 'workbench.view.debug', 'workbench.view.extensions'),
  ]),
  'workbench.panel.pinnedPanels': JSON.stringify(unpinned('~remote.forwardedPortsContainer')),
  'workbench.activity.showAccounts': 'false',
  'workbench.statusbar.hidden': JSON.stringify(['status.host', 'status.workbench.keyboardLayout']),
};

/** Downloads VS Code. It calls `onProgress` with the share of its files that have arrived. */
export async function loadWorkbench(
  { vscode }: Folders,
  language: Language,
  onProgress: (share: number) => void,
): Promise<Workbench> {
  const main = `${vscode}/editor/vs/code/browser/workbench/workbench`;
  Object.assign(globalThis, { _VSCODE_FILE_ROOT: `${vscode}/editor/` });
  const loads = [
    addLink('stylesheet', `${main}.css`),
    addLink('modulepreload', `${main}.js`),
    loadTexts(vscode, language), // workbench.js reads its texts when it runs
  ];
  let doneCount = 0;
  await Promise.all(loads.map((load) => load.then(() => onProgress(++doneCount / loads.length))));
  return import(`${main}.js`);
}

/** VS Code's texts are English. scripts/site/vscode-labels.ts has the few that a Korean page replaces. */
async function loadTexts(vscode: string, language: Language): Promise<void> {
  const [labels] = await Promise.all([
    language === 'ko' ? (import(`${vscode}/editor/nls.ko.js`) as Promise<{ readonly default: object }>) : undefined,
    import(`${vscode}/editor/nls.messages.js`),
  ]);
  Object.assign(Reflect.get(globalThis, '_VSCODE_NLS_MESSAGES'), labels?.default);
}

function addLink(rel: string, href: string): Promise<unknown> {
  return new Promise((onload, reject) => {
    const onerror = () => reject(new Error(href));
    browser.document.head.append(Object.assign(browser.document.createElement('link'), { rel, href, onload, onerror }));
  });
}

/** Starts VS Code with the extension. It reads nothing from the page's address, and can open no other folder. */
export function startWorkbench(
  { create, URI }: Workbench,
  { vscode, drydock }: Folders,
  language: Language,
  commands: PageCommands,
  resolveLink: (url: string) => Promise<string | undefined>,
): void {
  replaceMissingAnchors();
  create(browser.document.body, {
    additionalBuiltinExtensions: [URI.parse(`${drydock}/${language}`)],
    workspaceProvider: {
      workspace: { folderUri: URI.from({ scheme: tabScheme, path: workFolder }) },
      trusted: true,
      open: async () => false,
    },
    commands: Object.entries(commands).map(([name, handler]) => ({ id: pageCommandId(name), handler })),
    configurationDefaults: { ...settings, 'drydock.language': language },
    profile: { name: 'Default', contents: JSON.stringify({ globalState: JSON.stringify({ storage: firstState }) }) },
    // Each link passes this: those of the extension, of a terminal and of an editor.
    async resolveExternalUri(uri: { toString(skipEncoding: true): string }) {
      const resolved = await resolveLink(uri.toString(true));
      return resolved === undefined ? uri : URI.parse(resolved);
    },
    additionalTrustedDomains: [new URL(vscode).origin],
    webviewEndpoint: `${vscode}/editor/vs/workbench/contrib/webview/browser/pre`,
    productConfiguration: {
      nameShort: 'Drydock',
      nameLong: 'Drydock',
      webEndpointUrlTemplate: vscode,
      extensionsGallery: null,
      reportIssueUrl: null,
      enableTelemetry: false,
    },
    // code-server's build requires these.
    userDataPath: '/user',
    isEnabledFileDownloads: true,
    isEnabledFileUploads: true,
    isEnabledCoderGettingStarted: false,
  });
}
