import { spansOf } from './read-value.ts';
import type { Span } from './spans.ts';

/** Credentials that their shape gives away. The group is what is hidden. */
const shapes: readonly RegExp[] = [
  // postgres://me:x@db. The password may hold `@` and `/`, but `db:80/a@b` is a port and a path.
  /:\/\/[^:/\s]{0,256}:(?!\d{1,5}[/?,"'])((?:(?!:\/\/|",)\S){1,512})@/dg,
  // https://TOKEN@github.com, and TOKEN:x-oauth-basic@. A short word in lower case is a user's name.
  // NATS takes a token in the same place. A database has only its user there.
  /(?<=\b(?:https?|HTTPS?|git|nats)):\/\/(?![a-z][a-z_.-]{0,14}\d?[:@])([\w.%+=~!$&*;-]{1,512})(?::(?:x-oauth-basic)?)?@(?!sha256:)/dg,
  // https://TOKEN:x@github.com
  /(?<=\b(?:https?|git)):\/\/(?=[a-z_.-]{0,64}\d)([\w.%+=~-]{16,512}):[^\s@/]{1,64}@/dgi,
  // Cookie: session=x
  /\b[Cc]ookie: [\w.-]{1,64}=([^\r\n"']+)/dg,
  // me:x@tcp(db:3306), of Go's MySQL driver
  /(?<![^\s="'])[\w.-]{1,64}:(\S{1,128})@tcp\(/dg,
  // Authorization: Bearer x
  /authorization\\?["']?[:=] {0,40}\[?\\?["']?(?:(?:bearer|basic|token|digest|negotiate|apikey) +|\w{1,20} (?=[\w.+/=-]{1,512}["']))?(?!(?:bearer|basic|failed|denied|error)\b)([^\s"'\\\]]+)/dgi,
  /\bBearer ((?=[a-z]{0,64}[^a-z\s])[\w.~+/=-]{12,})/dg,
  // A JSON Web Token, also without its end
  /(?<![\w-])(eyJ[\w-]{8,}\.[\w.-]+)/dg,
  // kubeadm's bootstrap token. A dotted name has no digit, or goes on.
  /(?<![\w./-])((?=[a-z.]{0,22}\d|abcdef)[a-z\d]{6}\.[a-z\d]{16})(?![\w-]|\.\w)/dg,
  // Tokens of GitHub, GitLab, Docker Hub, Slack and AWS
  /\b((?:gh[pousr]_|github_pat_|glpat-|dckr_pat_|xox[abp]-)[\w-]{16,}|AKIA[A-Z\d]{16})/dg,
  // CREATE USER me PASSWORD 'x'
  /\b(?:PASSWORD|IDENTIFIED BY|with password|identified by) '([^'\n]{1,256})'/dg,
  // A private key in base64. Its first letters spell `-----BEGIN`, then `RSA PRI`, `EC PRI`, `PRIV` or `OPENSSH`.
  /(LS0tLS1CRUdJTiB(?:SU0EgUFJJ|FQyBQUkl|QUklW|PUEVOU1NI)[\w+/=]*)/dg,
];

const keyMarker = /-----(BEGIN|END) [A-Z ]{0,20}PRIVATE KEY(?: BLOCK)?-----/g;
/** The lines of a key whose other marker was cut off. */
const keyLinesAfter = /(?:(?:\s|\\[nr]){1,200}(?:[A-Za-z\d+/=]{16,}|[A-Za-z\d+/=]+(?=\u2026|$))){1,500}/y;
const keyLinesBefore = /(?<=((?:[A-Za-z\d+/=]{1,76}(?:\r?\n[ \t]{0,200}|\\n)){1,100}))/y;

/** Finds the passwords of URLs, Authorization headers, well-known tokens and private keys. */
export function findCredentials(text: string): readonly Span[] {
  const spans = shapes.flatMap((shape) =>
    Array.from(text.matchAll(shape)).flatMap(({ 1: content = '', indices }) => {
      const [start, end] = indices?.[1] ?? [0, 0];
      return spansOf({ start, end, content, next: end });
    }),
  );
  return [...spans, ...findPrivateKeys(text)];
}

function findPrivateKeys(text: string): readonly Span[] {
  const markers = Array.from(text.matchAll(keyMarker));
  return markers.flatMap(({ 0: marker, 1: side, index }, at): Span[] => {
    if (side === 'END') {
      if (markers[at - 1]?.[1] === 'BEGIN') return [];
      keyLinesBefore.lastIndex = index;
      return [{ start: index - (keyLinesBefore.exec(text)?.[1]?.length ?? 0), end: index }];
    }
    const start = index + marker.length;
    const next = markers[at + 1];
    if (next?.[1] === 'END') return [{ start, end: next.index }];
    keyLinesAfter.lastIndex = start;
    return [{ start, end: start + (keyLinesAfter.exec(text)?.[0].length ?? 0) }];
  });
}
