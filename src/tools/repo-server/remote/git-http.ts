import { buffer } from 'node:stream/consumers';
import { Readable } from 'node:stream';
import type { HttpClient } from 'isomorphic-git';
import { serverText } from '../../../base/index.ts';
import { openDownload } from '../../../platform/real/index.ts';
import { checkServer } from './check-server.ts';

const downloadMiBMax = 32;
const downloadSecondsMax = 25;
const cloneAdvice = serverText('fetch it with git clone, and write the path of its folder as repoURL.');

/** Another try at the same commit would fail too. */
export class TooLargeError extends Error {
  constructor(limit: string) {
    super(serverText('The repository is too large: the lab downloads at most {0}. Instead, {1}', limit, cloneAdvice));
  }
}

/** The HTTPS client for one repository. All its requests share one limit of size and time. */
export function createGitHttp(repoURL: string, environment: NodeJS.ProcessEnv): HttpClient {
  const deadline = AbortSignal.timeout(downloadSecondsMax * 1000);
  let bytesLeft = downloadMiBMax * 1024 ** 2;
  let base = repoURL;

  async function readBody(response: AsyncIterable<Buffer>): Promise<Buffer> {
    const chunks: Buffer[] = [];
    for await (const chunk of response) {
      bytesLeft -= chunk.length;
      if (bytesLeft < 0) throw new TooLargeError(`${downloadMiBMax} MiB`);
      chunks.push(chunk);
    }
    return Buffer.concat(chunks);
  }

  const request: HttpClient['request'] = async ({ url, headers, body }) => {
    const path = body ? '/git-upload-pack' : '/info/refs?service=git-upload-pack';
    const download = await openDownload(new URL(base + path), {
      environment,
      caFile: undefined,
      // Some servers speak git's protocol only to an agent whose name begins like this.
      headers: { ...headers, 'user-agent': 'git/drydock' },
      body: body && (await buffer(Readable.from(body))),
      checkServer: (server, hasProxy) => checkServer(server, hasProxy, environment),
      // A server asks for a login whether the repository is private or missing.
      missingStatuses: [401, 404],
      silenceMsMax: downloadSecondsMax * 1000,
      totalMsMax: downloadSecondsMax * 1000,
      signal: deadline,
    });
    if (download === undefined)
      throw new Error(
        serverText('repository not found: {0}. Check the address. If it is private, {1}', repoURL, cloneAdvice),
      );
    // As in git, the redirect of a repository that has moved also applies to the later requests.
    if (download.url.href.endsWith(path)) base = download.url.href.slice(0, -path.length);
    return {
      url,
      statusCode: 200,
      statusMessage: 'OK',
      headers: { 'content-type': download.response.headers['content-type'] ?? '' },
      body: Readable.from([await readBody(download.response)]).iterator(),
    };
  };
  const tooSlow = serverText(
    'The download did not end within {0} seconds. Refresh to try again, or {1}',
    downloadSecondsMax,
    cloneAdvice,
  );
  return {
    request: (each) => request(each).catch((error) => Promise.reject(deadline.aborted ? new Error(tooSlow) : error)),
  };
}
