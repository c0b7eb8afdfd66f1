import {
  concatBytes,
  decodeText,
  fieldsOf,
  type JsonObject,
  listOf,
  message,
  objectsOf,
  streamTar,
  textOf,
} from '../../../base/index.ts';
import type { DockerContainer, DockerImage } from '../../../kubernetes/api/index.ts';
import { EngineClient, findEngine, outputFrames } from '../../docker/index.ts';
import type { HttpClient, Machine } from '../../shared/index.ts';
import type { ChosenItem } from './choose-items.ts';
import { accessLine, briefJson, logLinesMax, withoutLastLine } from './cluster-parts.ts';
import { nameOfItem } from './inventory.ts';
import type { Content, Part } from './part.ts';
import { containerPlace } from './values/places.ts';

const containersMax = 8;
const imagesMax = 4;
const mountsMax = 4;
const listedMax = 15;
const entriesMax = 300;
const readBytesMax = 1024 * 1024;
const inspectedMax = 50;

/** What Docker's engine knows. */
export interface DockerFacts {
  readonly parts: readonly Part[];
  /** The variables and commands of containers, also of those that are not shown. The masker learns their values. */
  readonly settings: readonly Content[];
}

/**
 * Reads the chosen containers, and the instructions of the built images that they or the chosen pods run.
 * Without `showsRecords`, it has only what docker would show.
 */
export async function readDockerFacts(
  machine: Machine,
  chosen: readonly ChosenItem[],
  allNames: readonly string[],
  built: readonly DockerImage[],
  showsRecords: boolean,
): Promise<DockerFacts> {
  const clients: HttpClient[] = [];
  const connect: Machine['connect'] = (server) => {
    const client = machine.connect(server);
    clients.push(client);
    return client;
  };
  // The report only reads, so it never upgrades a connection.
  const engine = new EngineClient(Object.create(machine, { connect: { value: connect } }), () => findEngine(machine));
  try {
    const containers = chosen.filter(({ kind }) => kind === 'DockerContainer').slice(0, containersMax);
    const inspected = new Map<string, JsonObject>();
    const names = new Set([...containers.map(({ object }) => object.metadata.name), ...allNames]);
    for (const name of [...names].slice(0, inspectedMax))
      inspected.set(name, await readObject(engine, `/containers/${name}/json`));

    const parts: Part[] = [];
    for (const item of containers)
      parts.push(...(await containerParts(engine, item, inspected.get(item.object.metadata.name) ?? {}, showsRecords)));
    for (const [image, rank] of builtImagesOf(chosen, built)) parts.push(await historyPart(engine, image, rank));
    return { parts, settings: [...inspected.values()].map(settingsOf) };
  } finally {
    for (const client of clients) client.dispose();
  }
}

const readObject = (engine: EngineClient, path: string): Promise<JsonObject> =>
  engine.get<JsonObject>(path).catch(() => ({}));

function settingsOf(container: JsonObject): Content {
  const { Env, Cmd, Entrypoint, Labels, Healthcheck } = fieldsOf(container, 'Config');
  const labels = Object.entries(fieldsOf(Labels)).filter(([key]) => !/^com\.docker\.|drydock/.test(key));
  const env = { ...Object.fromEntries(labels), ...variablesOf(Env) };
  const body = { env, command: [...listOf(Entrypoint), ...listOf(Cmd)], healthcheck: fieldsOf(Healthcheck)['Test'] };
  return { body, reading: containerPlace };
}

function variablesOf(lines: unknown): JsonObject {
  const split = (line: string) => [line.split('=', 1)[0], line.includes('=') ? line.slice(line.indexOf('=') + 1) : ''];
  return Object.fromEntries(listOf(lines).map(textOf).map(split));
}

async function containerParts(
  engine: EngineClient,
  item: ChosenItem,
  found: JsonObject,
  showsRecords: boolean,
): Promise<readonly Part[]> {
  const { metadata, status, report } = item.object as DockerContainer;
  const config = fieldsOf(found, 'Config');
  const host = fieldsOf(found, 'HostConfig');
  const state = fieldsOf(found, 'State');
  const image = found['Image'] ? await readObject(engine, `/images/${textOf(found['Image'])}/json`) : {};
  const ofImage = new Set(listOf(fieldsOf(image, 'Config')['Env']));
  const mounts = objectsOf(found['Mounts']);
  const networks = Object.entries(fieldsOf(found, 'NetworkSettings', 'Networks')).map(([name, each]) => {
    const { IPAddress, Aliases } = fieldsOf(each);
    return `${name} ip=${textOf(IPAddress)} aliases=${listOf(Aliases).join()}`;
  });
  const settings = {
    image: status.image,
    imageId: textOf(found['Image']).slice(7, 19),
    command: found['Path'] === undefined ? status.command : [found['Path'], ...listOf(found['Args'])],
    workdir: config['WorkingDir'],
    user: config['User'],
    interactive: config['OpenStdin'],
    tty: config['Tty'],
    env: variablesOf(listOf(config['Env']).filter((line) => !ofImage.has(line))),
    exposed: Object.keys(fieldsOf(config['ExposedPorts'])).join(' '),
    published: report?.ports.map(({ hostPort, containerPort }) => `${hostPort}:${containerPort}`).join(' '),
    networks: networks.length > 0 ? networks : host['NetworkMode'],
    links: host['Links'],
    extraHosts: host['ExtraHosts'],
    mounts: mounts.map(mountLine),
    restart: textOf(fieldsOf(host, 'RestartPolicy')['Name']).replace(/^no$/, ''),
    memory: host['Memory'],
    readOnly: host['ReadonlyRootfs'],
    healthcheck: fieldsOf(config, 'Healthcheck')['Test'],
  };
  const isSet = (value: unknown) =>
    Boolean(value) && (typeof value !== 'object' || Object.keys(value ?? {}).length > 0);
  const recorded = showsRecords ? report : undefined;
  const lines = [
    briefJson({
      state: status.state,
      exitCode: status.exitCode,
      error: state['Error'],
      isOutOfMemory: state['OOMKilled'] || undefined,
      startedAt: state['StartedAt'],
      restarts: found['RestartCount'] || undefined,
      health: fieldsOf(state, 'Health')['Status'],
      failedCheck: report?.failedCheck,
      listensOn: recorded?.openPorts,
      listensOnlyOnLoopback: recorded?.loopbackPorts,
      failedCalls: recorded?.calls,
      errorResponses: recorded?.responses,
    }),
    recorded?.access ? accessLine(recorded.access) : '',
  ];

  const base = { section: 'objects', name: nameOfItem(item), rank: item.rank, reading: 'output' } as const;
  const path = `/containers/${metadata.name}`;
  const log = await readLog(engine, path, config['Tty'] === true);
  const parts: Part[] = [
    {
      ...base,
      body: Object.fromEntries(Object.entries(settings).filter(([, value]) => isSet(value))),
      reading: containerPlace,
      bytesMax: 1500,
    },
    { ...base, label: message('state'), body: lines.join('\n'), bytesMax: 1000 },
    { ...base, label: message('end of the log'), body: log, isLog: true, rank: item.rank + 1, bytesMax: 1300 },
  ];
  for (const mount of mounts.slice(0, mountsMax)) {
    const body = await listMount(engine, path, textOf(mount['Destination'])).catch(() => '');
    const name = `${metadata.name}:${textOf(mount['Destination'])}`;
    parts.push({ ...base, name, label: message('files in this mount'), body, rank: item.rank + 3, bytesMax: 400 });
  }
  return parts;
}

function mountLine({ Type, Name, Source, Destination, RW }: JsonObject): string {
  return `${textOf(Type)} ${textOf(Name) || textOf(Source)} → ${textOf(Destination)}${RW === false ? ' (ro)' : ''}`;
}

async function readLog(engine: EngineClient, path: string, isTerminal: boolean): Promise<string> {
  const query = { stdout: true, stderr: true, tail: logLinesMax };
  const answer = await engine.open('GET', `${path}/logs`, { query }).catch(() => undefined);
  if (answer === undefined) return '';
  const chunks: Uint8Array[] = [];
  let bytes = 0;
  for await (const { data } of outputFrames(answer.body, isTerminal)) {
    chunks.push(data);
    bytes += data.length;
    if (bytes > readBytesMax) return withoutLastLine(decodeText(concatBytes(chunks)));
  }
  const log = decodeText(concatBytes(chunks));
  // A terminal adds a carriage return to each line.
  return isTerminal ? log.replaceAll('\r\n', '\n') : log;
}

/** The mount and the names directly below it, with modes and sizes. It reads only the start of a large folder. */
async function listMount(engine: EngineClient, path: string, destination: string): Promise<string> {
  const answer = await engine.open('GET', `${path}/archive`, { query: { path: destination } });
  const lines: string[] = [];
  let entries = 0;
  for await (const { name, flag, mode, sizeBytes, owner, dataOffset, content } of streamTar(answer.body)) {
    if (name.split('/').filter(Boolean).length <= 2) {
      let ending = '';
      if (name.endsWith('.sh') && sizeBytes < readBytesMax)
        for await (const chunk of content) if (chunk.includes(13)) ending = ' CRLF';
      const size = flag === '5' ? '' : ` ${sizeBytes}B`;
      lines.push(`${(mode & 0o777).toString(8)} uid=${owner?.uid ?? 0} ${name}${size}${ending}`);
    }
    const isEnough = lines.length >= listedMax || ++entries >= entriesMax || dataOffset + sizeBytes > readBytesMax;
    if (isEnough) return [...lines, '…'].join('\n');
  }
  return lines.join('\n');
}

/** Each with the rank of its first user. */
function builtImagesOf(chosen: readonly ChosenItem[], built: readonly DockerImage[]) {
  const shortName = (image: string) => image.replace(/^docker\.io\/(?:library\/)?|:latest$/g, '');
  const names = new Set(built.map(({ status }) => shortName(status.image)));
  const used = new Map<string, number>();
  for (const { kind, object, pods, rank } of chosen) {
    const own = kind === 'DockerContainer' ? [(object as DockerContainer).status] : (pods[0]?.spec.containers ?? []);
    for (const { image = '' } of own) if (names.has(shortName(image)) && !used.has(image)) used.set(image, rank);
  }
  return [...used].slice(0, imagesMax);
}

async function historyPart(engine: EngineClient, image: string, rank: number): Promise<Part> {
  const history = objectsOf(await engine.get<unknown>(`/images/${image}/history`).catch(() => []));
  const baseAt = history.findIndex(({ Tags }, index) => index > 0 && listOf(Tags).length > 0);
  const own = history.slice(0, baseAt < 0 ? 25 : baseAt).map(({ CreatedBy }) => textOf(CreatedBy));
  const from = baseAt < 0 ? [] : [`FROM ${listOf(history[baseAt]?.['Tags']).join(' ')}`];
  return {
    section: 'objects',
    name: image,
    label: message('instructions of this image, as it was built'),
    body: [...from, ...own.toReversed().map((line) => line.replace(/ # buildkit$/, ''))].join('\n'),
    reading: 'dockerfile',
    rank: rank + 2,
    bytesMax: 900,
  };
}
