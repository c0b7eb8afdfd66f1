import { it } from 'vitest';
import { expectOutputs } from './expect-outputs.ts';
import { needsGnuTools } from './play-docker.ts';

const push = (name: string, text: string): string =>
  `printf 'FROM alpine\\nCMD echo ${text}\\n' > Dockerfile; docker build -q -t ${name} . && docker push -q ${name}`;
/** `playDocker` drops lines that begin with `hint:`. */
const withHint = "2>&1 | sed 's/^hint/HINT/'";

it('a login saves no password, and removes an earlier one', { ...needsGnuTools, timeout: 120_000 }, async () => {
  const config = '"$DRYDOCK_KUBECONFIG.docker/config.json"';
  const logins = `grep -o '"auth": *"[^"]*' ${config} | cut -d'"' -f4 | while read auth; do echo $auth | base64 -d; echo; done`;
  await expectOutputs([
    ['echo hunter2 | docker login -u me --password-stdin', /Login Succeeded/],
    [logins, /^me:any-password\n$/],
    [`echo '{"auths":{"old.example":{"auth":"${btoa('old:hunter2')}"}}}' > ${config}`, /^$/],
    [`docker login -u me -p hunter2 >/dev/null 2>&1; ${logins}`, /^old:any-password\nme:any-password\n$/],
    [push('me/app', 'hello'), /me\/app:latest\n$/],
  ]);
});

it('localhost and 127.0.0.1 are one registry', { ...needsGnuTools, timeout: 120_000 }, async () => {
  await expectOutputs([
    [push('localhost:5000/h:1', 'first'), /localhost:5000\/h:1\n$/],
    ['docker run --rm 127.0.0.1:5000/h:1', /^first$/m],
    ['docker inspect -f "{{.RepoDigests}}" 127.0.0.1:5000/h:1', /127.0.0.1:<port>\/h@/],
    [
      'docker pull $(docker inspect -f "{{index .RepoDigests 0}}" localhost:5000/h:1 | sed s/localhost/127.0.0.1/)',
      /Status: /,
    ],
    ['kubectl run a --image=127.0.0.1:5000/h:1 --restart=Never -q --attach', /^first$/m],
    [push('127.0.0.1:5000/h:1', 'second'), /127.0.0.1:<port>\/h:1\n$/],
    ['docker run --rm --pull always localhost:5000/h:1', /^second$/m],
    [push('localhost:5000/h:2', 'third'), /h:2\n$/],
    ['docker search --no-trunc localhost:5000/h', /^NAME.*\nlocalhost:5000\/h +Tags: 1, 2 .*\n$/],
    ['docker search --no-trunc 127.0.0.1:5000/h', /^NAME.*\n127.0.0.1:<port>\/h +Tags: 1, 2 .*\n$/],
    ['docker search localhost:5000', /^NAME.*\nlocalhost:5000\/h .*\n$/],
    ['docker pull 127.0.0.1:5000/h:3', /manifest unknown. There are the tags 1, 2\n/],
    ['docker pull localhost:5000/nosuch', /nosuch:latest not found: manifest unknown. Nothing was pushed/],
    ['docker pull 127.0.0.1:5000/nginx', /nginx:latest not found: manifest unknown. Nothing was pushed/],
    ['helm create web; helm package web; helm push web-0.1.0.tgz oci://localhost:5000/charts', /Pushed: /],
    ['DRYDOCK_DOWNLOADS=off helm show chart oci://127.0.0.1:5000/charts/web', /version: 0.1.0/],
    ['docker pull 127.0.0.1:5000/charts/web:0.1.0', /unsupported media type .*helm.config.*helm pull oci:/],
    ['docker pull localhost:5000/charts/web', /This is a chart/],
    ['docker pull localhost/charts/web:0.1.0', /unsupported media type/],
  ]);
});

it('says how to go on without a registry or a login', { ...needsGnuTools, timeout: 120_000 }, async () => {
  await expectOutputs([
    ['docker pull registry:2', /already works at localhost:5000.*curl does not reach it/],
    [`${push('me/app', 'mine')} ${withHint}`, /denied\nHINT: .*docker login -u me'.*any password/],
    [`echo 'services: {app: {build: ., image: me/app}}' > compose.yaml; docker compose push ${withHint}`, /HINT: /],
    [`docker tag me/app app; docker push app ${withHint}`, /denied\nHINT: .*docker login -u NAME'.*NAME\/app/],
    [`docker push me/other ${withHint}`, /does not exist locally.*\n$/],
    ['docker login -u me -p anything && docker push me/app', /latest: digest/],
    [`docker push app ${withHint}`, /is denied\n$/],
  ]);
});
