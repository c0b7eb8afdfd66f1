import {
  backgroundHeader,
  type BackgroundMode,
  type CacheState,
  type DownloadList,
  downloadListFile,
} from './protocol.ts';
import {
  deleteCachesBut,
  indexKeysOf,
  listBuildFolders,
  listCachedParts,
  openCache,
  pagesPart,
  readCached,
  writeCached,
} from './site-cache.ts';

/** So a file that the learner needs now does not wait behind many others. */
const downloadsMax = 3;
/** A silent network would stop the filling for good. */
const downloadMsMax = 120_000;

/** The page's part of offline use: it decides which caches exist, and asks for the files that they lack. */
export class BuildCache {
  private current: CacheState = 'off';
  private readonly site: string;
  private readonly folders: readonly [vscode: string, drydock: string];

  /** `folders` are the names of this build's folders. */
  constructor(site: string, folders: readonly [vscode: string, drydock: string]) {
    this.site = site;
    this.folders = folders;
  }

  /** `off` until `open` has created the caches. */
  get state(): CacheState {
    return this.current;
  }

  /**
   * Deletes the caches of other builds, but not of the one that a visit without a network would start. Then it creates
   * this build's. Call it only with the tab's lock, because an open tab needs its own. Never rejects.
   */
  async open(): Promise<void> {
    const { site, folders } = this;
    try {
      const complete = listBuildFolders((await (await readCached(indexKeysOf(site)[0], site))?.text()) ?? '');
      await deleteCachesBut([pagesPart, ...folders, ...complete], site);
      const cached = await listCachedParts(site);
      const isBegun = folders.every((folder) => cached.includes(folder));
      await Promise.all([pagesPart, ...folders].map((part) => openCache(part, site)));
      this.current = isBegun && complete.join() === folders.join() ? 'complete' : 'incomplete';
    } catch (error) {
      console.warn(error); // a private window may refuse its caches
    }
  }

  /** Downloads what VS Code and the lab will ask for, while the browser compiles VS Code. Call it once that is requested. */
  async preload(): Promise<void> {
    if (this.current !== 'incomplete') return;
    const downloaded = this.readList().then(({ start }) => this.downloadLacking(start));
    const stored = this.fetchIndex().then((index) => this.store(indexKeysOf(this.site)[1], index));
    await Promise.all([stored, downloaded]);
  }

  /** Downloads all that the cache lacks. Rejects if the connection or a file is missing, and can be called again. */
  async fill(): Promise<CacheState> {
    const { site } = this;
    const { start, rest, pages } = await this.readList();
    await this.downloadLacking([...start, ...rest]);
    if (this.current === 'off') return 'off';
    // The browser may have refused to store some.
    for (const url of await this.listLacking([...start, ...rest])) await this.store(url, await fetchOrThrow(url));
    const index = await this.fetchIndex();
    for (const page of pages) {
      const answer = await fetchInBackground(site + page);
      if (answer.ok) await this.store(site + page, answer); // the course works without any of these
    }
    await this.store(indexKeysOf(site)[0], index);
    if (this.state === 'off') return 'off';

    this.current = 'complete';
    await deleteCachesBut([pagesPart, ...this.folders], site);
    return this.state;
  }

  /** Deletes all caches of the site, and stores nothing more in this visit. Resolves with false if there were none. */
  async drop(): Promise<boolean> {
    this.current = 'off';
    return (await deleteCachesBut([], this.site).catch(() => 0)) > 0;
  }

  /** True if the host's index.html starts another build. Rejects without a connection. */
  async isOutdated(): Promise<boolean> {
    const folders = listBuildFolders(await (await fetchOrThrow(this.site)).text());
    return folders.length > 0 && folders.join() !== this.folders.join();
  }

  private async readList(): Promise<DownloadList> {
    const answer = await fetchOrThrow(`${this.site}${this.folders[1]}/${downloadListFile}`);
    return (await answer.json()) as DownloadList;
  }

  private async listLacking(files: readonly string[]): Promise<string[]> {
    if (this.current === 'off') return []; // opening a cache would create it again
    const keys = await Promise.all(this.folders.map(async (folder) => (await openCache(folder, this.site)).keys()));
    const stored = new Set(keys.flat().map(({ url }) => url));
    return files.map((file) => new URL(file, this.site).href).filter((url) => !stored.has(url));
  }

  private async downloadLacking(files: readonly string[]): Promise<void> {
    const queue = (await this.listLacking(files)).values();
    const work = async () => {
      for (const url of queue) if (this.current !== 'off') await fetchOrThrow(url, 'store');
    };
    await Promise.all(Array.from({ length: downloadsMax }, work));
  }

  /** The host's index.html. Rejects if it is that of another build by now. */
  private async fetchIndex(): Promise<Response> {
    const answer = await fetchOrThrow(this.site);
    const folders = listBuildFolders(await answer.clone().text());
    if (folders.join() !== this.folders.join()) throw new Error('The host has another build.');
    return answer;
  }

  /** A part of the cache is of little use, so without room for all, the learner's work gets it. */
  private async store(url: string, answer: Response): Promise<void> {
    const headers = { 'content-type': answer.headers.get('content-type') ?? '' };
    const whole = new Response(await answer.arrayBuffer(), { headers });
    await writeCached(url, whole, this.site).catch(() => this.drop());
  }
}

function fetchInBackground(url: string, mode: BackgroundMode = 'read'): Promise<Response> {
  const signal = AbortSignal.timeout(downloadMsMax);
  return fetch(url, { headers: { [backgroundHeader]: mode }, cache: 'no-cache', signal });
}

async function fetchOrThrow(url: string, mode?: BackgroundMode): Promise<Response> {
  const answer = await fetchInBackground(url, mode);
  if (!answer.ok) throw new Error(`${url}: ${answer.status}`);
  return answer;
}
