import { DownloadStatusError } from '../../platform/real/index.ts';
import type { CommitFiles, Machine, RemoteFiles } from '../shared/index.ts';
import { allowedHostsVariable } from './check-server.ts';
import { Downloader } from './downloader.ts';
import type { RemoteRepository } from './remote-repository.ts';
import { UnknownRevisionError } from './unknown-revision.ts';

/** The downloads of one kustomize build. Bases in the same commit share its download. */
export function createRemoteFiles(downloader: Downloader): RemoteFiles {
  const commits = new Map<string, CommitFiles>();
  return {
    async readFile(url) {
      try {
        const file = await downloader.request(new URL(url), { headers: { 'user-agent': 'drydock' } });
        return file ?? { problem: 'HTTP Error: status code 404 (Not Found)' };
      } catch (error) {
        if (error instanceof DownloadStatusError) return { problem: `HTTP Error: ${error.message}` };
        throw error;
      }
    },
    async openCommit(url, ref, timeoutMs = Infinity) {
      const key = `${url} ${ref}`;
      const files =
        commits.get(key) ?? (await downloader.within(timeoutMs, () => downloadCommit(downloader, url, ref)));
      commits.set(key, files);
      return files;
    },
  };
}

/** As for a tool's other requests, the proxy and the authorities are those of the process. */
export function createToolDownloader(machine: Machine): Downloader {
  const hosts = machine.environment[allowedHostsVariable] ?? process.env[allowedHostsVariable];
  return new Downloader({ ...process.env, [allowedHostsVariable]: hosts }, machine);
}

/** Loads the git client. Rejects if the address is invalid. */
export async function openRepository(url: string, downloader: Downloader): Promise<RemoteRepository> {
  const { RemoteRepository } = await import('./remote-repository.ts');
  return new RemoteRepository(url, downloader);
}

async function downloadCommit(downloader: Downloader, url: string, ref: string): Promise<CommitFiles> {
  const repository = await openRepository(url, downloader);
  try {
    // kustomize runs `git fetch`.
    return (await repository.open(await repository.resolve(ref, 'git'))).files;
  } catch (error) {
    throw error instanceof UnknownRevisionError ? new Error(`${url}: couldn't find remote ref ${ref}`) : error;
  }
}
