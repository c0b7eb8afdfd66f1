import { decodeText } from '../../../base/index.ts';
import { findLabAccess, readAnswer } from '../../docker/index.ts';
import { releaseInSecret } from '../../helm/index.ts';
import { connectToLab, type HttpClient } from '../../shared/index.ts';
import type { BuiltImages } from './build-images.ts';
import type { ImageHost } from './image-host.ts';
import type { ImagePlan } from './plan-images.ts';

/** All that runs an image, or can run it later. Owners come first, so that what they create meanwhile is seen too. */
const listPaths = [
  ...['cronjobs', 'jobs'].map((resource) => `/apis/batch/v1/${resource}`),
  ...['deployments', 'statefulsets', 'daemonsets', 'replicasets', 'controllerrevisions'].map(
    (resource) => `/apis/apps/v1/${resource}`,
  ),
  ...['replicationcontrollers', 'podtemplates', 'pods'].map((resource) => `/api/v1/${resource}`),
];
const revisionsPath = '/api/v1/secrets?labelSelector=owner%3Dhelm';

/**
 * Removes the project's earlier builds that no object of the lab and no revision of a release names. Call it after a
 * run's writes, without waiting: the host's next plan waits for it. Resolves with the names that are gone. If a list
 * can't be read, it rejects and removes nothing.
 */
export function removeOldBuilds(host: ImageHost, plan: ImagePlan, built: BuiltImages): Promise<readonly string[]> {
  const present = new Set(built.names.values());
  const candidates = plan.earlierBuilds.filter((name) => !present.has(name));
  if (candidates.length === 0) return Promise.resolve([]);
  return host.mutex(async () => {
    const client = connectToLab(host.machine, (await findLabAccess(host.machine)).apiServer);
    const name = await unusedBuilds(client, candidates).finally(() => client.dispose());
    return name.length === 0 ? [] : host.engine.delete<readonly string[]>('/drydock/builds', { name });
  });
}

/** A name in any field counts, since an app may start pods from a variable. */
async function unusedBuilds(client: HttpClient, names: readonly string[]): Promise<readonly string[]> {
  let unused = names;
  const keepNamedIn = (text: string) => (unused = unused.filter((name) => !text.includes(name)));
  for (const path of listPaths) if (unused.length > 0) keepNamedIn(await readList(client, path));
  if (unused.length === 0) return unused;

  const { items } = JSON.parse(await readList(client, revisionsPath)) as {
    items: Parameters<typeof releaseInSecret>[0][];
  };
  for (const release of items.map(releaseInSecret)) keepNamedIn(JSON.stringify([release?.manifest, release?.hooks]));
  return unused;
}

async function readList(client: HttpClient, path: string): Promise<string> {
  const answer = await client.send({ method: 'GET', path, headers: { accept: 'application/json' } });
  const text = decodeText(await readAnswer(answer));
  if (answer.status !== 200) throw new Error(`GET ${path}: ${answer.statusText}`);
  return text;
}
