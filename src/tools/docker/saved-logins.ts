import { decodeBase64, decodeText, encodeBase64, encodeText, ownValue } from '../../base/index.ts';
import type { Machine } from '../shared/index.ts';
import { findLabAccess } from './lab-engine.ts';

const savedPassword = 'any-password';

/** config.json in the lab's folder. The real docker reads and writes the same file. */
export interface ClientSettings {
  readonly auths?: Readonly<Record<string, { readonly auth?: string } | undefined>>;
  readonly cliPluginsExtraDirs?: readonly string[];
}

export interface Login {
  readonly username: string;
  readonly password: string;
  readonly serveraddress: string;
}

/** The name under which the login for a registry is saved. Docker Hub has an old address as its name. */
export function loginKey(server = 'docker.io'): string {
  const [host = ''] = server.replace(/^https?:\/\//, '').split('/');
  return host === 'docker.io' || host === 'index.docker.io' ? 'https://index.docker.io/v1/' : host;
}

/** Changes config.json, and returns its path. It saves no password: the lab takes any, and users type real ones. */
export async function changeClientSettings(
  machine: Machine,
  change: (settings: ClientSettings) => ClientSettings,
): Promise<string> {
  const settings = change(await readClientSettings(machine));
  const auths = Object.entries(settings.auths ?? {}).map(([server, entry]) => {
    const username = usernameOf(entry?.auth);
    return [server, username ? { auth: encodeBase64(encodeText(`${username}:${savedPassword}`)) } : entry];
  });
  const text = JSON.stringify({ ...settings, auths: Object.fromEntries(auths) }, null, '\t');
  return writeConfigFile(machine, 'config.json', text);
}

const usernameOf = (auth = ''): string => decodeText(decodeBase64(auth) ?? new Uint8Array()).split(':')[0] ?? '';

/** Writes a private file and returns its path. Leaves an equal file alone, because another docker may be reading it. */
export async function writeConfigFile(machine: Machine, name: string, text: string): Promise<string> {
  const { files } = machine;
  const { configFolder } = await findLabAccess(machine);
  const file = files.join(configFolder, name);
  await files.makeFolder(configFolder);
  if ((await files.read(file).then(decodeText, () => '')) !== text) await files.write(file, text, 0o600);
  return file;
}

/** All saved logins by their keys. */
export async function savedLogins(machine: Machine): Promise<Readonly<Record<string, Login>>> {
  return Object.fromEntries(
    Object.entries((await readClientSettings(machine)).auths ?? {}).flatMap(([serveraddress, entry]) => {
      const username = usernameOf(entry?.auth);
      return username ? [[serveraddress, { username, password: savedPassword, serveraddress }]] : [];
    }),
  );
}

/** The header with the login for a repository's registry. */
export async function loginHeader(machine: Machine, repository: string): Promise<Record<string, string>> {
  return { 'x-registry-auth': jsonHeader(ownValue(await savedLogins(machine), loginKey(repository)) ?? {}) };
}

/** JSON in base64 for URLs, as the Engine API's headers carry it. */
export function jsonHeader(value: object): string {
  return encodeBase64(encodeText(JSON.stringify(value)))
    .replaceAll('+', '-')
    .replaceAll('/', '_');
}

async function readClientSettings(machine: Machine): Promise<ClientSettings> {
  const { configFolder } = await findLabAccess(machine);
  try {
    return { ...JSON.parse(decodeText(await machine.files.read(machine.files.join(configFolder, 'config.json')))) };
  } catch {
    return {}; // nobody has logged in yet, or the file is damaged
  }
}
