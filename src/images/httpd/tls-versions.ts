const versions = ['TLSv1.2', 'TLSv1.3'] as const;
const knownWord = /^[+-]?(?:all|SSLv[23]|TLSv1(?:\.[123])?)$/i;

type TlsVersion = (typeof versions)[number];

/**
 * The lab's versions of TLS that the arguments of SSLProtocol allow, or none if Apache lacks a word. A word without `+`
 * or `-` replaces the earlier ones.
 */
export function readTlsVersions(args: readonly string[]): readonly TlsVersion[] {
  if (!args.every((word) => knownWord.test(word))) return [];
  return versions.filter((version) =>
    args.reduce((isAllowed, word) => {
      const isNamed = ['all', version.toLowerCase()].includes(word.replace(/^[+-]/, '').toLowerCase());
      if (word.startsWith('+')) return isAllowed || isNamed;
      return word.startsWith('-') ? isAllowed && !isNamed : isNamed;
    }, false),
  );
}
