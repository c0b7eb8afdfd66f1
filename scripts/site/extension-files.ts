import { cpSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import manifest from '../../package.json' with { type: 'json' };
import englishTexts from '../../package.nls.json' with { type: 'json' };
import { type Language, ownValue } from '../../src/base/index.ts';
import { availableContributions } from '../../src/editor/web/available.ts';
import type { PackedFiles } from '../../src/editor/web/files/own-files.ts';
import { panelFolder, tabScheme } from '../../src/editor/web/page/page-commands.ts';
import { root } from '../root.ts';

/** What VS Code and the panels load by its address. */
const served = ['media/monitoring', 'media/walkthrough', 'media/drydock.svg', 'media/panel.svg', manifest.icon];

/** What the extension and the lab read with node:fs. A glob would skip hidden folders, such as a lesson's .github. */
const packed = ['dist/dashboard-site.js', 'dist/lessons', 'media/my-lesson', 'media/sample-workspace'];

/** The files and folders that `writeExtension` and `packOwnFiles` read. */
export const extensionSources: readonly string[] = [
  ...served,
  ...packed,
  'dist/webview',
  'package.nls.json',
  'package.nls.ko.json',
];

/**
 * Writes the extension's folder for one language. VS Code's own language stays English, and it would translate the
 * manifest only to that one. So each language has a folder whose default texts are in that language.
 */
export function writeExtension(folder: string, language: Language, loaderFile: string): void {
  mkdirSync(folder, { recursive: true });
  for (const name of served) cpSync(path.join(root, name), path.join(folder, name), { recursive: true });
  cpSync(path.join(root, 'dist', 'webview'), path.join(folder, panelFolder), { recursive: true });
  cpSync(loaderFile, path.join(folder, 'loader.js'));
  const texts = language === 'en' ? 'package.nls.json' : `package.nls.${language}.json`;
  cpSync(path.join(root, texts), path.join(folder, 'package.nls.json'));
  writeFileSync(path.join(folder, 'package.json'), JSON.stringify(createSiteManifest(language)));
}

function createSiteManifest(language: Language): object {
  const { name, displayName, description, version, publisher, icon, license, engines } = manifest;
  const contributes = availableContributions(manifest.contributes);
  const commands = language === 'en' ? contributes.commands : contributes.commands.map(withEnglishAlias);
  const pathLabel = { scheme: tabScheme, formatting: { label: '${path}', separator: '/' } };
  return {
    ...{ name, displayName, description, version, publisher, icon, license, engines },
    browser: 'loader.js',
    activationEvents: ['*', `onFileSystem:${tabScheme}`, `onSearch:${tabScheme}`, ...manifest.activationEvents],
    enabledApiProposals: ['fileSearchProvider', 'textSearchProvider'],
    capabilities: { virtualWorkspaces: true },
    contributes: {
      ...contributes,
      commands,
      resourceLabelFormatters: [...contributes.resourceLabelFormatters, pathLabel],
    },
  };
}

/** The palette then also finds a command by the English name that the manual gives, as it does on the desktop. */
function withEnglishAlias(command: { readonly title: string }): object {
  const original = ownValue<string>(englishTexts, command.title.replaceAll('%', ''));
  return original === undefined ? command : { ...command, title: { value: command.title, original } };
}

/** The text of files.json. Throws if a file is not UTF-8. */
export function packOwnFiles(): string {
  const decoder = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });
  const files: PackedFiles = packed
    .flatMap(listFiles)
    .map((file) => file.replaceAll(path.sep, '/'))
    .sort()
    .map((file) => [file, decoder.decode(readFileSync(path.join(root, file)))]);
  return JSON.stringify(files);
}

function listFiles(name: string): string[] {
  const fullPath = path.join(root, name);
  return statSync(fullPath).isFile() ? [name] : readdirSync(fullPath).flatMap((one) => listFiles(path.join(name, one)));
}
