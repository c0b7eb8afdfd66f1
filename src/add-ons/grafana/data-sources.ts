import { fieldsOf, type JsonObject, messageOf, objectsOf, textOf } from '../../base/index.ts';
import type { Process } from '../../linux/kernel/index.ts';
import type { GetRequest } from '../../images/shared/index.ts';
import type { AddOnContext } from '../shared/define-add-on.ts';
import { basicAuthorization } from '../shared/http-client.ts';
import { parseFile, readProvisioning, saveFile } from './files.ts';
import { Refusal } from './refusal.ts';
import { expandVariables, type Settings } from './settings.ts';
import { chooseUid } from './uid.ts';

/** A server that dashboards query. */
export interface DataSource {
  readonly uid: string;
  readonly name: string;
  readonly type: string;
  readonly url: string;
  readonly isDefault: boolean;
  readonly isProvisioned: boolean;
  /** How to connect. It may hold credentials, so it never goes to the browser. */
  readonly connection: Pick<GetRequest, 'headers' | 'tls'>;
}

const savedFile = 'drydock-datasources.json';
const savedMax = 50;
const fieldLengthMax = 1000;

/** The provisioned data sources, and those that the user has added. */
export class DataSources {
  readonly #context: AddOnContext;
  readonly #settings: Settings;
  #provisioned: readonly DataSource[] = [];
  #hasBeenListed = false;

  constructor(context: AddOnContext, settings: Settings) {
    this.#context = context;
    this.#settings = settings;
  }

  /** Reads the provisioning files. If one is wrong, it throws and changes nothing. */
  reload(): void {
    const { process, log } = this.#context;
    const folder = process.path(`${this.#settings['paths.provisioning']}/datasources`);
    const items = readProvisioning(process, folder, 'datasources');
    const byName = new Map(items.map((item) => [item['name'], parseProvisioned(process, item)]));
    const sources = [...byName.values()];
    if (sources.filter(({ isDefault }) => isDefault).length > 1)
      throw new Error(
        'datasource.yaml config is invalid. Only one datasource per organization can be marked as default',
      );
    this.#provisioned = sources;

    for (const { name, type } of sources)
      log(
        `Data source ${JSON.stringify(name)}${type === 'prometheus' ? '' : `: the lab cannot query the type ${type}`}`,
      );
    const unused = new Set(
      items
        .flatMap(({ jsonData }) => Object.keys(fieldsOf(jsonData)))
        .filter((key) => !/^(httpHeaderName\d+|tlsSkipVerify|tlsAuthWithCACert)$/.test(key)),
    );
    if (unused.size > 0) log(`These keys of jsonData have no effect in the lab: ${[...unused].join(' ')}`);
  }

  /** The default one comes first. */
  list(): readonly DataSource[] {
    if (!this.#hasBeenListed || this.#provisioned.length === 0) this.#readLateFiles();
    this.#hasBeenListed = true;
    return [...this.#provisioned, ...this.#readSaved()].sort((a, b) => Number(b.isDefault) - Number(a.isDefault));
  }

  /** Saves a Prometheus, in place of an earlier one with this name. Throws a Refusal. */
  add(name: string, url: string): DataSource {
    const isUrl = /^https?:\/\/[^\s/@?#]+(\/[^\s?#]*)?$/.test(url);
    if (name === '' || !isUrl || name.length + url.length > fieldLengthMax)
      throw new Refusal((t) => t('Enter a name, and a URL such as {0}', 'http://prometheus.monitoring:9090'));
    if (this.#provisioned.some((source) => source.name === name))
      throw new Refusal((t) => t('“{0}” comes from a provisioning file, and cannot be replaced here.', name));
    const others = this.#readSaved().filter((source) => source.name !== name);
    if (others.length >= savedMax) throw new Refusal((t) => t('At most {0} can be saved. Delete one first.', savedMax));
    const added = parseSaved({ name, url });
    this.#save([...others, added]);
    return added;
  }

  remove(uid: string): void {
    this.#save(this.#readSaved().filter((source) => source.uid !== uid));
  }

  /** The original starts slowly, and charts count on their sidecar having written its files by then. */
  #readLateFiles(): void {
    try {
      this.reload();
    } catch (error) {
      this.#context.log(messageOf(error));
    }
  }

  #readSaved(): readonly DataSource[] {
    const { process } = this.#context;
    const path = process.path(`${this.#settings['paths.data']}/${savedFile}`);
    return process.system.files.find(path) ? objectsOf(parseFile(process, path, JSON.parse)).map(parseSaved) : [];
  }

  #save(sources: readonly DataSource[]): void {
    const { process } = this.#context;
    saveFile(process, process.path(this.#settings['paths.data']), savedFile, JSON.stringify(sources, ['name', 'url']));
  }
}

function parseSaved({ name, url }: JsonObject): DataSource {
  return {
    uid: chooseUid('', textOf(name)),
    name: textOf(name),
    type: 'prometheus',
    url: textOf(url),
    isDefault: false,
    isProvisioned: false,
    connection: { headers: [], tls: {} },
  };
}

function parseProvisioned(process: Process, item: JsonObject): DataSource {
  const read = (value: unknown): string => expandVariables(process, textOf(value));
  const [options, secrets] = [fieldsOf(item, 'jsonData'), fieldsOf(item, 'secureJsonData')];
  const headers = Object.keys(options)
    .filter((key) => key.startsWith('httpHeaderName'))
    .map((key) => [read(options[key]), read(secrets[key.replace('Name', 'Value')]).trim()] as const);
  const [, scheme = '', user, password = '', address = ''] =
    /^(\w+:\/\/)?(?:([^:/@]*):?([^/@]*)@)?(.*)/.exec(read(item['url']).slice(0, fieldLengthMax)) ?? [];
  if (item['basicAuth'] === true)
    headers.push(basicAuthorization(read(item['basicAuthUser']), read(secrets['basicAuthPassword'])));
  else if (user !== undefined) headers.push(basicAuthorization(user, password));
  return {
    uid: chooseUid(read(item['uid']), read(item['name'])),
    name: read(item['name']),
    type: read(item['type']),
    url: address && (scheme || 'http://') + address,
    isDefault: item['isDefault'] === true,
    isProvisioned: true,
    connection: {
      headers,
      tls: { isInsecure: options['tlsSkipVerify'] === true, authoritiesPem: read(secrets['tlsCACert']) || undefined },
    },
  };
}
