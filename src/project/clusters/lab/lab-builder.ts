import { createMutex, decodeText, type Disposable, message } from '../../../base/index.ts';
import { type BuildEnd, builtImageName, isValidImageName, type LabBuilds } from '../../../formats/index.ts';
import {
  EngineClient,
  findEngine,
  findLabAccess,
  loadIntoNodesVariable,
  packEntries,
  readAnswer,
  readEntries,
  streamLines,
} from '../../../tools/docker/index.ts';
import { connectToLab, type HttpClient, type Machine } from '../../../tools/shared/index.ts';
import type { Builder, BuildJob, BuildProgress } from '../../images/builder.ts';
import { unusedNames } from '../../write/unused-names.ts';

/** The lab's Docker, whatever the kubeconfig's context is. */
export interface LabBuilder extends Builder, Disposable {
  readonly engine: EngineClient;
  /** Asks the engine, after any removal that is at work. */
  read<T>(path: string, images: readonly string[]): Promise<T>;
}

/** A line of Docker's progress. */
interface ProgressLine {
  readonly stream?: string;
  readonly status?: string;
}

/** Connects at its first use. */
export function createLabBuilder(given: Machine): LabBuilder {
  // After `minikube docker-env`, the nodes would get each build at once.
  const machine = { ...given, environment: { ...given.environment, [loadIntoNodesVariable]: undefined } };
  const upgrade = () => Promise.reject(new Error('a build opens no stream'));
  const engine = new EngineClient({ ...machine, upgrade }, () => findEngine(machine));
  // Keeps a plan from counting on a build that is being removed.
  const mutex = createMutex();

  // A lab that has started again has another address, so a failure is tried once more.
  const read = <T>(path: string, images: readonly string[]): Promise<T> => {
    const get = (): Promise<T> => engine.get<T>(path, { image: [...new Set(images.filter(isValidImageName))] });
    return mutex(() =>
      get().catch(() => {
        engine.disconnect();
        return get();
      }),
    );
  };
  return {
    engine,
    read,
    takesContext: true,
    async readImages(_, images) {
      const known = await read<LabBuilds>('/drydock/builds', images);
      return { ...known, baseImages: known.userImages };
    },
    nameBuild: (image, fingerprint) => builtImageName(image, { fingerprint }),
    build: (job, progress) => sendBuild(machine, engine, job, progress),
    async load(name, { onEvent }) {
      const command = ['minikube', 'image', 'load', ...name];
      onEvent({ type: 'step', title: message('Loading the images into the nodes'), command });
      await engine.post('/drydock/builds/load', { name });
    },
    removeUnused: (candidates) =>
      mutex(async () => {
        const client = connectToLab(machine, (await findLabAccess(machine)).apiServer);
        const name = await unusedNames((path) => readList(client, path), candidates).finally(() => client.dispose());
        return name.length === 0 ? [] : engine.delete<readonly string[]>('/drydock/builds', { name });
      }),
    dispose: () => engine.disconnect(),
  };
}

async function sendBuild(
  machine: Machine,
  engine: EngineClient,
  job: BuildJob,
  { onEvent, signal }: BuildProgress,
): Promise<BuildEnd> {
  const { image, recipe, project } = job;
  const warnings: string[] = [];
  const { dockerfile, folder = '', ...listed } = await job.listContext((line) => warnings.push(`${line}\n`));
  const entries = await readEntries(machine.files, listed.entries);
  // A file may have changed since the plan, and the name must be that of the bytes that are sent.
  const fingerprint = await job.fingerprintOf({ entries, dockerfile }, job.baseImages);
  const name = builtImageName(image, { fingerprint });
  job.announce(name);
  for (const text of warnings) onEvent({ type: 'output', text });

  const ofDocker = { t: name, dockerfile, target: recipe.target, buildargs: JSON.stringify(recipe.args) };
  const answer = await engine.open('POST', '/drydock/builds', {
    query: { ...ofDocker, image, project, fingerprint },
    headers: { 'x-drydock-context': String(new URLSearchParams({ folder })) },
    body: packEntries(entries),
    signal,
  });
  let end: BuildEnd = { error: 'unexpected EOF' };
  for await (const text of streamLines(answer.body)) {
    const line = JSON.parse(text) as ProgressLine | BuildEnd;
    if ('builtImage' in line || 'error' in line) end = line;
    else if (line.stream !== undefined) onEvent({ type: 'output', text: line.stream });
    else if (line.status?.startsWith('Status: ')) onEvent({ type: 'output', text: `${line.status}\n` });
  }
  if ('builtImage' in end) return end;
  return { ...end, error: machine.errors.translateServerTexts?.(end.error, 'server') ?? end.error };
}

async function readList(client: HttpClient, path: string): Promise<string> {
  const answer = await client.send({ method: 'GET', path, headers: { accept: 'application/json' } });
  const text = decodeText(await readAnswer(answer));
  if (answer.status !== 200) throw new Error(`GET ${path}: ${answer.statusText}`);
  return text;
}
