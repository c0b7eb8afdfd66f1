import { decodeBase64, decodeText, fieldsOf, objectsOf, textOf } from '../../../base/index.ts';
import type { DockerContainer } from '../../../kubernetes/api/index.ts';
import type { Kubectl } from '../../kubectl/index.ts';
import { lastApplied } from './applied-form.ts';
import type { Item } from './inventory.ts';
import { templateOf } from './links.ts';
import type { Secrecy } from './mask-parts.ts';

const decoded = (value: unknown): string => decodeText(decodeBase64(textOf(value)) ?? new Uint8Array());

/** The ports in a Secret. A reader needs them in every address, and a gap there would give them away. */
const portsOf = (secret: unknown): readonly string[] =>
  Object.entries(fieldsOf(secret, 'data'))
    .flatMap(([key, value]) => (/(?:^|[_.-])(?:port|PORT)$|[a-z]Port$|^PGPORT$/.test(key) ? decoded(value).trim() : []))
    .filter((value) => /^\d{1,5}$/.test(value));

/** The values of all Secrets that were listed, the credentials of the kubeconfigs, and the names that are no secret. */
export async function secrecyOf(
  { config, machine }: Kubectl,
  items: readonly Item[],
): Promise<Omit<Secrecy, 'manifests'>> {
  // The annotation may have the values from before a change.
  const secrets = items.flatMap(({ kind, object }) => (kind === 'Secret' ? [object, lastApplied(object)] : []));
  const users = config.loaded.files.flatMap((file) => file.config?.users ?? []).map(({ user }) => fieldsOf(user));
  const values = [
    ...secrets.flatMap((secret) => Object.values(fieldsOf(secret, 'data')).map(decoded)),
    ...secrets.flatMap((secret) => Object.values(fieldsOf(secret, 'stringData')).map(textOf)),
    ...users.flatMap((user) => [textOf(user['token']), textOf(user['password']), decoded(user['client-key-data'])]),
    ...[config.headers['authorization'] ?? []].flat().map((header) => header.replace(/^\w+ /, '')),
    config.server.clientKey ?? '',
  ];

  const containers = items.flatMap(({ kind, object }) => {
    const spec = fieldsOf(kind === 'Pod' ? object : templateOf(object), 'spec');
    return [...objectsOf(spec['initContainers']), ...objectsOf(spec['containers'])];
  });
  const images = [
    ...containers.map(({ image }) => textOf(image)),
    ...items.flatMap(({ kind, object }) =>
      kind === 'DockerContainer' ? (object as DockerContainer).status.image : [],
    ),
  ];
  const { homeFolder, environment, files } = machine;
  const computerHome = await files.computerPath?.(homeFolder).catch(() => undefined);
  return {
    values: values.filter((value) => value !== ''),
    unshown: [
      containers.map(({ env, command, args }) => [env, command, args]),
      items.flatMap(({ kind, object }) => (kind === 'ConfigMap' ? fieldsOf(object, 'data') : [])),
    ],
    homeFolders: [homeFolder, computerHome, environment['HOME'], environment['USERPROFILE']].flatMap(
      (path) => path || [],
    ),
    publicWords: [
      ...items.flatMap(({ object: { metadata } }) => [metadata.name, metadata.namespace ?? 'default']),
      ...containers.map(({ name }) => textOf(name)),
      ...images.flatMap((image) => image.split(/[/:]/)),
      ...secrets.flatMap(portsOf),
    ],
  };
}
