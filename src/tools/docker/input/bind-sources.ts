import type { Files } from '../../shared/index.ts';
import { splitVolume } from './parse-flag-values.ts';

interface CreateBody {
  readonly HostConfig?: {
    readonly Binds?: readonly string[];
    readonly Mounts?: readonly { readonly Type: string; readonly Source: string }[];
  };
}

/**
 * Gives the bind mounts in the body of POST /containers/create the computer's own paths, because the engine opens them.
 * Rejects if a source is not on the computer, as /data is not in the lab's terminal.
 */
export async function withComputerPaths({ computerPath }: Files, body: object): Promise<object> {
  if (computerPath === undefined) return body;
  const { HostConfig: host = {} } = body as CreateBody;
  const sourceOf = async (source: string): Promise<string> => {
    const path = await computerPath(source);
    if (path !== undefined) return path;
    throw new Error(`can't mount ${source}: this terminal shares only what is in /workspaces, /lessons, /tmp and ~`);
  };
  const Binds = (host.Binds ?? []).map(async (bind) => {
    const { source } = splitVolume(bind);
    return /[\\/]/.test(source) ? (await sourceOf(source)) + bind.slice(source.length) : bind;
  });
  const Mounts = (host.Mounts ?? []).map(async (mount) =>
    mount.Type === 'bind' ? { ...mount, Source: await sourceOf(mount.Source) } : mount,
  );
  const [binds, mounts] = await Promise.all([Promise.all(Binds), Promise.all(Mounts)]);
  return { ...body, HostConfig: { ...host, Binds: binds, Mounts: mounts } };
}
