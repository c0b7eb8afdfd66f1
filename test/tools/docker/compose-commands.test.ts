import { it } from 'vitest';
import { expectOutputs } from './expect-outputs.ts';
import { needsGnuTools } from './play-docker.ts';

const services =
  'services: {app: {build: ., image: localhost:5000/app, command: sleep 999}, db: {image: mysql, environment: [MYSQL_ROOT_PASSWORD=x]}}';

it('Compose lists, pushes, kills and removes what it has made', { ...needsGnuTools, timeout: 120_000 }, async () => {
  await expectOutputs([
    [`echo 'FROM alpine' > Dockerfile; echo '${services}' > compose.yaml`, /^$/],
    ['docker compose up -d', /shop-app-1 {2}Started/],
    [
      'docker compose images app',
      /^CONTAINER .* CREATED\nshop-app-1 +localhost:5000\/app +latest +linux\/amd64 .*<size>/,
    ],
    ['docker compose push', /app {2}Pushed.*db {2}Skipped|db {2}Skipped.*app {2}Pushed/s],
    ['docker compose rm -f', /^No stopped containers/],
    ['docker compose kill app', /shop-app-1 {2}Killed/],
    ['docker compose rm', /^\? Going to remove shop-app-1 \(y\/N\)\s*$/],
    ['docker compose rm -f', /shop-app-1 {2}Removed/],
    ['docker compose rm -sf', /shop-db-1 {2}Removed/],
    ['docker compose kill', /^no container to kill/],
  ]);
});

it('Compose refuses a key that it lacks, unless that only tunes', { ...needsGnuTools, timeout: 120_000 }, async () => {
  const up = (keys: string, rest = ''): string =>
    `echo '{services: {app: {image: alpine, ${keys}}}${rest}}' > compose.yaml; docker compose up -d; echo "[$?]"`;
  await expectOutputs([
    [up('shm_size: 1g, pid: host'), /services\.app: .* pid\. .*\[1\]/s],
    [
      up('volumes: [data:/data]', ', volumes: {data: {driver_opts: {o: bind}}}'),
      /volumes\.data: .*driver_opts.*\[1\]/s,
    ],
    [up('network_mode: "service:db"}, db: {image: alpine'), /does not have network_mode: service:db.*\[1\]/s],
    [up('shm_size: 1g'), /ignores shm_size.*Started.*\[0\]/s],
  ]);
});

it('Compose builds an inline Dockerfile, and not the one of the folder', {
  ...needsGnuTools,
  timeout: 120_000,
}, async () => {
  const file = '{services: {app: {build: {context: ., dockerfile_inline: "FROM alpine\\nCOPY note /"}}}}';
  await expectOutputs([
    [
      `printf %s '${file}' > compose.yaml; echo FROM none > Dockerfile; echo copied > note
      docker compose run --rm -T app cat /note; echo "[$?]"`,
      /copied\s+\[0\]/,
    ],
  ]);
});

it('a public registry takes a push only after a login', { ...needsGnuTools, timeout: 120_000 }, async () => {
  const push = (host: string): string => `docker tag alpine ${host}/me/app; docker push ${host}/me/app; echo "[$?]"`;
  await expectOutputs([
    [`docker pull -q alpine; ${push('ghcr.io')}`, /unauthorized.*\[1\]/s],
    [`docker push ghcr.io/me/app 2>&1 | grep -o "'docker login.*'"`, /^'docker login -u NAME ghcr\.io'/],
    [push('1.dkr.ecr.ap-northeast-2.amazonaws.com'), /no basic auth credentials.*\[1\]/s],
    [push('registry.local:5000'), /digest: .*\[0\]/s],
    [`docker login -u me -p any ghcr.io; ${push('ghcr.io')}`, /digest: .*\[0\]/s],
  ]);
});

it('Compose warns once of a placeholder, and never by name alone', { ...needsGnuTools, timeout: 120_000 }, async () => {
  const up = 'docker compose up -d --build';
  const onceBeforeBuild = /^(?!(.*placeholder){2}).*db: [^\n]*placeholder.*Building/s;
  await expectOutputs([
    [`echo 'FROM alpine' > Dockerfile; echo '${services}' > compose.yaml`, /^$/],
    [up, onceBeforeBuild],
    [up, onceBeforeBuild],
    ['docker compose down -t 0; docker tag localhost:5000/app mysql', /Removed/],
    [up, /^(?!.*placeholder).*Building.*shop-db-1 {2}Started/s],
  ]);
});

it('Compose obeys the flags of push, images, kill and rm', { ...needsGnuTools, timeout: 120_000 }, async () => {
  // The lab's registry refuses shop-app, which belongs to no user.
  const app = 'app: {build: ., image: shop-app}';
  const web = 'web: {build: ., image: localhost:5000/web, depends_on: [base]}';
  const base = 'base: {build: ., image: localhost:5000/base, volumes: [/data]}';
  const write = (...entries: readonly string[]): string => `echo 'services: {${entries.join(', ')}}' > compose.yaml`;
  await expectOutputs([
    [`printf 'FROM alpine\\nCMD sleep 999' > Dockerfile; ${write(app, web, base, 'plain: {build: .}')}`, /^$/],
    ['docker compose up -d', /shop-web-1 {2}Started/],
    ['docker compose push plain', /^ plain {2}Skipped\n$/],
    ['docker compose push app', /shop-app {2}Pushing.*denied.*\[exit 1\]/s],
    ['docker compose push --ignore-push-failures', /^(?!.*\[exit)(?=.*Pushing app: .*denied).*5000\/web {2}Pushed/s],
    ['docker compose push web', /^(?!.*base).*5000\/web {2}Pushed/s],
    ['docker compose push --include-deps web', /5000\/base {2}Pushed.*5000\/web {2}Pushed/s],
    ['docker compose images --format bad', /^format value "bad" could not be parsed/],
    // Compose: cmd/compose/images.go prints the IDs before it looks at the format.
    ['docker compose images -q --format bad web | wc -c', /^65\n$/],
    [`${write(web, base)}; docker compose kill`, /^(?!.*shop-app-1).*shop-web-1 {2}Killed/s],
    ['docker compose kill --remove-orphans', /shop-app-1 {2}Killed/],
    ['docker compose rm -f base >/dev/null 2>&1; docker volume ls -q | wc -l', /^1\n$/],
    ['docker compose up --no-start base >/dev/null 2>&1; docker volume ls -q | wc -l', /^2\n$/],
    ['docker compose rm -fv base >/dev/null 2>&1; docker volume ls -q | wc -l', /^1\n$/],
  ]);
});

it('Compose pulls no image that it builds under any name', { ...needsGnuTools, timeout: 120_000 }, async () => {
  const all = 'services: {a: {build: {context: ., tags: [extra]}}, b: {image: "shop-a:latest"}, c: {image: extra}}';
  await expectOutputs([
    [`echo 'FROM alpine' > Dockerfile; echo '${all}' > compose.yaml`, /^$/],
    ['docker compose up --no-start', /shop-b-1 {2}Created.*shop-c-1 {2}Created/s],
  ]);
});
