// @module-tag also-long
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { HiddenValue } from '../../../src/tools/why/report/part.ts';
import { dataPlace } from '../../../src/tools/why/report/values/places.ts';
import { everyNth } from '../../support/gate-sample.ts';
import { showParts, withoutNotes } from './show-parts.ts';

const base64 = (text: string) => Buffer.from(text).toString('base64');
const mask = (...contents: Parameters<typeof showParts>[0]): string[] => showParts(contents);
const maskFile = (body: string): string => mask({ body, reading: 'manifest' }).join();

/** Each word has a Q, which no other text of these tests has. */
const words = fc.array(fc.stringMatching(/^[a-zA-Z\d]{0,4}Q[a-zA-Z\d]{0,6}$/), { minLength: 2, maxLength: 4 });
const signs = fc.array(fc.constantFrom(...'$ $ ; ; & & && $$ | || ;; # ! * ( ) < > ` @ ? ${'.split(' ')), {
  minLength: 3,
  maxLength: 3,
});
const passwords = fc
  .tuple(words, signs)
  .filter(([parts]) => parts.join('').length >= 4)
  .map(([parts, between]) => ({
    parts,
    password: parts.map((part, at) => (between[at - 1] ?? '') + part).join(''),
  }));

/** `§` marks the place of a password. */
const places = [
  '$ docker run -e POSTGRES_PASSWORD=§ postgres',
  "$ docker run -e 'POSTGRES_PASSWORD=§' postgres",
  '$ docker run -e POSTGRES_PASSWORD= § postgres',
  '$ export API_TOKEN=§',
  '$ mysql -u root -p§ shop',
  "$ mysql -e 'select 1;' -p'§'",
  "$ curl 'web/?a=1&b=2' -u 'me:§'",
  '$ curl web/login?password=§&user=me',
  '$ redis-cli -a § ping',
  '$ echo -n § | base64',
  "$ echo -n '§' | base64",
  '$ helm install a b --set auth.password=§',
  '$ psql postgres://me:§@db/shop',
  ...['password=§', 'word=§', 'password= §', 'word= §', 'word =§', 'word = §', 'word §', 'word=a §'].map(
    (literal) => `$ kubectl create secret generic a --from-literal=${literal} -n b`,
  ),
  'environment:\n  - REDIS_PASSWORD=§',
  'environment:\n  REDIS_PASSWORD: §',
  'environment:\n  REDIS_PASSWORD: "§"',
  'command: redis-server --requirepass §',
];
const errorsAbout = (part: string): readonly string[] => [
  `WARN[0000] The "${part}" variable is not set. Defaulting to a blank string.`,
  String.raw`level=warning msg="The \"${part}\" variable is not set."`,
  `bash: line 1: ${part}: command not found`,
  ...(part.length < 4 ? [] : [`Unable to find image '${part}:latest' locally`, `[1]+ Done ${part} x`]),
];

it.each(places)('shows no part of the password in %j, nor in the errors that quote one', async (place) => {
  const law = fc.property(passwords, ({ password, parts }) => {
    const texts = [place.replace('§', () => password), ...parts.flatMap(errorsAbout)];
    expect(mask(...texts).filter((text) => text.includes('Q'))).toEqual([]);
  });
  await fc.assert(law, { seed: 1, numRuns: 25 });
});

it('hides a part that is a common word or a number only where an error quotes it', () => {
  expect(mask('PASSWORD=zebra$admin;2024', 'The "admin" variable', 'sh: 2024: not found', 'admin 2024-01-01')).toEqual([
    'PASSWORD=*** (value 1, 16 bytes, has a $)',
    'The "*** (a part of value 1)" variable',
    'sh: *** (a part of value 1): not found',
    'admin 2024-01-01',
  ]);
});

it('hides what Compose took for a variable, unless it looks like one, also if the file is unknown', () => {
  const warnings = ['Tail77x', 'DB_HOST', 'host'].map((name) => `The "${name}" variable is not set.`);
  expect(mask(...warnings)).toEqual(['The "***" variable is not set.', ...warnings.slice(1)]);
});

it.each(['https://§@git/a', 'https://§:@git/a', 'https://§:x-oauth-basic@git/a', 'git+https://§@git', 'nats://§@bus'])(
  'hides a token as the user of %s',
  (url) => {
    for (const token of ['Q7x2k9', 'aQ.b-c_d%2F+9=', `Q${'a1'.repeat(20)}`])
      expect(mask(url.replace('§', token), `bad credentials ${token}`).join()).not.toMatch('Q');
  },
);

it.each([
  'ssh://git@host/a postgres://app_user@db docker://Nginx1@sha256:0a',
  'docker run -e POSTGRES_PASSWORD= postgres:16',
  'kubectl create secret generic a --from-literal=word= -n b',
  'PASSWORD= ./run.sh',
  'postgres://appuser12@db/x mysql://shopUser:@db mongodb+srv://Shop1@db',
  'kubectl create secret generic a --from-literal=word= -oyaml --from-literal=b= --dry-run=client',
  'OLDPWD=/srv JWT_ISSUER=shop CREDIT=many',
])('leaves %j readable', (text) => expect(mask(text)).toEqual([text]));

it.each([
  ['a --from-literal=password= -Zq9LEAKx -n b', 'a --from-literal=password= *** -n b'],
  ['a --from-literal=password=Zq9 LEAKx more -n b', 'a --from-literal=password=*** *** *** -n b'],
  ['a --from-literal=word=Zq9 -LEAKx 2>&1 | cat', 'a --from-literal=word=*** *** 2>&1 | cat'],
  ['--from-literal=word=Zq9 LEAKx login', '--from-literal=word=*** *** login'],
  ['a --from-literal=word=$(cat file) -n b', 'a --from-literal=word=$(cat file) -n b'],
])('hides the words that a space has cut from the literal in %j', (typed, shown) => {
  const command = 'kubectl create secret generic ';
  expect(withoutNotes(mask(command + typed).join())).toBe(command + shown);
});

it('keeps a long name of a database user', () => {
  expect(withoutNotes(mask('postgres://shop_application_2:zebra1@db').join())).toBe(
    'postgres://shop_application_2:***@db',
  );
});

it.each(['PGPW', 'ROOTPW', 'DB_CRED', 'dbCreds', 'JWT'])('takes %s for the name of a secret', (name) =>
  expect(mask(`${name}=zebra1`)).toEqual([`${name}=*** (value 1, 6 bytes)`]),
);

it.each([
  '- name: PG_PASSWORD # root\n  value: §',
  '- name: PG_PASSWORD\n# of root\n\n  value: "§"',
  '- name: PG_PASSWORD\n- value: §',
  '- name: PG_PASSWORD\n  value §',
  '- name PG_PASSWORD\n  value: §',
  '- value: §\n- name: PG_PASSWORD',
  '- value: §\n\n  # of root\n  name: PG_PASSWORD',
  '- name:   PG_PASSWORD  \n    value: §',
  '- name: PG_PASSWORD\nvalue: §',
  '- name: PG_PASSWORD\n  value:\n    §',
  '- value: |\n    §\n  name: PG_PASSWORD',
  '- name: PG_PASSWORD\n  valueFrom:\n    secretKeyRef: {name: db, key: a}\n  value: §',
  '- name: PG_PASSWORD\n  # value: §\n  value: §',
  '# - name: PG_PASSWORD\n#   value: §',
  '- {name: PG_PASSWORD, valueFrom: null, value: §}',
])('hides even a number in the variable %j, and not that of its neighbour', (variable) => {
  const text = `kind: Pod\nspec:\n env:\n${`- name: A\n  value: "80"\n${variable}\n- value: "443"\n  name: B`.replace(/^/gm, '  ')}\n`;
  const masked = maskFile(text.replaceAll('§', '4711'));
  expect(masked).not.toMatch('4711');
  expect(masked).toMatch('value: "80"');
});

it('keeps the name of a variable that has a default', () => {
  expect(mask('A_PASSWORD=${LOGIN:-zebra1}', 'LOGIN is zebra1')[1]).toBe('LOGIN is *** (a part of value 1)');
});

it('gives equal values one number in commands, Compose files, logs and objects', () => {
  const object = {
    body: { env: { A_PASSWORD: 'zebra##$' }, word: new HiddenValue(Buffer.from('zebra##$$\n')) },
    reading: dataPlace,
  };
  expect(mask("run -e 'PGPASSWORD=zebra##$$' a", 'A_PASSWORD: "zebra##$$"', 'tried zebra##$', object)).toEqual([
    "run -e 'PGPASSWORD=*** (value 2, 9 bytes, has a $)' a",
    'A_PASSWORD: "*** (value 2, 9 bytes, has a $)"',
    'tried *** (value 1, 8 bytes, has a $)',
    "env:\n  A_PASSWORD: '*** (value 1, 8 bytes, has a $)'\nword: '*** (value 2, 10 bytes, ends with a newline, has a $)'\n",
  ]);
});

const head = 'apiVersion: v1\nkind: Secret\nmetadata:\n  name: login\n';
const service = 'apiVersion: v1\nkind: Service\nmetadata:\n  name: shop\nspec:\n  type: NodePort\n';
const configMap = 'apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: mode\ndata:\n  mode: debug\n';
const secrets = [
  ...[
    'stringData:\n  word: §',
    'data:\n  word: "§" # §',
    'stringData:\nword: §',
    'stringData:\n\tword: §',
    'stringData:\n  word:§\n  other=§',
    'stringData:\n  - word: §\n  - §',
    'stringData:\n  word:\n    §',
    'stringData:\n  word: |\n    a: §\n\n    §',
    'stringData:\n  word: |\n  §',
    'stringData:\n  word: "a\n    §"',
    "stringData:\n  word: 'a'§'",
    'stringData:\n  # word: §\n  type: §',
    'stringData:\n  a: b\n---\n  word: §',
    'stringData: §',
    "stringData: {a: b, word: '§'}",
    'stringData: {word: §',
    'stringData: {\n  word: §,\n  a: §}',
    'stringData\n  word: §',
    'stringDate:\n  word: §',
    '  stringData:\n    word: §',
    '  data:\n  word: §',
    'spec:\n  word: §',
    'word: §',
    '# stringData:\n#   word: §\n#   name: §',
    '  word: §',
    '  labels:\n    a: b\n  word: §',
    '  namespace: a # §',
    '  annotations:\n    a: §',
    '  annotations:\n    a: &p §\nstringData:\n  word: *p',
    '  labels: &p\n    a: §\nstringData: *p',
    'type: Opaque\n  word: §',
    'status:\n  word: §',
  ].map((body) => `${head}${body}\n`),
  'data:\n  word: §\nkind: secret\n',
  `# §\n${head}`,
  `# it is §\n---\n${head}`,
  `${head}data:\n  word: |\n    §`.replace(/^/gm, '# ').concat('\n'),
  'apiVersion: v1\nspec:\n  word: §\nkind: Secret\n',
  'kind: List\nitems:\n- spec:\n    word: §\n  kind: Secret\n',
  'kind: List\nitems:\n- kind: Secret\n  word: §\n',
  '{"spec": {"word": "§"}, "kind": "Secret", "metadata": {"word": "§"}}\n',
  'kind: Secert\ndata:\n  word: §\n',
  'kind: List\nitems:\n- data:\n    word: §\n  kind: Secret\n',
  '{"kind": "Secret", "data": {"a": "b" "word": "§"}}\n',
  `${JSON.stringify({ kind: 'Secret', stringData: { word: '§' } }, null, 2)}\n`,
];

it.each(secrets)('hides the values of %j, wherever it stands in a file', async (secret) => {
  const neighbours = fc.constantFrom(
    '',
    service,
    `---\n${service}---\n`,
    configMap,
    `---\n${configMap.replace('debug', 'trace')}---\n`,
  );
  const law = fc.property(passwords, neighbours, neighbours, ({ password }, before, after) => {
    const masked = maskFile(before + secret.replaceAll('§', () => password) + after);
    expect(masked).not.toMatch('Q');
    if (before.startsWith('---')) expect(masked).toContain(before);
    if (after.startsWith('---')) expect(masked).toContain(after);
  });
  await fc.assert(law, { seed: 1, numRuns: 15 });
});

it.each([
  `${head}  namespace: shop\n  labels: {app: shop}\n  annotations:\n    helm.sh/hook: pre-install\n  word: §\ntype: Opaque\n`,
  'apiVersion:v1\n kind: Secret\nmetadata\nname: login\ndata:\n  word: §\n',
  `# kind: §\n# stringData:\n#   word: §\n---\n# §\n${service}`,
  'kind: List\nitems:\n- spec: {word: §}\n  kind: Secret\n- spec:\n    image: nginx:1\n    ports: [80]\n  kind: Pod\n',
  '{"kind":"Secret","metadata":{"name":"login"},"spec":{"word":"§"},"type":"Opaque"}',
  'kind: Gateway\nspec:\n  port: 443\n  certificateRefs:\n  - kind: Secret\n    group: core\n',
])('hides nothing but the values in %j', (text) =>
  expect(withoutNotes(maskFile(text.replaceAll('§', 'zebra1')))).toBe(text.replaceAll('§', '***')),
);

it('describes the values of a file as its Secret would have them, and hides them in errors too', () => {
  const values = `data:\n  a: ${base64('zebra1\n')}\nstringData:\n  b: zebra1 #2\n  c: |\n    x\n    y\n  d: \${D}\n`;
  expect(mask({ body: head + values + service, reading: 'manifest' }, 'invalid: zebra1')).toEqual([
    `${head}data:
  a: *** (value 1, 7 bytes, ends with a newline)
stringData:
  b: *** (value 1, 6 bytes) #***
  c: |
    *** (value 2, 4 bytes, ends with a newline)
  d: \${D}
${service}`,
    'invalid: *** (value 1, 6 bytes)',
  ]);
});

it('takes linear time on hostile files', () => {
  const units = [
    ' ',
    '\n',
    '- ',
    'a',
    '"a',
    ': a',
    'kind ',
    'data: {',
    'data:\n',
    'a: |\n',
    ' #',
    '---\n',
    '://a',
    '{a: ',
    '[',
    '"a" ',
    '&a ',
    '\n# a: b',
    '\nvalue: a',
    '\n- name: key\n- value: a',
  ];
  const commands = ['a$b;', 'token= ', 'token=a&', '?key=a&b', "echo 'a;", 'create secret --from-literal=a '];
  const slow = everyNth(4, [...units, ...commands]).filter((unit) => {
    const before = process.cpuUsage();
    maskFile(`PASSWORD=a$b\n${head}data:\n  a: ${unit.repeat(50_000 / unit.length)}`);
    maskFile(`${head}${unit.repeat(50_000 / unit.length)}`);
    // Quadratic work on these texts takes seconds.
    return process.cpuUsage(before).user > 1_500_000;
  });
  expect(slow).toEqual([]);
});
