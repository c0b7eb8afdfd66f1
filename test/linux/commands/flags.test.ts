// Flags whose effect the shell corpus can't record, because they need a network, root or a server.
import { expect, it } from 'vitest';
import { programs } from '../../../src/images/programs.ts';
import { createLab, filesMount, logHas } from '../../nodes/containers/lab.ts';

const conf = `server {
  listen 80;
  location / { return 200 "0123456789"; }
  location = /query { return 200 "$args"; }
  location = /rest { return 206 "[$http_range]"; }
  location = /empty { return 204; }
  location = /none { return 404; }
}`;

/** Runs a script in an empty folder. URL stands for a web server. */
async function run(image: string, script: string) {
  const lab = createLab();
  const web = await lab.run({ image: 'nginx', mounts: [filesMount('/etc/nginx/conf.d', { 'default.conf': conf })] });
  await logHas(lab, web.id, 'start worker processes');
  const { id } = await lab.run({ image, command: ['sleep', '1000'], workingDir: '/scratch' });
  await lab.exec(id, ['sh', '-c', 'apt-get update && apt-get install -y curl wget openssl || apk add curl']);
  return lab.exec(id, ['sh', '-c', script.replaceAll('URL', `http://${web.sandbox.ip}`)]);
}

const brokenServer = `printf 'HTTP/1.1 200 OK\\r\\nContent-Length: 9\\r\\n\\r\\nhalf' > /tmp/answer
  nc -lk -p 81 -e sh -c 'read line; cat /tmp/answer' > /dev/null 2>&1 & until nc -z localhost 81; do :; done`;
const newCertificate = 'openssl req -x509 -nodes -newkey ec -subj /CN=a';

it('lets no command succeed in silence with an unknown flag', async () => {
  // The originals of the first take any word. The others say that they only stand in for a program, or are not typed.
  const takesAnything =
    /^(?:true|echo|printf|test|expr|pause|hello-world|etcd|.*placeholder.*|(?:missing|skipped)-command|workflow-.*)$/;
  const names = [...programs.keys()].filter((name) => !takesAnything.test(name));
  const { stdout } = await run(
    'debian',
    `for name in ${names.map((name) => `'${name}'`).join(' ')}; do
      echo "#!drydock $name" > "$name"; chmod +x "./$name"
      "./$name" --nonsense < /dev/null > /dev/null 2> /tmp/error &
      while kill -0 $! 2> /dev/null && [ ! -s /tmp/error ]; do sleep 0.001; done
      kill -9 $! 2> /dev/null
      wait $! && ! grep -q nonsense /tmp/error && echo "$name"; rm -f /tmp/error
    done; echo checked`,
  );
  expect(stdout).toBe('checked\n');
}, 60_000);

it.each([
  ['debian', 'touch a b; ln a c; ls -i; mv a d; touch a; ls --inode a d', '1 a\n2 b\n1 c\n3 a\n1 d\n'],
  ['debian', 'mkdir d; touch d/a; ln -s d l; cp d/a l/a .; echo $?; cp d/a ./d/a .; echo $?', '1\n0\n'],
  ['debian', 'mkdir d; ln -s no d/l; tar chf a d; echo $?; tar chf b d/l; echo $?', '1\n2\n'],
  ['alpine', 'curl -sc jar URL 2>&1 | grep -o "no cookie files"; ls', 'no cookie files\n'],
  ['debian', 'alias -=x && echo set; exec --help; echo on', 'set\n'],
  ['redis', 'redis-cli --help | grep -oE "(-R, )?--raw"; redis-cli -R -v > /dev/null; echo $?', '--raw\n0\n'],
  ['alpine', "mkdir a; ln -s a b; { ls -id a b/ a/.; ls -lid a; } | awk '{print $1}' | uniq | wc -l", '1\n'],
  ['debian', 'echo mine > a; wget -q URL/a URL/a; ls; cat a', 'a\na.1\na.2\nmine\n'],
  ['alpine', 'echo mine > a; wget -q URL/a 2>&1; cat a', "wget: can't open 'a': File exists\nmine\n"],
  ['debian', 'echo mine > a; wget -nc URL/a; echo $?; wget -nc -O a URL/a; echo $?; cat *', '0\n1\nmine\n'],
  ['debian', 'printf abc | tee a > rest; wget -c URL/a URL/rest; cat a rest', 'abc3456789abc[bytes=3-]'],
  ['debian', 'wget -O a URL/a URL/none URL/b || cat a; wget -P x/y URL/b; ls x/y', '01234567890123456789b\n'],
  ['debian', 'echo mine > a; wget -O a URL/none; curl -fo a URL/none; curl -d @typo -o a URL; cat a', 'mine\n'],
  [
    'alpine',
    `${brokenServer}; echo mine > a; curl -o a localhost:81; wget -O a localhost:81; curl -o b localhost:81; kill $!; cat *`,
    'mine\nhalf',
  ],
  ['debian', 'echo old > a; chmod 640 a; curl -o a URL/empty; stat -c "%s %a" a', '0 640\n'],
  ['debian', 'curl -o x URL/a -O URL/b URL/c; ls', '0123456789b\nx\n'],
  ['debian', 'printf / > f; curl -m 0 -G --data-raw a --data-urlencode b@f -d c URL/query', 'a&b=%2F&c'],
  ['debian', `echo mine > key; ${newCertificate} -keyout key -out typo/cert; cat key`, 'mine\n'],
  ['debian', `${newCertificate} -keyout both -out both; grep -c BEGIN both; stat -c %a both`, '2\n600\n'],
  [
    'debian',
    'useradd -c Web -G audio,video a; adduser a sudo; id -Gn a; grep -c :Web: /etc/passwd',
    'a sudo audio video\n1\n',
  ],
  [
    'debian',
    'apt-get -s install tini >&2; which tini; apt-get -yqq --no-install-recommends install tini >&2; which tini',
    '/usr/bin/tini\n',
  ],
  ['debian', 'cd /tmp; echo 1 >a; echo 2 >b; cp --update=none a b && cat b; cp --update=all a b; cat b', '2\n1\n'],
  ['alpine', 'apk add -q --no-cache --update --virtual .tools tini && which tini | wc -l', '1\n'],
  [
    'alpine',
    'ip -o -4 addr show lo | cut -c1-25; ping -w1 -s 8 127.0.0.1 | grep -o -m1 "^16 bytes"',
    '1: lo    inet 127.0.0.1/8\n16 bytes\n',
  ],
  ['busybox', 'echo äöü | busybox fold -b -w 4', 'äö\nü\n'],
  ['nginx', 'nginx -qT 2>&1 | head -n1', '# configuration file /etc/nginx/nginx.conf:\n'],
  ['polinux/stress', 'stress -m 2 -t 0 | grep -o ". vm"', '2 vm\n'],
])('in %s: %s', async (image, script, expected) => {
  expect((await run(image, script)).stdout).toBe(expected);
});

it.each([
  ['debian', `${newCertificate} -pkeyopt ec_paramgen_curve:secp256k1`, 'secp256k1 is not supported'],
  ['debian', 'apt-get install --download-only tini', "unrecognized option '--download-only'"],
  ['nicolaka/netshoot', 'dig +trace shop', '+trace is not supported'],
  ['alpine', 'ip -j addr', "unrecognized option '-j'"],
  ['node', 'npm install --dry-run', '--dry-run is not supported'],
  ['node', 'npm init --scope=shop', '--scope has no effect'],
  ['node', 'corepack enable --nonsense', "unrecognized option '--nonsense'"],
  ['alpine', 'apk add --initdb curl', '--initdb has no effect'],
  ['redis', 'redis-server --io-threads 2 --port x', '--io-threads has no effect'],
])('in %s, names the flag that it lacks: %s', async (image, script, expected) => {
  expect((await run(image, script)).stderr).toContain(expected);
});

it.each([
  [
    'debian',
    `apt-get update --allow-releaseinfo-change-suite --error-on=any
    apt-get install -y --show-progress --verbose-versions --no-remove curl procps
    apt-get install --assume-yes=true --install-recommends=false --no-show-upgraded -q=2 tini
    ps -elf | grep '^F S UID .* PRI  NI ADDR SZ WCHAN  STIME'
    ps -eF --no-heading --width 200 && ps -eLf && ps axjf && ps -e f && ps aux --sort=-etime
    ps ax o comm | grep -x sleep
    bash -o posix -o history -c 'declare +r a; unset -n a && hash -l && jobs -n'
    uptime -p && hostname --all-fqdns && tini -e143 true`,
  ],
  [
    'alpine',
    `apk add --no-check-certificate --initdb --clean-protected --force-broken-world --wait 5 curl iproute2 net-tools
    nc -z -i 1 -p 4000 $(basename URL) 80
    ip -det link && ip -s -one -fam inet addr && arp -e`,
  ],
  ['centos:7', `yum update -y --exclude='kernel*'\ndnf remove -y --noautoremove curl`],
  ['node', 'npm init -y && npm install --json --package-lock-only\ncorepack prepare pnpm@9 --activate && pnpm -v'],
])('in %s, takes flags of the originals that leave the result usable', async (image, lines) => {
  const script = lines
    .split('\n')
    .map((line, index) => `{ ${line}; } > /tmp/said 2>&1 || { echo line ${index}; cat /tmp/said; }`);
  expect((await run(image, script.join('\n'))).stdout).toBe('');
});

it('lets DNS tools ask the server in spite of flags that they lack', async () => {
  const script = `dig +short +norecurse +noedns +bufsize=1232 +tries=1 @127.0.0.1 db; echo $? >&2
    host -w -R0 a 127.0.0.1; nslookup -debug -retry=1 a 127.0.0.1`;
  expect((await run('nicolaka/netshoot', script)).stderr).toBe(`dig: warning: +norecurse has no effect in this lab
9
host: warning: -w has no effect in this lab
nslookup: warning: -debug has no effect in this lab
`);
});
