import { buffer } from 'node:stream/consumers';
import { Readable } from 'node:stream';
import type { HttpClient } from 'isomorphic-git';
import { serverText } from '../../base/index.ts';
import { checkUnpackedSize } from './check-pack.ts';
import { cloneAdvice, type Downloader } from './downloader.ts';
import { packIn } from './fetch-pack.ts';

/** The HTTPS client for one repository. */
export function createGitHttp(repoURL: string, downloader: Downloader): HttpClient {
  let base = repoURL;
  const request: HttpClient['request'] = async ({ url, headers, body }) => {
    const path = body ? '/git-upload-pack' : '/info/refs?service=git-upload-pack';
    const download = await downloader.request(new URL(base + path), {
      // Some servers speak git's protocol only to an agent whose name begins like this.
      headers: { ...headers, 'user-agent': 'git/drydock' },
      body: body && (await buffer(Readable.from(body))),
      // A server asks for a login whether the repository is private or missing.
      missingStatuses: [401, 404],
    });
    if (download === undefined)
      throw new Error(
        serverText('repository not found: {0}. Check the address. If it is private, {1}', repoURL, cloneAdvice),
      );
    if (body) checkUnpackedSize(packIn(download.bytes));
    // As in git, the redirect of a repository that has moved also applies to the later requests.
    if (download.url.href.endsWith(path)) base = download.url.href.slice(0, -path.length);
    return {
      url,
      statusCode: 200,
      statusMessage: 'OK',
      headers: { 'content-type': download.contentType },
      body: Readable.from([download.bytes]).iterator(),
    };
  };
  return { request };
}
