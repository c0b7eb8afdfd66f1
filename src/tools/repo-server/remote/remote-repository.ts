import {
  addRemote,
  expandOid,
  fetch,
  type HttpClient,
  init,
  listServerRefs,
  readBlob,
  readCommit,
  readTree,
} from 'isomorphic-git';
import { codeOf, serverText } from '../../../base/index.ts';
import { CommitFiles, type FileEntry } from '../commit-files.ts';
import { type Commit, subjectOf } from '../repository.ts';
import { createGitHttp, TooLargeError } from './git-http.ts';
import { createMemoryFs } from './memory-fs.ts';
import { UnknownRevisionError } from './unknown-revision.ts';

const entriesMax = 100_000;

/** A public repository on an HTTPS server. It needs no git, and reads none of the user's git settings or logins. */
export class RemoteRepository {
  private readonly store = { fs: createMemoryFs(), gitdir: '/git', cache: {} };
  private readonly server: { readonly url: string; readonly http: HttpClient };

  /** Throws if the address is invalid. */
  constructor(repoURL: string, environment: NodeJS.ProcessEnv) {
    if (!URL.canParse(repoURL) || /[?#]/.test(repoURL))
      throw new Error(
        serverText('repoURL is not the address of a repository. Write it as https://HOST/OWNER/NAME.git'),
      );
    const url = new URL(repoURL).href.replace(/\/$/, '');
    this.server = { url, http: createGitHttp(url, environment) };
  }

  /** Asks the server for the hash of a branch or a tag. A hash stands for itself. */
  async resolve(target: string): Promise<string> {
    const refs = await listServerRefs({ ...this.server, protocolVersion: 1 }).catch((error: unknown) => {
      // The library's message would quote the page.
      if (!/^(?:SmartHttp|Parse|EmptyServerResponse)Error$/.test(codeOf(error) ?? '')) throw error;
      throw new Error(
        serverText('repository not found: {0} does not answer as a git server. Check the address.', this.server.url),
      );
    });
    if (refs.length === 0) throw new Error(serverText('The repository has no commit yet. Run git push.'));
    if (/^[\da-f]{40}$/.test(target)) return target;
    const names = [target, `refs/heads/${target}`, `refs/tags/${target}`];
    const [found] = names.flatMap((name) => refs.filter(({ ref }) => ref === name));
    if (found === undefined && !/^[\da-f]{7,39}$/.test(target)) throw new UnknownRevisionError(target);
    return found?.oid ?? target;
  }

  /** Downloads the commit that `resolve` has named. */
  async open(hash: string): Promise<Commit> {
    const { store, server } = this;
    await init({ ...store, bare: true });
    await addRemote({ ...store, remote: 'origin', url: server.url });
    // A short hash needs the history. So does an old commit, if the server gives out only the tips of branches.
    if (hash.length < 40 || !(await this.fetchAlone(hash))) await fetch({ ...store, ...server, tags: true });
    const { oid, commit } = await expandOid({ ...store, oid: hash })
      .then((full) => readCommit({ ...store, oid: full }))
      .catch(() => Promise.reject(new UnknownRevisionError(hash)));
    const read = async (blob: string): Promise<Uint8Array> => (await readBlob({ ...store, oid: blob })).blob;
    const files = new CommitFiles(await this.listFiles(commit.tree), read);
    return { revision: oid, subject: subjectOf(commit.message), files, dispose: () => undefined };
  }

  /** Fetches one commit without its history. False if the server does not give it. */
  private async fetchAlone(hash: string): Promise<boolean> {
    try {
      await fetch({ ...this.store, ...this.server, ref: hash, singleBranch: true, depth: 1 });
      await readCommit({ ...this.store, oid: hash });
      return true;
    } catch (error) {
      if (error instanceof TooLargeError) throw error;
      return false;
    }
  }

  private async listFiles(root: string): Promise<readonly FileEntry[]> {
    const files: FileEntry[] = [];
    const folders = [{ prefix: '', oid: root }];
    for (const folder of folders) {
      for (const { type, mode, oid, path } of (await readTree({ ...this.store, oid: folder.oid })).tree) {
        if (type === 'tree') folders.push({ prefix: `${folder.prefix}${path}/`, oid });
        else files.push({ name: folder.prefix + path, mode, hash: oid, sizeBytes: 0 });
      }
      if (files.length + folders.length > entriesMax) throw new TooLargeError(`${entriesMax} files`);
    }
    return files.sort((a, b) => (a.name < b.name ? -1 : 1));
  }
}
