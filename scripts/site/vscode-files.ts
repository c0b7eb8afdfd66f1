import { cpSync, existsSync, globSync, readFileSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import path from 'node:path';
import { root } from '../root.ts';
import { formatKoreanLabels } from './vscode-labels.ts';

/** VS Code's extensions that the site has: grammars and themes. None of them runs code. */
const extensions = [
  ...['css', 'diff', 'docker', 'dotenv', 'html', 'ini', 'javascript', 'json', 'log', 'markdown-basics', 'python'],
  ...['shellscript', 'sql', 'theme-defaults', 'theme-seti', 'xml', 'yaml'],
];

const workbench = 'out/vs/code/browser/workbench/workbench.js';
const hostPage = 'out/vs/workbench/services/extensions/worker/webWorkerExtensionHostIframe.html';
const hostWorker = 'out/vs/workbench/api/worker/extensionHostWorkerMain.js';
const grammarWorker =
  'out/vs/workbench/services/textMate/browser/backgroundTokenization/worker/textMateTokenizationWorker.workerMain.js';

/** All that is copied, as patterns below VS Code's folder. Each must match. */
const copied = [
  workbench,
  hostPage,
  hostWorker,
  grammarWorker,
  'out/nls.messages.js',
  'out/media/{codicon.ttf,loading*.svg,opacity-background.png}',
  'out/vs/code/browser/workbench/workbench.css',
  'out/vs/editor/common/services/editorWebWorkerMain.js',
  'out/vs/platform/accessibilitySignal/browser/media/*.mp3',
  'out/vs/workbench/contrib/output/common/outputLinkComputerMain.js',
  'out/vs/workbench/contrib/webview/browser/pre/*',
  'out/vs/workbench/services/keybinding/browser/keyboardLayouts/*.js',
  'node_modules/@vscode/iconv-lite-umd/lib/iconv-lite-umd.js',
  'node_modules/@xterm/{xterm,addon-{clipboard,progress,search,serialize,unicode11,webgl}}/lib/*.js',
  'node_modules/vscode-oniguruma/release/{main.js,onig.wasm}',
  'node_modules/vscode-textmate/release/main.js',
  ...extensions.map((name) => `extensions/${name}`),
];

/** Cloudflare Pages or a usual .gitignore would drop these folders. An empty name moves the files up. */
const renamedFolders = new Map([
  ['out', 'editor'],
  ['node_modules', 'modules'],
  ['lib', ''],
  ['release', ''],
  ['log', 'log-files'],
]);

/** For each script that loads packages. */
const packagePaths: readonly Replacement[] = [
  { purpose: 'find the packages', pattern: /"vs\/\.\.\/\.\.\/node_modules"/, replace: () => '"vs/../../modules"' },
  {
    purpose: "find a package's files",
    pattern: /(?<=["/])(?:lib|release)\/(?=(?:xterm|addon-\w+|iconv-lite-umd|main)\.js"|onig\.wasm)/,
    isRepeated: true,
    replace: () => '',
  },
];

/** Their place has our icon. */
const logos = ['code-icon', 'letterpress-light', 'letterpress-dark', 'letterpress-hcLight', 'letterpress-hcDark'];

/** A change of a copied file. Its pattern must match exactly once, or at least once if `isRepeated` is set. */
export interface Replacement {
  readonly purpose: string;
  readonly pattern: RegExp;
  readonly isRepeated?: true;
  replace(...groups: string[]): string;
}

/** Copies the browser's part of code-server into a folder. Throws if this version does not fit. */
export function copyVsCode(codeServer: string, target: string): void {
  const source = path.join(codeServer, 'lib', 'vscode');
  const targetOf = (file: string) => path.join(target, renameFolders(file));
  for (const pattern of copied) {
    const files = globSync(pattern, { cwd: source });
    if (files.length === 0) throw new Error(`code-server has no ${pattern}`);
    for (const file of files) cpSync(path.join(source, file), targetOf(file), { recursive: true });
  }

  const icon = readFileSync(path.join(root, 'media', 'drydock.svg'), 'utf8');
  for (const name of logos) {
    const colour = name === 'code-icon' ? '#3b8eea' : '#8883';
    writeFileSync(targetOf(`out/media/${name}.svg`), icon.replace('currentColor', colour));
  }

  writeFileSync(targetOf('out/nls.ko.js'), formatKoreanLabels(path.join(source, 'out')));

  for (const [file, replacements] of Object.entries(listReplacements(source)))
    writeFileSync(targetOf(file), replaceAll(readFileSync(path.join(source, file), 'utf8'), replacements));
}

function renameFolders(file: string): string {
  return path.join(...file.split(/[\\/]/).map((name) => renamedFolders.get(name) ?? name));
}

/** Applies replacements to a text. Throws if one does not match as often as it must. */
export function replaceAll(text: string, replacements: readonly Replacement[]): string {
  return replacements.reduce((before, { purpose, pattern, isRepeated, replace }) => {
    const matches = [...before.matchAll(new RegExp(pattern, 'gs'))];
    if (matches.length === 0 || (matches.length > 1 && !isRepeated))
      throw new Error(`This replacement does not fit code-server's files: ${purpose}`);
    return matches.reduceRight(
      (after, match) =>
        after.slice(0, match.index) + replace(...match.slice(1)) + after.slice(match.index + match[0].length),
      before,
    );
  }, text);
}

function listReplacements(source: string): Readonly<Record<string, readonly Replacement[]>> {
  const readJson = (...names: string[]): unknown => JSON.parse(readFileSync(path.join(source, ...names), 'utf8'));
  const builtIn = extensions.map((name) => ({
    extensionPath: renameFolders(name),
    packageJSON: readJson('extensions', name, 'package.json'),
    packageNLS: readJson('extensions', name, 'package.nls.json'),
  }));
  return {
    [hostWorker]: packagePaths,
    [grammarWorker]: packagePaths,
    [workbench]: [
      ...packagePaths,
      {
        purpose: "find the extension host's page",
        pattern: /(?<=new URL\(`\$\{[\w$]+\}\/)out(?=\/\$\{)/,
        replace: () => 'editor',
      },
      {
        // code-server's start names its server, and takes folders and extensions from the page's address.
        purpose: 'let the page start VS Code',
        pattern:
          /\(function\(\)\{let [\w$]+=[\w$]+\.document\.getElementById\("vscode-workbench-web-configuration"\).{0,500}?;([\w$]+)\([\w$]+\.document\.body,.{0,900}?=([\w$]+)\.parse\(new URL.{0,900}?\}\)\(\);export\{/,
        replace: (create, uri) => `export{${create} as create,${uri} as URI,`,
      },
      {
        purpose: 'keep the settings in the browser',
        pattern: /(?<=\(this\.userDataPath\)\.with\(\{scheme:)([\w$]+)\.vscodeRemote/,
        replace: (schemes) => `${schemes}.vscodeUserData`,
      },
      {
        // Otherwise an empty terminal panel stays empty, and its buttons do nothing.
        purpose: "open the default profile, which is the lab's terminal",
        pattern: /(?<=\}registerProcessSupport\([\w$]+\)\{)([\w$]+)&&/,
        replace: (isSupported) => `this._setConnected(),(${isSupported}=true)&&`,
      },
      {
        purpose: 'have the method that the replacement above calls',
        pattern: /\}_setConnected\(\)\{/,
        replace: () => '}_setConnected(){',
      },
      {
        // VS Code may have listed the profiles before the extension was known. The first terminal then has no shell.
        purpose: 'list the profiles again before the default one is chosen',
        pattern: /(?<=async getContributedDefaultProfile\([\w$]+\)\{)if/,
        replace: () =>
          'await this._extensionService.whenInstalledExtensionsRegistered();await this._refreshAvailableProfilesNow();if',
      },
      {
        // Without a server, VS Code ignores the setting chat.disableAIFeatures here.
        purpose: 'hide Copilot',
        pattern:
          /(?<=\.setForceHidden\([\w$]+\):[\w$]+\.Setup\.hidden\.bindTo\(this\.contextKeyService\)\.set\()[\w$]+/,
        replace: () => 'true',
      },
      {
        // In Firefox, a panel that loads while that worker starts can stay blank. Panels get their files from the site.
        purpose: "show panels without VS Code's service worker",
        pattern: /this\._options\.disableServiceWorker(?=&&\([\w$]+\.disableServiceWorker="true"\))/,
        replace: () => 'true',
      },
      {
        // src/editor/web/page/place-panels.ts has the function. The clipping needs anchors too, and would hide all.
        purpose: 'place panels without CSS anchors',
        pattern: /this\._updateClipping\(([\w$]+\?\.clippingContainer)\)(?=,this\._updateZIndex\(([\w$]+)\))/,
        replace: (container, anchor) =>
          `globalThis.drydockPlacePanel?drydockPlacePanel(this.content,${anchor}):this._updateClipping(${container})`,
      },
      {
        // The library for it is under the LGPL, and is not copied. Drydock's messages name the encoding to choose.
        purpose: 'list the encodings without guessing one',
        pattern: /\{(?=let [\w$]+=await [\w$]+\("jschardet")/,
        replace: () => '{return null;',
      },
      {
        purpose: 'list only the extensions that are copied',
        pattern:
          /if\([\w$]+\.isBuilt\)([\w$]+)=\[\{extensionPath:"bat".*?\];else\{(?=let [\w$]+=[\w$]+\.document\.getElementById\("vscode-workbench-builtin-extensions"\))/,
        replace: (list) => `${list}=${JSON.stringify(builtIn)};if(false){`,
      },
    ],
    // Each Worker of the lab, also that of a container's program, inherits this policy.
    [hostPage]: [
      {
        purpose: 'load scripts only from the site',
        pattern: /' https: http:\/\/localhost:\* blob:;/,
        replace: () => "' blob:;",
      },
      { purpose: 'connect only to the site', pattern: /connect-src [^;]+;/, replace: () => "connect-src 'self';" },
    ],
  };
}

/** The licences of what `copyVsCode` copies, as one text. */
export function formatVsCodeNotice(codeServer: string): string {
  const read = (...names: string[]) => readFileSync(path.join(codeServer, ...names), 'utf8').trim();
  const licence = read('LICENSE');
  const packages = ['@xterm/xterm', '@xterm/addon-*', '@vscode/iconv-lite-umd', 'vscode-oniguruma', 'vscode-textmate'];
  const files = globSync(
    [
      ...packages.map((name) => `node_modules/${name}/{LICENSE,NOTICES}*`),
      'node_modules/@vscode/iconv-lite-umd/lib/*.LICENSE.txt',
      'extensions/theme-seti/ThirdPartyNotices.txt',
    ],
    { cwd: path.join(codeServer, 'lib', 'vscode') },
  );
  // iconv-lite-umd bundles these without their notices. The server has them as packages.
  const { resolve } = createRequire(path.join(codeServer, 'package.json'));
  const bundled = ['iconv-lite', 'safer-buffer'].map((name) => {
    const folder = resolve.paths(name)?.find((modules) => existsSync(path.join(modules, name))) ?? '';
    return `${name}\n\n${readFileSync(path.join(folder, name, 'LICENSE'), 'utf8').trim()}`;
  });
  return [
    'The editor is Code - OSS, as code-server builds it, with a few changes. It is not the product Visual Studio Code.',
    `Code - OSS\n\n${licence.replace(/^Copyright .*$/m, 'Copyright (c) 2015 - present Microsoft Corporation')}`,
    `code-server\n\n${licence}`,
    'Codicons (codicon.ttf), Copyright (c) Microsoft Corporation, under CC BY 4.0: https://creativecommons.org/licenses/by/4.0/',
    ...files.sort().map((file) => `${file.replaceAll(path.sep, '/')}\n\n${read('lib', 'vscode', file)}`),
    ...bundled,
    read('ThirdPartyNotices.txt'),
  ].join(`\n\n${'-'.repeat(80)}\n\n`);
}
