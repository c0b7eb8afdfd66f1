import type { Process } from '../../linux/kernel/index.ts';
import type { AddOnContext } from '../shared/define-add-on.ts';
import { readRequiredFile } from '../shared/serving.ts';
import { parseFile } from './files.ts';

const defaults = {
  'paths.data': '/var/lib/grafana',
  'paths.provisioning': '/etc/grafana/provisioning',
  'server.http_addr': '',
  'server.http_port': '3000',
  'server.root_url': '',
  'server.serve_from_sub_path': 'false',
  'security.admin_user': 'admin',
  'security.admin_password': 'admin',
  'security.secret_key': '',
  'auth.anonymous.enabled': 'false',
};
const expandedLengthMax = 64 * 1024;

/** The settings that have an effect, by section and key. */
export type Settings = Readonly<typeof defaults>;

/** Reads grafana.ini, and then the variables `GF_SECTION_KEY` and `GF_SECTION_KEY__FILE`. Logs all other settings' names. */
export function readSettings({ process, flags, log }: AddOnContext<'config'>): Settings {
  const path = flags.config || process.variable('GF_PATHS_CONFIG') || '/etc/grafana/grafana.ini';
  const ini = parseFile(process, path, parseIni);
  const unused = new Set([...ini.keys(), ...[...process.environment.keys()].filter((name) => name.startsWith('GF_'))]);
  unused.delete('GF_PATHS_CONFIG');

  const entries = Object.entries(defaults).map(([key, fallback]) => {
    const variable = `GF_${key.toUpperCase().replaceAll('.', '_')}`;
    for (const name of [key, variable, `${variable}__FILE`]) unused.delete(name);
    const file = process.variable(`${variable}__FILE`);
    const fromEnvironment = file ? readRequiredFile(process, file).trim() : process.variable(variable);
    return [key, fromEnvironment || expand(process, ini.get(key) ?? '', /\$(__env|__file)?\{([^{}]+)\}/g) || fallback];
  });
  if (unused.size > 0) log(`These settings have no effect in the lab: ${[...unused].join(' ')}`);
  return Object.fromEntries(entries) as Settings;
}

/** Replaces `$NAME`, `${NAME}`, `$__env{NAME}`, `$__file{PATH}` and `$$` in a value of a provisioning file. */
export function expandVariables(process: Process, value: string): string {
  return expand(process, value, /\$(__env|__file)?\{([^{}]+)\}|\$\w+|\$\$/g);
}

function expand(process: Process, value: string, reference: RegExp): string {
  let room = expandedLengthMax;
  return value.replace(reference, (whole, provider: string | undefined, name: string = whole.slice(1)) => {
    if (whole === '$$') return '$';
    const found = provider === '__file' ? readReferencedFile(process, name) : (process.variable(name) ?? '');
    room -= found.length;
    if (room < 0) throw new Error('a value is longer than 64 KiB after its variables are replaced');
    return found;
  });
}

/** The sidecar copies data sources from anybody's ConfigMaps, which must not get the pod's identity. */
function readReferencedFile(process: Process, path: string): string {
  if (process.system.files.find(process.path(path))?.path.includes('/kubernetes.io/serviceaccount/'))
    throw new Error(`$__file{${path}}: the lab does not pass on the files of the pod's ServiceAccount`);
  return readRequiredFile(process, path).trim();
}

function parseIni(content: string): ReadonlyMap<string, string> {
  const values = new Map<string, string>();
  let prefix = '';
  for (const line of content.split('\n').map((each) => each.trim())) {
    const [, key, value = ''] = /^([\w.-]+)\s*=\s*(.*)/.exec(line) ?? [];
    if (line.startsWith('[')) prefix = `${line.slice(1, line.indexOf(']'))}.`;
    else if (key !== undefined)
      values.set(prefix + key, /^("""|["'`])(.*)\1/.exec(value)?.[2] ?? value.replace(/[#;].*/, '').trim());
  }
  return values;
}
