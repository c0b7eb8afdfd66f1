import { expect, it } from 'vitest';
import { createSimulatedLab, filesMount } from '../../nodes/containers/lab.ts';
import { passUntil } from '../../support/pass-until.ts';

async function start(files: Record<string, string>) {
  const lab = createSimulatedLab();
  const finished = <T>(work: Promise<T>) => passUntil(lab.clock, work, 30_000);
  const mounts = [filesMount('/conf', files)];
  const { id } = await finished(
    lab.run({ image: 'nginx:alpine', command: ['nginx', '-c', '/conf/nginx.conf', '-g', 'daemon off;'], mounts }),
  );
  await lab.clock.advance(1_000);
  const sh = async (script: string) => (await finished(lab.exec(id, ['sh', '-c', script]))).stdout;
  return { sh, log: () => finished(lab.log(id)) };
}

const loop = (connections: number) => ({
  'nginx.conf': `events { worker_connections ${connections}; }
    http { server { listen 82; client_max_body_size 0; location / { proxy_pass http://127.0.0.1:82; } } }`,
});
const status = "curl -s -m 20 -o /dev/null -w '%{http_code} '";

it.each([
  [10, 10],
  [1_000_000, 2048],
])('ends a proxy loop with worker_connections %d, and gives the connections back', async (given, used) => {
  const { sh, log } = await start(loop(given));
  expect(await sh(`${status} localhost:82`)).toBe('500 ');
  expect(await log()).toContain(`${used} worker_connections are not enough`);
  if (given !== used) return;
  await sh(`${status} localhost:82`);
  expect((await log()).match(/" 500 /g)).toHaveLength(12);
});

it('holds only so many bytes of bodies, and gives them back', async () => {
  const { sh, log } = await start(loop(100));
  const post = `${status} --data-binary @/tmp/body localhost:82`;
  expect(await sh(`head -c 4000000 /dev/zero > /tmp/body; ${post}; ${post}`)).toBe('503 503 ');
  expect((await log()).match(/" 503 /g)).toHaveLength(2 * 17);
});

it('hangs up on the server when the client leaves', async () => {
  const { sh, log } = await start({
    'nginx.conf': `events {} http {
      server { listen 80; location / { proxy_pass http://127.0.0.1:81; } }
      server { listen 81; location / { proxy_pass http://127.0.0.1:9000; } }
    }`,
  });
  await sh('(sleep 100 | nc -l -p 9000) > /dev/null 2>&1 & sleep 1; curl -s -m 1 localhost; sleep 1');
  expect((await log()).match(/" 499 0 /g)).toHaveLength(2);
});

it('lets no variable begin a header', async () => {
  const { sh } = await start({ 'nginx.conf': 'events {} http { server { listen 80; return 301 http://a$uri; } }' });
  expect(await sh('curl -si localhost/%0d%0aSet-Cookie:x=1')).toContain('Location: http://a/%0D%0ASet-Cookie:x=1\r\n');
});

it('refuses includes that double each other', async () => {
  const files: Record<string, string> = {
    'nginx.conf': 'events {} http { server { listen 80; } }',
    f0: `#${'x'.repeat(100_000)}`,
  };
  for (let index = 1; index <= 7; index++) files[`f${index}`] = `include /conf/f${index - 1};`.repeat(2);
  const { sh } = await start(files);
  expect(await sh('nginx -t -c /conf/f7 2>&1')).toContain('[emerg] too many includes in /conf/f');
});

it('keeps its cache small, and gets over broken files and a folder that takes none', async () => {
  const { sh, log } = await start({
    'nginx.conf': `events {} http {
      access_log off;
      proxy_cache_path /tmp/c keys_zone=c:1m max_size=25k inactive=10s;
      proxy_cache_path /tmp/large keys_zone=large:1m;
      proxy_cache_path /conf keys_zone=fixed:1m;
      proxy_cache_valid 1d;
      server {
        add_header X-Cache $upstream_cache_status;
        location / { proxy_pass http://127.0.0.1:81; proxy_cache $http_zone; }
        location /gone { proxy_pass http://127.0.0.1:$http_port/small; proxy_cache c; proxy_cache_key gone;
          proxy_cache_valid 1s; proxy_cache_use_stale error; }
      }
      server { listen 81; root /tmp; }
    }`,
  });
  const script = `cd /tmp; head -c 10000 /dev/zero > small; head -c 4200000 /dev/zero > big
    get() { curl -s -D head -H "Zone: $1" -H "Port: $3" "localhost/$2" -o body; echo $2 $(grep X-Cache head | tr -d '\r') $(wc -c < body); }
    for n in 1 2 1 3 1 2; do get c "small?$n"; done; ls c | wc -l
    for file in c/*; do head -c 5000 $file > half; cat half > $file; done; get c 'small?2'
    sleep 11; get c gone 81; ls c | wc -l
    sleep 2; get c gone 82
    get large big; get large big; get fixed small; get fixed small`;
  expect(await sh(script)).toMatchInlineSnapshot(`
    "small?1 X-Cache: MISS 10000
    small?2 X-Cache: MISS 10000
    small?1 X-Cache: HIT 10000
    small?3 X-Cache: MISS 10000
    small?1 X-Cache: HIT 10000
    small?2 X-Cache: MISS 10000
    2
    small?2 X-Cache: MISS 10000
    gone X-Cache: MISS 10000
    1
    gone X-Cache: STALE 10000
    big X-Cache: MISS 4200000
    big X-Cache: MISS 4200000
    small X-Cache: MISS 10000
    small X-Cache: MISS 10000
    "
  `);
  expect(await log()).toMatch(/\[crit\] .* open\(\) "\/conf\/\w{32}" failed \(30: Read-only file system\)/);
});

it('shares the room for caches among its zones, and takes only so many', async () => {
  const zones = (count: number) =>
    Array.from({ length: count }, (_, index) => `proxy_cache_path /tmp/c${index} keys_zone=c${index}:1m;`).join('\n');
  const { sh } = await start({
    'nginx.conf': `events {} http { ${zones(64)}
      server { location / { proxy_pass http://127.0.0.1:81; proxy_cache c0; proxy_cache_valid 1d; } }
      server { listen 81; root /tmp; } }`,
    'more.conf': `events {} http { ${zones(65)} }`,
  });
  const script = `cd /tmp; head -c 200000 /dev/zero > file
    for n in 1 2 3; do curl -s -o /dev/null localhost/file?$n; done; ls c0 | wc -l
    nginx -t -c /conf/more.conf 2>&1 | grep -o 'emerg.*'`;
  expect(await sh(script)).toBe('2\nemerg] the lab takes at most 64 cache zones in /conf/more.conf:65\n');
});
