import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { createMasker, findSecrets, secretValuesOf } from '../../src/base/index.ts';

const mask = createMasker();
const base64 = (text: string) => Buffer.from(text).toString('base64');
const secretJson = JSON.stringify({ apiVersion: 'v1', data: { a: '§' }, kind: 'Secret' });

/** `§` marks the place of a password. */
const named = [
  'A=1\nDB_PASSWORD=§\nB=2',
  'docker run -e "DB_PASSWORD=§" -e A=1 app',
  'Host=db;Pwd=§;Port=1',
  '    Environment:\n      API_TOKEN:  §\n      MODE:  a',
  '{"user":"me","password":"§"}',
  JSON.stringify('{"apiKey":"§","a":1}'),
  '{password: §, a: b}',
  'password: |\n  §\nnext: 1',
  '- name: DB_PASSWORD\n  value: §\n- name: A\n  value: b',
  '- value: b\n  name: A\n- value: "§"\n  name: DB_PASSWORD',
  '[{"name":"DB_PASSWORD","value":"§"},{"name":"A","value":"b"}]',
  'annotations:\n  example.com/token: §',
  'kubectl create configmap a --from-literal=mode=b --from-literal=password=§',
  'app --token § -v',
  'map[password:§ user:me]',
  'Cookie: session=§',
  'args:\n- --requirepass\n- §\n- --port',
  'CMD ["app", "--password", "§"]',
  'FROM a\nENV DB_PASSWORD §\nARG NPM_TOKEN=§',
  'echo -n § | base64',
  'test: ["CMD", "mysqladmin", "ping", "-p§"]',
  'test: [CMD, redis-cli, -a, §, ping]',
  'HEALTHCHECK CMD ["curl", "-u", "§", "web"]',
  'test:\n  - redis-cli\n  - "-a"\n  - §\n  - ping\nports:\n  - -a',
  'docker login -u me --password-stdin <<< §',
  'docker login --password-stdin <<EOF\n§\nEOF',
  'base64 <<<§',
  'echo -n § > ./password.txt',
  'echo § >secrets/db',
  'printf § | kubectl create secret generic a --from-file=a=/dev/stdin',
  'postgres://me:§@db/shop and http://me@web',
  'GET /a?page=1&access_token=§&b=2',
  'curl -H "Authorization: Bearer §" web',
  'user:\n  client-key-data: §\n  token: §\n  password: §',
];
const unnamed = [
  'kubectl create secret generic a \\\n --from-literal=a=§ --from-literal="b=§"',
  'apiVersion: v1\ndata:\n  a: §\nkind: Secret\napiVersion: v1\ndata:\n  a: b\nkind: ConfigMap',
  'items:\n- data:\n    a: b\n  kind: ConfigMap\n- data:\n    a: §\n  kind: Secret',
  'kubectl apply -f - <<EOF\nkind: Secret\nstringData:\n  a: |\n    §\n  b: §\nEOF',
  `annotations:\n  last-applied-configuration: |\n    ${secretJson}`,
  JSON.stringify({ annotations: { applied: secretJson } }, null, 2),
  JSON.stringify(JSON.parse(secretJson), null, 4),
  `kubectl patch secret a -p '{"data":{"a":"§"}}'`,
  '-----BEGIN RSA PRIVATE KEY-----§-----END RSA PRIVATE KEY-----',
];

it.each([...named, ...unnamed])('hides only the secret in %j', (text) =>
  expect(mask(text.replaceAll('§', 'hunter2'))).toBe(text.replaceAll('§', '***')),
);

it.each(named)('learns the secret in %j', (text) =>
  expect(findSecrets(text.replaceAll('§', 'hunter2'))).toEqual(['hunter2']),
);

it.each([
  ['got eyJhbGciOiJub25lIn0.eyJhIjoxfQ.c2ln, ok', 'got ***, ok'],
  ['password: open sesame', 'password: ***'],
  ['https://0123456789abcdef@git/a', 'https://***@git/a'],
  [`data:\n  a: ${base64('hunter2')}\n  b: plain`, 'data:\n  a: ***\n  b: plain'],
  ['join with abcdef.0123456789abcdef.', 'join with ***.'],
  [`-----BEGIN PRIVATE KEY-----\n${'Ab1/'.repeat(16)}\nnext line`, '-----BEGIN PRIVATE KEY-----***\nnext line'],
  [`${'Ab1/'.repeat(16)}\nAb==\n-----END PRIVATE KEY-----`, '***-----END PRIVATE KEY-----'],
  ...['', 'RSA ', 'EC ', 'OPENSSH '].map((kind) => [base64(`-----BEGIN ${kind}PRIVATE KEY-----\nabc`), '***']),
])('knows %j by its shape', (text, masked) => expect(mask(text)).toBe(masked));

it.each([
  'secretName: db',
  'secretKeyRef:\n  name: db\n  key: password',
  'secretKeyRef: {name: db, key: password}',
  '- name: DB_PASSWORD\n  valueFrom:\n    secretKeyRef:\n      key: password',
  'POSTGRES_PASSWORD_FILE=/run/x',
  'automountServiceAccountToken: false',
  'PASSWORD= TOKEN="" run\npassword:\nuser: me',
  'PASSWORD=$(VAR) TOKEN=${VAR} postgres://me:$(PASSWORD)@db',
  'password authentication failed for user "app"',
  'Error: secret "db" not found',
  "DB_PASSWORD:  <set to the key 'password' in secret 'db'>  Optional: false",
  'password:  8 bytes',
  "Access denied for user 'app' (using password: YES)",
  'cannot get token: connection refused',
  'cat: /etc/passwd: Permission denied',
  "KeyError: 'DB_PASSWORD'",
  'SyntaxError: Unexpected token: x',
  'secret/db-secret: missing',
  'authorization: failed for user',
  'docker exec mysql mkdir -p /data/x',
  'args: ["mysql", "-p", "3306:3306"]',
  'echo hello > index.txt; echo kind > secret.yaml; cat <<< hello',
  'WARNING! Using --password via the CLI is insecure.',
  'topologyKey: kubernetes.io/hostname',
  'docker run --name mysql -p 3306:3306 mysql',
  'kubectl create secret tls a --key=tls.key',
  'image: postgres\nuser: shopper\n- name: DB_PASSWORD',
])('leaves %j readable', (text) => {
  const values = ['password', 'postgres', 'shopper', 'mysecretpassword', 'DB_PASSWORD=hunter2'];
  expect(createMasker({ values, publicWords: ['shopper'] })(text)).toBe(text);
});

it('hides what is left of a value that a line has cut', () => {
  const masked = createMasker({ values: secretValuesOf('A=opensesame42\n') })('a opensesa\nb open… c\nsesame42 d');
  expect(masked).toBe('a ***\nb ***… c\n*** d');
});

it.each([
  ['"Hunter2-ok"... is not valid JSON', '"***"... is not valid JSON'],
  ['..."much-more" is not valid JSON', '..."***" is not valid JSON'],
  ['..."2-ok-and-m"... is not valid JSON', '..."***"... is not valid JSON'],
  ['..."other text"... is not valid JSON', '..."other text"... is not valid JSON'],
])('hides the part of a value that an error quotes in %j', (text, shown) =>
  expect(createMasker({ values: ['Hunter2-ok-and-much-more'] })(text)).toBe(shown),
);

it('learns the password of a printed Secret, but not its user', () => {
  const values = findSecrets(`data:\n  password: ${base64('hunter2')}\n  user: ${base64('alice')}\nkind: Secret`);
  expect(createMasker({ values })('alice tried hunter2')).toBe('alice tried ***');
});

it.each(['mysql -p shop', 'bad token: expired', 'PASSWORD=8080'])('learns no guess from %j', (text) =>
  expect(findSecrets(text)).toEqual([]),
);

it('shows the home folder as ~', () => {
  const maskHome = createMasker({ homeFolders: ['/home/kim/', 'C:\\Users\\Kim C', '/', ''] });
  const text = String.raw`/home/kim/a /home/kimberly c:\users\kim c\a "C:\\Users\\Kim C\\a" C:/Users/Kim%20C`;
  expect(maskHome(text)).toBe(String.raw`~/a /home/kimberly ~\a "~\\a" ~`);
});

it('hides any known value, in any encoding and any surroundings', async () => {
  const encodings = [
    (text: string) => text,
    encodeURIComponent,
    (text: string) => JSON.stringify(text),
    (text: string) => JSON.stringify(JSON.stringify(text)),
    base64,
  ];
  const secrets = fc.string({ unit: 'grapheme', minLength: 8, maxLength: 150, size: 'max' });
  const law = fc.property(secrets, fc.string(), fc.string(), (secret, before, after) => {
    const maskSecret = createMasker({ values: [secret] });
    for (const encode of encodings) {
      const text = encode(before + secret + after);
      // No more is left than the surroundings take, with the mask and the edges of base64.
      const masked = maskSecret(text).replaceAll('***', '');
      expect(masked.length).toBeLessThanOrEqual(encode(before + after).length + 6);
      expect(masked).not.toContain(secret);
    }
  });
  await fc.assert(law, { seed: 1, numRuns: 100 });
});

it('takes linear time on hostile text', () => {
  const maskAll = createMasker({ values: ['a'.repeat(5000), 'aaab'], homeFolders: ['/home/kim'] });
  const units = ['a', ' ', '\n', '\\', '"', '{', 'password="', 'token: ', '--key ', '://a:', 'value: ', 'data: {a: '];
  const commands = [
    '["a", ',
    '\n- a',
    'base64 <<',
    'echo >',
    'mysql -p',
    'htpasswd -b "',
    'echo a|base64',
    'eyJ',
    '..."aaac"...',
    '..."',
    'token: |\n',
    '-----END PRIVATE KEY-----',
  ];
  const slow = [...units, ...commands].filter((unit) => {
    const before = process.cpuUsage();
    maskAll(`htpasswd -b data ${unit.repeat(50_000 / unit.length)}`);
    // Quadratic work on this text takes seconds.
    return process.cpuUsage(before).user > 1_000_000;
  });
  expect(slow).toEqual([]);
});
