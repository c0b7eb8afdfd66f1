// An image lacks what its original lacks. The errors are those of Alpine's and the busybox image's BusyBox, and of apt.
import { expect, it } from 'vitest';
import { createLab } from '../nodes/containers/lab.ts';

async function run(image: string, script: string) {
  const lab = createLab();
  const { id } = await lab.run({ image, command: ['sleep', '1000'] });
  return lab.exec(id, ['sh', '-c', script]);
}

const install = 'apt-get update >/dev/null; apt-get install -y';

it.each([
  ['alpine', 'echo YQ== | base64 --decode', 1, /^base64: unrecognized option: decode\n.*apk add coreutils\n$/],
  ['alpine', 'grep -r --include=passwd root /etc', 2, /^grep: unrecognized option: include/],
  ['alpine', 'apk add -q coreutils; grep -3 root /etc/passwd', 2, /^grep: unrecognized option: 3/],
  ['alpine', 'apk add -q grep; apk del -q grep; grep -P a /etc/passwd', 2, /^grep: unrecognized option: P/],
  ['busybox', 'ps -aux', 1, /^ps: invalid option -- 'u'/],
  ['busybox', 'ps -o pid,%mem', 1, /^ps: bad -o argument '%mem'/],
  ['busybox', 'du --max-depth=0 /etc', 1, /^du: unrecognized option '--max-depth/],
  ['busybox', 'find /etc -iregex a', 1, /^find: unrecognized: -iregex/],
  ['busybox', 'dd if=/dev/null status=progress', 1, /^dd: invalid argument 'progress' to 'status'/],
  ['alpine:3.17', 'sort -h /etc/passwd', 2, /^sort: unrecognized option: h/],
  ['redis:7', 'pgrep sleep', 127, /^sh: 1: pgrep: not found\n$/],
  ['nginx', '/bin/ps', 127, /^sh: 1: \/bin\/ps: not found\n$/],
  ['python:slim', 'command -v free || which top || env kill 1', 127, /No such file/],
  ['debian:12', `${install} python`, 100, /^E: Package 'python' has no installation candidate\n/],
  ['debian:12', `${install} netcat`, 100, /^E: Package 'netcat' has no installation candidate\n/],
  ['debian:12', `${install} curl libpg-dev`, 100, /^E: Unable to locate package libpg-dev\n/],
  ['debian:12', `${install} python3.9`, 100, /python3\.9/],
  ['debian:13', `${install} software-properties-common`, 100, /software-properties-common/],
  ['python:3.12-slim', `${install} mysql-client`, 100, /'mysql-client' has no installation candidate/],
  ['ubuntu:24.04', `${install} netcat`, 100, /'netcat' has no installation candidate/],
  ['alpine', 'apk add python', 1, /python \(no such package\)/],
])('in %s, `%s` fails', async (image, script, code, error) => {
  expect(await run(image, script)).toMatchObject({ code, stderr: expect.stringMatching(error) });
});

it.each([
  ['alpine', 'apk add -q grep coreutils; echo YQ== | base64 --decode | grep -P --count "\\w"'],
  ['alpine', 'apk add -q procps; ps -p 1 -o %mem'],
  ['alpine', 'sort -h /etc/passwd && ps aux && ps -ef && head -1 /etc/passwd && ls --color=auto'],
  ['alpine', 'base64 --help | grep -w -e -d && ! base64 --help | grep -e --decode'],
  ['redis:7', `${install} procps && pgrep sleep`],
  ['debian', 'printf "#!/bin/sh\\n" > /usr/bin/ps; ps'],
  ['ubuntu', 'ps'],
  ['bitnami/kubectl', 'ps'],
  ['debian:11', `${install} python netcat`],
  ['debian:12', `${install} netcat-openbsd default-mysql-client libpq-dev libgl1-mesa-glx libz-dev python3.11`],
  ['debian:12', `${install} libglib2.0`],
  ['node:20', `${install} software-properties-common`],
  ['ubuntu:22.04', `${install} netcat mysql-client`],
  ['debian:12', `echo deb https://example.org/debian all main >> /etc/apt/sources.list; ${install} helm`],
  ['node:10-alpine', 'apk add python'],
])('in %s, `%s` works', async (image, script) => {
  expect(await run(image, script)).toMatchObject({ code: 0, stderr: '' });
});
