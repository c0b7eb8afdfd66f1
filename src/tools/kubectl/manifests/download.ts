import { DownloadError, downloadUrl, type Machine } from '../../shared/index.ts';
import { fail } from '../errors.ts';

/** The largest manifests of add-ons have a few MiB. */
const bytesMax = 32 * 1024 ** 2;

/** The text at a URL of -f. It follows redirects, because most links in tutorials are one. */
export async function download(machine: Machine, url: string): Promise<Uint8Array> {
  const problem = `unable to read URL ${JSON.stringify(url)}`;
  const tooLarge = machine.errors.t("{0}: the lab's kubectl reads at most {1} MiB", problem, bytesMax / 1024 ** 2);
  const { status, statusText, bytes } = await downloadUrl(machine, url, { bytesMax, tooLarge }).catch(
    (error: unknown) => (error instanceof DownloadError ? fail(error.message) : Promise.reject(error)),
  );
  return status === 200 ? bytes : fail(`${problem}, server reported ${statusText}, status code=${status}`);
}
