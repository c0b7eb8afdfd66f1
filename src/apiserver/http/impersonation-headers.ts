import type { IncomingHttpHeaders } from 'node:http';
import type { UserInfo } from '../attributes.ts';

const extraPrefix = 'impersonate-extra-';

/**
 * The user in the Impersonate headers. The name is '' if it is missing. Returns undefined if there are no such headers.
 * Kubernetes: processImpersonationHeaders.
 */
export function wantedUser(headers: IncomingHttpHeaders): UserInfo | undefined {
  if (!hasImpersonation(headers)) return undefined;
  const [name, uid] = [singleText(headers['impersonate-user']), singleText(headers['impersonate-uid'])];
  const groups = headerList(headers['impersonate-group']);
  let extra: Record<string, string[]> | undefined;
  for (const header in headers) {
    if (header.startsWith(extraPrefix))
      (extra ??= Object.create(null) as Record<string, string[]>)[percentDecoded(header.slice(extraPrefix.length))] =
        headerList(headers[header]);
  }
  if (name === '' && uid === '' && groups.length === 0 && extra === undefined) return undefined;
  return { name, ...(uid === '' ? {} : { uid }), groups, ...(extra === undefined ? {} : { extra }) };
}

function hasImpersonation(headers: IncomingHttpHeaders): boolean {
  for (const name in headers) if (name.startsWith('impersonate-')) return true;
  return false;
}

/** Decodes the key of an extra, which is percent-encoded in the header's name. Returns an invalid text unchanged. */
export function percentDecoded(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}

function singleText(value: string | string[] | undefined): string {
  return (Array.isArray(value) ? value[0] : value) ?? '';
}

/** Node.js joins a repeated header with ', '. Names of groups don't contain commas. */
export function headerList(value: string | string[] | undefined): string[] {
  if (value === undefined) return [];
  return (Array.isArray(value) ? value : value.split(',')).map((item) => item.trim()).filter((item) => item !== '');
}
