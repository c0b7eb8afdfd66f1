import type { PythonFile } from '../../packages.ts';
import type { IndexAnswer } from './index-request.ts';

/** A file of a listing, with its address. */
export interface ListedFile extends PythonFile {
  readonly url: string;
}

/** The two formats of a listing. JSON is preferred. */
export const listingTypes = 'application/vnd.pypi.simple.v1+json, text/html;q=0.1';

/** The names of wheels and source archives. They are also safe as names of files. */
export const packageFileName = /^\w[\w.+!-]{0,200}\.(?:whl|tar\.gz|zip)$/;

interface JsonFile {
  readonly filename: string;
  readonly url: string;
  readonly hashes?: { readonly sha256?: string };
  readonly 'requires-python'?: string | null;
  readonly yanked?: boolean | string;
}

/** Reads the page of a project. Python: the Simple repository API (PEP 503 and 691). */
export function readListing({ url, contentType, body }: IndexAnswer): readonly ListedFile[] {
  const text = body.toString();
  const files = contentType.includes('json') ? (JSON.parse(text) as { files: JsonFile[] }).files : linksOf(text);
  return files
    .filter((file) => packageFileName.test(file.filename) && URL.canParse(file.url, url.href))
    .map((file) => ({
      name: file.filename,
      url: new URL(file.url, url).href,
      sha256: file.hashes?.sha256,
      requiresPython: file['requires-python'] || undefined,
      isYanked: Boolean(file.yanked),
    }));
}

const entities: Readonly<Record<string, string>> = { lt: '<', gt: '>', amp: '&', quot: '"' };

function linksOf(html: string): readonly JsonFile[] {
  return html
    .split(/<a\s/i)
    .slice(1)
    .map((rest) => {
      const tag = rest.slice(0, 4096).split(/<\/a/i, 1).join('');
      const attribute = (name: string) =>
        new RegExp(`(?:^|\\s)${name}=(["'])(.*?)\\1`, 'i')
          .exec(tag)?.[2]
          ?.replace(/&(#?)(\w+);/g, (all, isNumber, code) =>
            isNumber ? String.fromCharCode(Number(`0${code}`)) : (entities[code] ?? all),
          );
      const [url = '', fragment = ''] = (attribute('href') ?? '').split('#');
      const sha256 = /^sha256=(\w+)/.exec(fragment)?.[1];
      return {
        filename: (url.split('?', 1).join('').split('/').at(-1) ?? '').replace(/%2B/gi, '+').replace(/%21/g, '!'),
        url,
        hashes: sha256 === undefined ? {} : { sha256 },
        'requires-python': attribute('data-requires-python') ?? null,
        yanked: /(?:^|\s)data-yanked\b/.test(tag),
      };
    });
}
