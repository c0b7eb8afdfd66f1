import path from 'node:path';
import { expect, it } from 'vitest';
import { copyPythonFiles } from '../../scripts/python/python-files.ts';
import { needsGnuTools, playDocker } from '../tools/docker/play-docker.ts';
import { buildParts, buildProgram } from '../support/program.ts';

const build = (lines: string, flags = '') =>
  `cat > Dockerfile <<'END'\n${lines}\nEND\ndocker build -q ${flags} -t app . > /dev/null && docker run --rm app`;
const runInPod = (name: string) =>
  `{ docker login -u team -p x; docker tag ${name} team/${name}; docker push team/${name}
  kubectl run ${name} --image=team/${name} --restart=Never
  until kubectl get pod ${name} | grep -E 'Error|Completed'; do sleep 1; done; } &> /dev/null; kubectl logs ${name}`;
const alpinePip = 'FROM alpine:3.21\nRUN apk add python3 py3-pip\n';
const seoul = 'RUN ln -sf /usr/share/zoneinfo/Asia/Seoul /etc/localtime\n';

const cases: readonly (readonly [command: string, output: RegExp])[] = [
  [build('FROM debian:12\nRUN echo A=1 > /e && source /e'), /\/bin\/sh: 1: source: not found/],
  [build('FROM debian:12\nSHELL ["/bin/bash", "-c"]\nRUN echo A=1 > /e && source /e\nCMD echo ran'), /^ran\n$/],
  [build('FROM ubuntu\nRUN apt-get update\nRUN apt-get install curl'), /Abort\./],
  [
    `printf '#!/bin/sh\\r\\necho ran\\r\\n' > e; ${build('FROM alpine\nCOPY --chmod=755 e /\nCMD ["/e"]')}`,
    /^exec \/e: no such file.*exit 255/s,
  ],
  [runInPod('app'), /^exec \/e: no such file/],
  [
    `chmod +x e; { docker create --name old alpine /e; docker cp e old:/; docker commit old old; } &> /dev/null; docker run old 2>&1; ${runInPod('old')}`,
    /^(?:exec \/e: no such file.*\n.*CRLF.*\n){2}$/,
  ],
  [build(`FROM alpine\nCOPY --chmod=755 e /\nRUN sed -i 's/\\r$//' /e\nCMD ["/e"]`), /^ran\n$/],
  [build(`FROM alpine\nCOPY --chmod=755 e /\nRUN apk add dos2unix && dos2unix /e\nCMD ["/e"]`), /^ran\n$/],
  [build(`FROM alpine\nRUN apk add jq\nCMD echo '{"a":1}' | jq .a`), /^1\n$/],
  [
    `echo word > token; ${build('FROM alpine\nRUN --mount=type=secret,id=t --mount=type=secret,id=TZ,env=Z echo $Z $(cat /run/secrets/t) > /seen\nCMD cat /seen /run/secrets/t 2> /dev/null; echo "[$Z]"', '--secret id=t,src=token --secret id=TZ')}`,
    /^UTC word\n\[\]\n$/,
  ],
  [
    `echo 'process.send ? console.log(process.execPath, process.getuid()) : require("child_process").fork(__filename)' > a.js
    ${build('FROM gcr.io/distroless/nodejs24-debian12:nonroot\nCOPY a.js .\nCMD ["a.js"]')}`,
    /^\/nodejs\/bin\/node 65532\n$/,
  ],
  ['docker run --entrypoint sh app', /exec: "sh": executable file not found in \$PATH/],
  ['docker run --entrypoint sh gcr.io/distroless/nodejs24:debug -c "which ls" 2> /dev/null', /^\/busybox\/ls\n$/],
  ['docker buildx create --use && docker buildx build --push .', /has no effect.*tag is needed/s],
  ['docker buildx build -o out .', /only type=docker, image or registry.*exit 125/s],
  [
    `{ docker buildx build --push -t team/x:1 -t team/x:2 .; docker buildx build -o type=registry,name=team/x:3 .
    docker buildx build --load -t team/x:4 .; } > /dev/null; for n in 1 2 3 4; do docker pull -q team/x:$n; done`,
    /^(?:docker.io\/team\/x:\d\n){3}Error.*not found/,
  ],
  [build(`${alpinePip}RUN pip install click`), /error: externally-managed-environment/],
  [
    build(`${alpinePip}CMD pip install --break-system-packages --retries 1 click 2>&1`),
    /--retries has no effect.*Successfully installed click/s,
  ],
  [build('FROM debian:12\nRUN apt-get update && apt-get install -y python3 && python3 -m venv /v'), /ensurepip is not/],
  [
    build(
      'FROM debian:12\nRUN apt-get update && apt-get install -y python3-venv && python3 -m venv /v\nCMD /v/bin/pip install click',
    ),
    /Successfully installed click/,
  ],
  [
    build(
      `FROM python:3.14-slim\n${seoul}CMD python -O -c 'import time; print(time.localtime(0).tm_hour, time.tzname[0])' 2>&1`,
    ),
    /^python: warning: -O has no effect in this lab\n9 KST\n$/,
  ],
  [
    build(
      `FROM node\n${seoul}CMD node -p 'hour = () => new Date(0).getHours(); [hour(), process.env.TZ, process.env.TZ = "UTC", hour()].join()'`,
    ),
    /^9,,UTC,0\n$/,
  ],
];

it('fails on mistakes in Dockerfiles, and builds their repairs', { ...needsGnuTools, timeout: 900_000 }, async () => {
  const program = await buildProgram();
  const folder = path.dirname(program.cliPath);
  await buildParts(['jq'], folder);
  await buildParts(['python/python'], path.join(folder, 'python'));
  await copyPythonFiles(path.join(folder, 'python'));
  const exchanges = cases.map(([command]) => ({ command, output: '', outputByVersion: {} }));
  const played = await playDocker(program, exchanges);
  for (const [index, [command, output]] of cases.entries()) expect.soft(played[index]?.output, command).toMatch(output);
});
