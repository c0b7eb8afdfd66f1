import { isJsonObject } from '../../../kubernetes/api/index.ts';
import type { Settings } from './links.ts';
import { findAll, listAt, scalarText, stringAt, valueAt } from './read-fields.ts';

/** Of one value, and of one ConfigMap. That can hold a megabyte, and it is read at each change. */
const valueLengthMax = 20_000;
const dataLengthMax = 60_000;
/** Of one pod, and of one ConfigMap. */
const hostsMax = 100;
const keysMax = 100;

/** `db`, `db.shop`, `db-0.db.shop.svc.cluster.local` */
const hostPattern = /^[a-z][a-z0-9-]{0,62}(?:\.[a-z0-9-]{1,63}){0,6}\.?$/;
/** A setting with such a name holds a host: `DB_HOST`, `--redis-addr`, `server`, `-h`. `DB_USER=postgres` holds none. */
const hostKeyPattern =
  /(?:hosts?|hostname|addrs?|address(?:es)?|ur[li]s?|servers?|service|svc|endpoints?|brokers?|upstream|backend|^-h)$/i;
/** What follows these is a file or a bucket. */
const schemesWithoutHost: ReadonlySet<string> = new Set(['file', 'unix', 's3', 'gs']);
/** Quotes, brackets and separators around the words of a script or a configuration file. */
const wordSeparators = /[\s"'`,;=()[\]{}<>|&]+/;

/** What the variables and arguments of a pod or a template say about hosts. It never reads a Secret. */
export function settingsOf(pod: unknown): Settings | undefined {
  const containers = [...listAt(pod, 'spec.initContainers'), ...listAt(pod, 'spec.containers')];
  const hosts = containers.flatMap((container) => [
    ...listAt(container, 'env').flatMap((each) => findHosts(stringAt(each, 'name'), valueAt(each, 'value'))),
    ...findHosts('', [...listAt(container, 'command'), ...listAt(container, 'args')].filter(isText).join(' ')),
  ]);
  const inContainers = (pattern: string): ReturnType<typeof findAll> =>
    containers.flatMap((container) => findAll(container, pattern));
  const inVolumes = ['spec.volumes[].configMap.name', 'spec.volumes[].projected.sources[].configMap.name'];
  const configMaps = [
    ...inContainers('envFrom[].configMapRef.name').map(({ text }) => ({ name: text, keys: [] })),
    ...inContainers('env[].valueFrom.configMapKeyRef.name').map(({ text, parent }) => ({
      name: text,
      keys: [stringAt(parent, 'key')],
    })),
    ...inVolumes
      .flatMap((pattern) => findAll(pod, pattern))
      .map(({ text, parent }) => ({ name: text, keys: listAt(parent, 'items').map((each) => stringAt(each, 'key')) })),
  ];
  return hosts.length + configMaps.length === 0
    ? undefined
    : { hosts: [...new Set(hosts)].slice(0, hostsMax), configMaps };
}

/** The hosts that the values of a ConfigMap name, each with its key. */
export function hostsInConfigMap(configMap: unknown): readonly (readonly [key: string, host: string])[] | undefined {
  const data = valueAt(configMap, 'data');
  let length = 0;
  const hosts = (isJsonObject(data) ? Object.entries(data).slice(0, keysMax) : []).flatMap(([key, value]) => {
    length += isText(value) ? Math.min(value.length, valueLengthMax) : 0;
    return length > dataLengthMax ? [] : findHosts(key, value).map((host) => [scalarText(key), host] as const);
  });
  return hosts.length === 0 ? undefined : hosts.slice(0, hostsMax);
}

/** The words of a value that stand where a host does: in a URL, before a port, in a Service's DNS name, or after a host's key. */
function findHosts(key: string, value: unknown): readonly string[] {
  if (!isText(value)) return [];
  const lines = value.slice(0, valueLengthMax).split('\n');
  const text = lines.filter((line) => !line.trimStart().startsWith('#')).join('\n');
  const words = text.split(wordSeparators).filter((word) => word !== '');
  const isHostList = hostKeyPattern.test(key) && !/\s/.test(text.replaceAll(', ', ',').trim());
  const hosts = words.flatMap((word, at) => {
    const followsKey = hostKeyPattern.test((words[at - 1] ?? '').replace(/:$/, '').slice(-20));
    return hostIn(word, isHostList || followsKey) ?? [];
  });
  return [...new Set(hosts)];
}

function hostIn(word: string, isExpected: boolean): string | undefined {
  const scheme = word.indexOf('://');
  if (scheme >= 0 && schemesWithoutHost.has(word.slice(0, scheme))) return undefined;
  // gRPC writes `dns:///db:5000`.
  const [authority = ''] = (scheme < 0 ? word : word.slice(scheme + (word.startsWith('dns:///') ? 4 : 3))).split(
    /[/?#]/,
  );
  const [host = '', port = ''] = authority.slice(authority.lastIndexOf('@') + 1).split(':');
  const isHost = isExpected || scheme >= 0 || /^\d{2,5}$/.test(port) || host.includes('.svc');
  return isHost && hostPattern.test(host) ? host : undefined;
}

const isText = (value: unknown): value is string => typeof value === 'string';
