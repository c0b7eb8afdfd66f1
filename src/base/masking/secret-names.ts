const secretWord = /pass|pwd?\d*$|secret|token|jwt$|key|auth$|credential|creds?$|_salt$/;
/** Words that hold a secret word by chance, and keys that open nothing. */
const harmlessWord = new RegExp(
  [
    '(?:by|com|proxy_|cgi_|uwsgi_|grpc_)pass|pass(?:ed|es|ing|ive|through|enger)',
    'key(?:board|cloak|word|space|ring|out|gen)|tokenizer|noauth',
    '(?:mon|val|topology_|routing_|sort_|public_|primary_|foreign_|cache_|label_|partition_)key',
  ].join('|'),
  'g',
);
/** A name that ends so describes a secret or points to one: `secretName`, `PASSWORD_FILE`. */
const describingEnd = new RegExp(
  `(?:file|path|name|_(?:${[
    'dir|refs?|selector|namespace|url|uri|endpoint|host|port|user|stdin|secrets|keys|hash_algorithm',
    'ttl|seconds|timeout|expiry|expiration|length|size|count|type|mode|method|policy|usages?',
    'enabled|required|encryption|authentication|error|exception',
  ].join('|')}))$`,
);
/** Switches, and fields that hold the name of a Secret. */
const describingStart = /^_+(?:no|ask|show|use|allow|automount|existing|image_pull)_/;

/** Whether a variable, field or flag of this name holds a secret: `DB_PASSWORD`, `apiKey`, but not `secretName`. */
export function isSecretName(name: string): boolean {
  if (name === 'PWD' || name === 'OLDPWD') return false;
  const words = `_${name.replace(/([a-z\d])([A-Z])/g, '$1_$2').replace(/[.-]/g, '_')}`.toLowerCase();
  if (describingStart.test(words) || (describingEnd.test(words) && !words.endsWith('_api_keys'))) return false;
  return secretWord.test(words.replace(harmlessWord, '_'));
}

/** Whether a name says that its value is an address or an account: `DB_HOST`, `username`. */
export const isPublicName = (name: string): boolean =>
  /(HOST(NAME)?|ADDR(ESS)?|SERVER|PORT|USER(NAME)?|_DB|DB_NAME|DATABASE|PGDATA)$/i.test(name) && !isSecretName(name);

/** Whether a name is spelled as variables are. Another one after a `$` is probably a part of a password. */
export const isUsualVariable = (name: string): boolean => /^(?:[A-Z_][A-Z\d_]*|[a-z_]+)$/.test(name);

const commonWords: ReadonlySet<string> = new Set(
  `password passwd secret secrets token postgres postgresql redis valkey mysql mariadb mongo mongodb rabbitmq nginx
  root admin user username guest default database localhost server client service cluster kubernetes docker example
  test true false null none error failed required production development http https`.split(/\s+/),
);

/** Whether many logs and manifests have this word. A gap in its place would spoil them, and give it away. */
export const isCommonWord = (word: string): boolean => commonWords.has(word.toLowerCase());
