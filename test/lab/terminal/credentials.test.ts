// openssl and htpasswd, judged by the computer's own: each side reads what the other has written.
import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { TerminalProcess } from '../../../scripts/bench/terminal-process.ts';
import { needs } from '../../support/needs.ts';
import { buildProgram, sharedCacheFolder } from '../../support/program.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const program = await buildProgram();
const folder = temporaryFolder();
const workspace = path.join(folder, 'work');
fs.mkdirSync(workspace);
const terminal = new TerminalProcess(
  program.cliPath,
  {
    settings: { labFolder: path.join(folder, 'lab'), ownFolder: path.join(folder, 'own'), language: 'en' },
    place: { workspaceFolders: [workspace], kubeconfig: path.join(folder, 'kubeconfig') },
    isTrusted: true,
  },
  { PATH: '', HOME: folder, XDG_CACHE_HOME: sharedCacheFolder },
);
await terminal.next('prompt');
afterAll(() => terminal.close());

const write = (name: string, content: string | Buffer) => fs.writeFileSync(path.join(workspace, name), content);
const ours = (command: string) => terminal.run(command);
function real(command: string): string {
  const { stdout, status } = spawnSync('bash', ['-c', `exec 2>&1; ${command}`], { cwd: workspace, encoding: 'utf8' });
  return `${stdout}${status === 0 ? '' : `[${status}]`}`;
}
const readableNames = '-nameopt oneline,-esc_msb,-space_eq';
/** Without the keys, signatures and times, which differ from run to run. */
const withoutChance = (text: string) => text.replace(/^ +(?:[\da-f]{2}:?)+\n|^.* GMT\n/gim, '');

write(
  'csr.conf',
  `[ req ]\r
prompt = no # no questions
default_md = sha384
distinguished_name = dn
req_extensions = requested
[dn]
0.O = one
1.O = "two # too"
CN = shop
[requested]
subjectAltName = @names
[names]
DNS.1 = shop
IP.1 = 10.0.0.1
[issued]
authorityKeyIdentifier = keyid,issuer:always
basicConstraints = CA:FALSE
keyUsage = critical, keyEncipherment, decipherOnly
extendedKeyUsage = serverAuth,clientAuth
subjectAltName = @names
`,
);
await ours('openssl req -x509 -newkey ec -keyout ca.key -out ca.crt -subj /CN=ca -set_serial 200');
await ours('openssl req -newkey ec -keyout key -out csr -subj /CN=jane -addext subjectAltName=DNS:jane');

describe('openssl', needs(real('openssl version').startsWith('OpenSSL 3'), 'bash and OpenSSL 3'), () => {
  it.each([
    ['req', 'openssl req -new -key key -utf8 -subj "/C=KR/CN=김철수😀/O=개발팀/O=a,b\\/c/O=#1+OU=yy/emailAddress=a@b"'],
    ['req', 'openssl req -new -key key -subj /CN=a -addext "subjectAltName = DNS:*.a,IP:::ffff:1.2.3.4,URI:a://b"'],
    ['req', 'openssl req -new -key key -config csr.conf'],
    ['req', 'openssl req -new -key key -batch'],
    ['req', "printf '%s\\n' KOR KR '' Seoul . '' jane '' abc secret firm | openssl req -new -key key"],
    ['req', 'openssl req -newkey rsa:2048 -nodes -keyout k -subj /CN=a -sha512'],
    ['req', 'openssl genpkey -algorithm ED25519 -out k; openssl req -new -key k -subj /CN=a'],
    ['req', 'openssl genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-521 -out k; openssl req -new -key k -batch'],
    ['x509', 'openssl req -x509 -key key -in csr -addext basicConstraints=critical,CA:TRUE,pathlen:0 -config csr.conf'],
    ['x509', 'openssl x509 -req -in csr -CA ca.crt -CAkey ca.key -extfile csr.conf -extensions issued -days 10000'],
    ['x509', 'openssl x509 -req -in csr -CA ca.crt -CAkey ca.key -copy_extensions copy -set_serial 0x80'],
    ['x509', 'openssl x509 -req -in csr -signkey key -extfile <(echo subjectAltName=DNS:a)'],
  ])('makes and shows the same as the real one: %s of %s', async (kind, command) => {
    expect(await ours(`rm -f ours real; ${command} -out ours 2> /dev/null`)).toBe('');
    real(`${command} -out real`);
    const show = (file: string) =>
      `openssl ${kind} -in ${file} -noout -text -subject ${kind === 'req' ? '-verify' : '-serial'}`;
    const [ofOurs = '', ofReal = ''] = ['ours', 'real'].map((file) => real(`${show(file)} ${readableNames}`));
    expect(withoutChance(ofOurs).split('serial=')[0]).toBe(withoutChance(ofReal).split('serial=')[0]);
    expect([await ours(show('ours')), await ours(show('real'))]).toEqual([ofOurs, ofReal]);
    const authority = command.includes('-CA') ? 'ca.crt' : 'ours';
    if (kind === 'x509') expect(real(`openssl verify -check_ss_sig -CAfile ${authority} ours`)).toBe('ours: OK\n');
  });

  it.each(['genrsa -traditional', 'ecparam -genkey -name secp384r1'])('signs with a real CA from %s', async (make) => {
    real(`rm -f other.srl; openssl ${make} -out k; openssl req -x509 -key k -subj /CN=김/O=x -out other.crt`);
    const sign = 'openssl x509 -req -in csr -CA other.crt -CAkey k -CAcreateserial -days 2 -out signed';
    const serials: bigint[] = [];
    for (const run of [ours, real, ours]) {
      await run(sign);
      serials.push(BigInt(real('openssl x509 -in signed -noout -serial').replace('serial=', '0x')));
    }
    expect(serials.map((serial) => serial - (serials[0] ?? 0n))).toEqual([0n, 1n, 2n]);
    expect(real('openssl verify -CAfile other.crt signed')).toBe('signed: OK\n');
    const expiry = [47, 49].map((hours) => real(`openssl x509 -in signed -noout -checkend ${hours * 3600}`));
    expect(expiry).toEqual(['Certificate will not expire\n', 'Certificate will expire\n[1]']);
  });

  it.each([
    'openssl base64 -in csr; openssl base64 -A < csr; echo; openssl base64 < /dev/null',
    'openssl passwd -apr1 -salt s one two; seq 2 | openssl passwd -1 -salt s -stdin',
    'echo 한글 | openssl base64 | openssl base64 -d',
    'openssl x509 -in ca.crt -pubkey -dates -fingerprint -sha256 -ext basicConstraints,keyUsage',
  ])('%s', async (command) => expect(await ours(command)).toBe(real(command)));
});

it.each([
  ['req -new -key key < /dev/null', 'add -subj'],
  ['req -new -key csr -subj /CN=a', 'Could not read private key from csr'],
  ['req -new -key none -subj /CN=a', 'none: No such file'],
  ['req -new -key key -subj CN=a', 'such as -subj /CN=jane'],
  ['req -new -key key -subj /cn=a', 'Unknown subject name attribute "cn"'],
  ['req -new -key key -subj /CN=a b', 'Extra option: "b"'],
  ['req -new -key key -subj /C=Korea', 'two letters'],
  ['req -new -key key -subj /CN=a -addext subjectAltName=IP:1.2.3', 'bad ip address'],
  ['req -new -key key -subj /CN=a -addext nameConstraints=a', 'nameConstraints is not supported'],
  ['req -new -key key -config <(echo CN)', 'line 1'],
  ['req -in key', 'Could not read certificate request from key'],
  ['x509 -req -in csr -CA ca.crt -CAkey key', 'do not match'],
  ['x509 -req -in csr', 'Sign either'],
  ['x509 -req -in csr -signkey key -extfile csr.conf -extensions typo', 'no section [typo]'],
  ['x509 -req -in forged -signkey key', 'self-signature did not match'],
  ['genrsa my.key 2048', 'A file needs -out'],
  ['genpkey -algorithm RSA -aes256', 'no option -aes256'],
  ['base64 -d -in csr.conf', 'not valid base64'],
])('openssl %s says why it fails, and keeps the old file', async (command, cause) => {
  const forge = (base64: string) => `\n${btoa(atob(base64).replace('jane', 'root'))}\n`;
  write('forged', fs.readFileSync(path.join(workspace, 'csr'), 'utf8').replace(/\n[^-]+/, forge));
  const output = await ours(`echo old > out; openssl ${command} -out out || cat out`);
  expect(output.split('\n').slice(-3)).toEqual([expect.stringContaining(cause), 'old', '']);
});

it('openssl rand refuses a format without its dash', async () => {
  expect(await ours('openssl rand hex 16 > out')).toContain("extra operand '16'");
});

it('openssl reads files as Windows saves them, or names their encoding', async () => {
  const read = (name: string) => fs.readFileSync(path.join(workspace, name), 'utf8');
  for (const name of ['key', 'csr.conf']) write(`wide-${name}`, Buffer.from(`\ufeff${read(name)}`, 'utf16le'));
  write('ansi.conf', Buffer.from(read('csr.conf').replace('shop', '\xc7\xd1\xb1\xdb'), 'latin1'));
  write('ansi-key', Buffer.from(`friendlyName: \xc7\xd1\n${read('key')}`, 'latin1'));
  const request = 'openssl req -new -noout -subject';
  expect(await ours(`${request} -key wide-key -config wide-csr.conf`)).toContain('CN=shop');
  expect(await ours(`${request} -key ansi-key -config csr.conf`)).toContain('CN=shop');
  expect(await ours(`${request} -key key -config ansi.conf`)).toContain('ansi.conf: line 9: This is not UTF-8 text');
  expect(await ours('grep -v - ca.crt | base64 -d | openssl x509')).toContain('Could not read certificate');
});

describe('htpasswd', needs(real('htpasswd').startsWith('Usage'), "bash and Apache's htpasswd"), () => {
  it.each(['-m', '-B', '-s', '-BC 4'])('%s is verified by the real one, and the other way round', async (flag) => {
    await ours(`htpasswd -cb ${flag} users 철수 비밀`);
    real(`htpasswd -b ${flag} users ann 비밀`);
    const check = 'for user in 철수 ann; do htpasswd -vb users $user 비밀 && htpasswd -vb users $user no; done';
    const expected = ['철수', 'ann'].map(
      (user) => `Password for user ${user} correct.\npassword verification failed\n`,
    );
    expect([await ours(check), real(check)]).toEqual(Array(2).fill(`${expected.join('')}[3]`));
  });

  it.each([
    '-bs users a new',
    '-is users c <<< new',
    '-cbs users c new',
    '-D users a',
    '-D users c',
    '-vb users c x',
    '-nbs a b',
    '-nbp a b',
    '-b none a b',
    '-b users a:b c',
    '-cn a',
    '-b csr a b',
  ])('%s', async (args) => {
    const command = `printf '# staff\\na:1\\n\\nab:2\\n' > users; htpasswd ${args}; echo $?; cat users`;
    expect(await ours(command)).toBe(real(command));
  });
});
