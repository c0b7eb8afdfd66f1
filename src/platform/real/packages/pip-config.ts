import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { homedir } from 'node:os';
import path from 'node:path';

/** The settings of the machine's pip that say where packages come from. */
export interface PipConfig {
  readonly indexUrl: string | undefined;
  readonly extraIndexUrls: readonly string[];
  /** The path of a file with certificate authorities. */
  readonly cert: string | undefined;
  readonly proxy: string | undefined;
  /** Hosts that may be asked without HTTPS, or without a valid certificate. */
  readonly trustedHosts: readonly string[];
  readonly hasNoIndex: boolean;
}

/** Reads pip's files and variables, without pip. Later files win, `[install]` wins over `[global]`, and variables over both. */
export async function readPipConfig(environment: NodeJS.ProcessEnv): Promise<PipConfig> {
  const sections = new Map([
    ['global', new Map<string, string>()],
    ['install', new Map<string, string>()],
  ]);
  for (const file of configFiles(environment)) readSections(await readFile(file, 'utf8').catch(() => ''), sections);
  const get = (name: string) =>
    environment[`PIP_${name.toUpperCase().replaceAll('-', '_')}`] ||
    sections.get('install')?.get(name) ||
    sections.get('global')?.get(name) ||
    undefined;
  const list = (name: string) => get(name)?.trim().split(/\s+/) ?? [];
  return {
    indexUrl: get('index-url')?.trim(),
    extraIndexUrls: list('extra-index-url'),
    cert: get('cert') || environment['REQUESTS_CA_BUNDLE'] || undefined,
    proxy: get('proxy'),
    trustedHosts: list('trusted-host'),
    hasNoIndex: /^(?:1|y|yes|t|true|on)$/i.test(get('no-index') ?? ''),
  };
}

/** The places of all systems, in pip's order. Those of other systems don't exist. */
function configFiles(environment: NodeJS.ProcessEnv): readonly string[] {
  const chosen = environment['PIP_CONFIG_FILE'];
  if (chosen === '/dev/null' || chosen === 'nul') return [];
  const home = environment['HOME'] ?? homedir();
  const below = (folder: string | undefined, name: string) => (folder ? [path.join(folder, name)] : []);
  const shared = [
    '/etc/xdg/pip/pip.conf',
    '/etc/pip.conf',
    '/Library/Application Support/pip/pip.conf',
    ...below(environment['ProgramData'], 'pip/pip.ini'),
  ];
  if (chosen && existsSync(chosen)) return [...shared, chosen];
  return [
    ...shared,
    ...['.pip/pip.conf', 'pip/pip.ini', 'Library/Application Support/pip/pip.conf'].flatMap((name) =>
      below(home, name),
    ),
    ...below(environment['XDG_CONFIG_HOME'] || path.join(home, '.config'), 'pip/pip.conf'),
    ...below(environment['APPDATA'], 'pip/pip.ini'),
  ];
}

/** Adds the values of an INI file to those sections that the map has. An indented line continues a value. */
function readSections(text: string, sections: ReadonlyMap<string, Map<string, string>>): void {
  let section: Map<string, string> | undefined;
  let name = '';
  for (const line of text.replace(/^\uFEFF/, '').split(/\r?\n/)) {
    if (/^\s*(?:[#;]|$)/.test(line)) continue;
    const title = /^\[(.+)\]/.exec(line)?.[1];
    const [, key, value = ''] = /^([\w-]+)\s*[=:](.*)$/.exec(line.trim()) ?? [];
    if (title !== undefined) [section, name] = [sections.get(title), ''];
    else if (name !== '' && /^\s/.test(line)) section?.set(name, `${section.get(name)} ${line.trim()}`);
    else if (key !== undefined) {
      name = key.toLowerCase().replaceAll('_', '-');
      section?.set(name, value.trim());
    }
  }
}
