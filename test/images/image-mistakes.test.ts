// Mistakes in Dockerfiles and entry scripts, and their usual repairs. Those of the shell's syntax are in its corpus.
import { expect, it } from 'vitest';
import { alpineLayer } from '../../src/images/catalog/base-layers.ts';
import { createLab } from '../nodes/containers/lab.ts';

async function run(image: string, script: string) {
  const lab = createLab();
  const { id } = await lab.run({ image, command: ['sleep', '1000'] });
  return lab.exec(id, ['sh', '-c', script]);
}

const update = 'apt-get update >/dev/null;';
const noCurl = 'E: Unable to locate package curl';

it.each([
  ['ubuntu', 'apt-get install -y curl', 100, noCurl],
  ['debian', `${update} rm -rf /var/lib/apt/lists/*; apt install -y curl`, 100, noCurl],
  ['debian', `${update} apt-get install curl`, 1, 'Do you want to continue? [Y/n] Abort.'],
  ['nginx', 'apt-get remove curl', 1, 'Abort.'],
  ['centos:7', 'yum install wget', 1, 'Operation aborted.'],
  ['alpine', 'apk add build-essential', 1, 'build-essential (no such package)'],
  ['debian', 'addgroup -S app', 1, 'Option s is ambiguous (shell, system)'],
  ['node:20-bookworm', 'set -o pipefail', 2, 'set: Illegal option -o pipefail'],
  ['debian:12', 'set -o pipefail', 2, 'set: Illegal option -o pipefail'],
  ['debian', 'echo > /e; source /e', 127, 'sh: 1: source: not found'],
  ['alpine', 'a=(1 2)', 2, 'syntax error: unexpected "("'],
  ['alpine', String.raw`printf '#!/bin/sh\r\ntrue\r\n' > /e; chmod +x /e; /e`, 127, '/e: not found'],
])('in %s, fails: %s', async (image, script, code, text) => {
  const now = await run(image, script);
  expect([now.code, now.stdout + now.stderr]).toEqual([code, expect.stringContaining(text)]);
});

it.each([
  ['debian', `${update} apt-get clean; apt-get -qq install curl && echo y | apt-get install vim && apt install tini`],
  ['debian', `${update} apt-get -o APT::Get::Assume-Yes=true install curl`],
  [
    'debian',
    `${update} apt-get install -y python3 && ! which python && apt install -y python-is-python3 && which python`,
  ],
  ['node', 'apt-get install curl git ca-certificates'],
  ['alpine', 'apk add shadow && useradd -m app'],
  ['debian', 'addgroup --system app && adduser --system --ingroup app app'],
  ['node:18-bullseye', `${update} apt-get install -y python3-pip && ! test -e /usr/lib/python3*/EXTERNALLY-MANAGED`],
  ['node:18-alpine3.18', 'apk add py3-pip && ! test -e /usr/lib/python3*/EXTERNALLY-MANAGED'],
  ['debian', '! cp /usr/share/zoneinfo/Asia/Soul /x 2>&1'],
  ['ubuntu', '! cp /usr/share/zoneinfo/Asia/Seoul /x 2>&1'],
  ['debian', `${update} apt-get install -y procps && ps`],
  ['node', 'ps'],
  ['alpine', 'A=1 sleep 77 & until pgrep -f "^sleep 77"; do :; done; kill $!; wait; ! pgrep -f "^sleep 77"'],
  ['centos:7', 'a=(1); [[ a == a ]]'],
  ['mysql', 'a=(1); [[ a == a ]]'],
  [
    'node',
    String.raw`mkdir /node_modules; ln -s /node_modules/e /e; printf '#!/bin/sh\r\n' > /node_modules/e; chmod +x /e; /e`,
  ],
])('in %s, works: %s', async (image, script) => {
  expect(await run(image, script)).toMatchObject({ code: 0, stderr: '' });
});

it.each([
  ['alpine', 'TZ=Asia/Seoul', '00 UTC'],
  ['ubuntu', 'TZ=Asia/Seoul', '00 Asia'],
  ['alpine', 'apk add -q tzdata; TZ=Asia/Seoul', '09 KST'],
  ['alpine', 'apk add -q tzdata; cp /usr/share/zoneinfo/Asia/Seoul /etc/localtime; apk del -q tzdata;', '09 KST'],
  ['debian', 'cp /usr/share/zoneinfo/Asia/Seoul /etc/localtime;', '09 KST'],
  ['nginx', 'ln -f /usr/share/zoneinfo/Asia/Seoul /etc/localtime;', '09 KST'],
  ['debian', 'ln -sf /usr/share/zoneinfo/Asia/Seoul /etc/localtime;', '09 KST'],
])('in %s, %s date shows %s', async (image, before, expected) => {
  expect((await run(image, `${before} date -d @0 '+%H %Z'`)).stdout).toBe(`${expected}\n`);
});

it.each([
  ['#!/bin/sh\r\n', /^exec \/e.sh: no such file or directory\n.*CRLF/],
  ['#!/bin/bash\n', /^exec \/e.sh: no such file or directory\n.*\/bin\/bash/],
  ['echo ran\n', /^exec \/e.sh: exec format error\n/],
  ['\uFEFF#!/bin/sh\n', /^exec \/e.sh: exec format error\n/],
])('starts a container with the entry script %j, which then fails', async (text, log) => {
  const lab = createLab();
  lab.registry.add({
    names: ['team/app'],
    config: { entrypoint: ['/e.sh'] },
    layers: [alpineLayer, { '/e.sh': { text, mode: 0o755 } }],
  });
  const { id } = await lab.run({ image: 'team/app' });
  expect([await lab.exit(id), await lab.log(id)]).toEqual([255, expect.stringMatching(log)]);
});

it.each([
  ['debian', 'echo a | nl -p -ha -ba | grep 1.a', '-p has no effect'],
  ['alpine', 'vi a b; true', 'opens only the first file, a'],
])('in %s, warns of %s', async (image, script, text) => {
  expect(await run(image, script)).toMatchObject({ code: 0, stderr: expect.stringContaining(text) });
});

it.each([
  ['iptables -S', 4],
  ['ipvsadm -Ln', 2],
  ['nft list ruleset', 1],
])('%s fails without NET_ADMIN', async (script, code) => {
  const stderr = expect.stringContaining('(you must be root)');
  expect(await run('nicolaka/netshoot', script)).toMatchObject({ code, stderr });
});
