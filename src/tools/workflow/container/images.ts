import { type EngineClient, ifFound, streamLines } from '../../docker/index.ts';
import type { PartLog } from '../run/run-log.ts';

/** Pulls an image unless the engine has it. Returns its variables. Rejects with the engine's words. */
export async function pullImage(
  engine: EngineClient,
  image: string,
  log: PartLog,
): Promise<ReadonlyMap<string, string>> {
  const inspect = () => engine.get<{ Config: { Env: readonly string[] | null } }>(`/images/${image}/json`);
  if ((await ifFound(inspect())) === undefined) {
    log.say(`Pulling ${image}`);
    const fromImage = /[:@][^/]*$/.test(image) ? image : `${image}:latest`;
    const { body } = await engine.open('POST', '/images/create', { query: { fromImage } });
    for await (const line of streamLines(body)) {
      const { status = '', error } = JSON.parse(line) as { status?: string; error?: string };
      if (error !== undefined) throw new Error(error);
      if (status.startsWith('drydock: ')) log.annotate('notice', status.slice('drydock: '.length));
    }
  }
  return new Map((await inspect()).Config.Env?.map((pair) => pair.split(/=(.*)/s, 2) as [string, string]));
}
