import { decodeText } from '../../base/index.ts';
import { findLabAccess, readAnswer } from '../../tools/docker/index.ts';
import { connectToLab, type HttpClient } from '../../tools/shared/index.ts';
import { unusedNames } from '../write/unused-names.ts';
import type { BuiltImages } from './build-images.ts';
import type { ImageHost } from './image-host.ts';
import type { ImagePlan } from './plan-images.ts';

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
    const name = await unusedNames((path) => readList(client, path), candidates).finally(() => client.dispose());
    return name.length === 0 ? [] : host.engine.delete<readonly string[]>('/drydock/builds', { name });
  });
}

async function readList(client: HttpClient, path: string): Promise<string> {
  const answer = await client.send({ method: 'GET', path, headers: { accept: 'application/json' } });
  const text = decodeText(await readAnswer(answer));
  if (answer.status !== 200) throw new Error(`GET ${path}: ${answer.statusText}`);
  return text;
}
