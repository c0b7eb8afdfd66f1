import { randomUUID, subtle } from 'node:crypto';
import { mkdir, readFile, readdir, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { messageOf } from '../../../base/index.ts';
import type { PythonFile, PythonIndex } from '../../packages.ts';
import { withLogin } from '../outbound/download.ts';
import { system } from '../systems/index.ts';
import { type ListedFile, listingTypes, packageFileName, readListing } from './index-listing.ts';
import { requestFromIndex } from './index-request.ts';
import type { PackageOptions } from './package-options.ts';
import { readPipConfig } from './pip-config.ts';

/** A project's name as an index wants it: lower case, with single dashes. */
const projectName = /^(?=.{1,100}$)[a-z0-9]+(?:-[a-z0-9]+)*$/;

const offText = 'downloads are switched off (the setting drydock.downloads, or --no-downloads)';
const noIndexText = 'no package index is known. Set the variable PIP_INDEX_URL, and start VS Code or the lab again';

/**
 * Opens the package index for one run of pip. Each downloaded file is kept in the cache folder, beside a record of it,
 * so that the same installation works again without a network.
 */
export async function openPythonIndex(
  options: Omit<PackageOptions, 'scratchFolder'>,
  defaultUrl: string | undefined,
): Promise<PythonIndex> {
  const config = await readPipConfig(options.environment);
  const get = (url: URL, accept: string) => requestFromIndex(url, accept, config, options.environment);
  const folderOf = (project: string) => {
    if (!projectName.test(project)) throw new Error(`${project} is not the name of a project`);
    return path.join(options.cacheFolder, 'pip', project);
  };
  const listed = new Map<string, readonly ListedFile[]>();
  const askOne = async (index: string, project: string): Promise<readonly ListedFile[]> => {
    if (!URL.canParse(index)) throw new Error("the index-url of this machine's pip is not an address");
    const answer = await get(new URL(`${index.replace(/\/$/, '')}/${project}/`), listingTypes);
    if (answer === undefined) return [];
    return readListing(answer).map((file) => ({ ...file, url: withLogin(new URL(file.url), answer.url).href }));
  };
  const ask = async (project: string) => {
    const indexUrl = config.indexUrl ?? defaultUrl;
    if (!options.downloads) throw new Error(offText);
    if (config.hasNoIndex) throw new Error("this machine's pip is configured with no-index");
    if (indexUrl === undefined) throw new Error(noIndexText);
    const answers = await Promise.allSettled(
      [indexUrl, ...config.extraIndexUrls].map((index) => askOne(index, project)),
    );
    const files = answers.flatMap((answer) => (answer.status === 'fulfilled' ? answer.value : []));
    const failure = answers.find((answer) => answer.status === 'rejected');
    if (failure !== undefined && files.length === 0) throw failure.reason;
    listed.set(project, files);
    return files.map(withoutUrl);
  };
  return {
    async list(project) {
      const folder = folderOf(project);
      return ask(project).catch(async (error: unknown) => {
        const kept = await keptFiles(folder);
        if (kept.length === 0) throw error;
        return kept.map((file) => ({ ...file, offlineReason: messageOf(error) }));
      });
    },
    async fetch(project, name) {
      if (!packageFileName.test(name)) throw new Error(`${name} is not the name of a package`);
      const kept = path.join(folderOf(project), name);
      const file = listed.get(project)?.find((one) => one.name === name);
      const old = await readFile(kept).catch(() => undefined);
      if (old !== undefined && (await sha256Of(old)) === (file?.sha256 ?? (await recordOf(kept))?.sha256)) return old;
      const body = file && (await get(new URL(file.url), '*/*'))?.body;
      if (file === undefined || body === undefined) throw new Error(`${name} can't be downloaded now`);
      const sha256 = await sha256Of(body);
      if (sha256 !== (file.sha256 ?? sha256)) throw new Error(`${name} has a wrong checksum`);
      await keep(kept, body, { ...withoutUrl(file), sha256 }).catch(() => undefined); // it works without a cache too
      return body;
    },
  };
}

/** An address may hold the user's login. */
function withoutUrl({ url: _, ...file }: ListedFile): PythonFile {
  return file;
}

async function sha256Of(bytes: Buffer): Promise<string> {
  return Buffer.from(await subtle.digest('SHA-256', bytes as Uint8Array<ArrayBuffer>)).toString('hex');
}

async function keep(file: string, bytes: Uint8Array, record: PythonFile): Promise<void> {
  await mkdir(path.dirname(file), { recursive: true, mode: 0o700 });
  for (const [target, content] of [
    [file, bytes],
    [`${file}.json`, JSON.stringify(record)],
  ] as const) {
    const own = `${target}.${randomUUID()}`; // another lab may fetch the same file
    await writeFile(own, content);
    await system.replaceFile(own, target);
  }
}

function recordOf(file: string): Promise<PythonFile | undefined> {
  return readFile(`${file}.json`, 'utf8')
    .then((text) => JSON.parse(text) as PythonFile)
    .catch(() => undefined);
}

async function keptFiles(folder: string): Promise<readonly PythonFile[]> {
  const names = (await readdir(folder).catch(() => [])).filter((name) => packageFileName.test(name));
  return (await Promise.all(names.map((name) => recordOf(path.join(folder, name))))).flatMap((record) => record ?? []);
}
