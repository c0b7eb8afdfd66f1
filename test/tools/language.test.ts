// @module-tag core
// @module-tag isolated
import { expect, it, vi } from 'vitest';
import { createServerTranslator } from '../../src/base/index.ts';
import { korean as bundle } from '../../src/base/korean.ts';
import { translateEvent } from '../../src/formats/messages/index.ts';
import type { Holds } from '../../src/lab/cluster/control-planes/holds.ts';
import { outageText } from '../../src/lab/cluster/control-planes/outage.ts';
import { runSsh } from '../../src/tools/kubectl/ssh.ts';
import { type Machine, relaying, withLanguage } from '../../src/tools/shared/index.ts';
import { RunLog } from '../../src/tools/workflow/run/run-log.ts';
import { commandTrees } from './command-trees.ts';
import { createFakeMachine } from './kubectl/fake-machine.ts';

async function openTerminal(changes: Partial<Machine> = {}, isTerminal = true) {
  const written: (string | Uint8Array)[] = [];
  const fake = createFakeMachine();
  const output = { ...fake.output, isTerminal, write: async (data: string | Uint8Array) => void written.push(data) };
  const environment = { DRYDOCK_LANGUAGE: 'ko' };
  return { written, machine: await withLanguage({ ...fake, environment, output, errors: output, ...changes }) };
}

async function run(line: string, ...options: Parameters<typeof openTerminal>): Promise<string> {
  const { machine, written } = await openTerminal(...options);
  const [tool, ...args] = line.split(' ');
  await commandTrees.find(({ name }) => name === tool)?.main(machine, args, async () => false);
  return written.map((data) => Buffer.from(data).toString()).join('');
}

it.each([
  ['docker ps --nope', 'unknown flag: --nope', "힌트: 내장 docker는 'docker ps --help'에 나오는 옵션만 지원합니다."],
  ['docker run --gpus all nginx', '--gpus', '실습 환경에서 효과가 없습니다. 컨테이너에 컴퓨터의 장치를'],
  ['docker build -o type=tar .', 'docker save', '실습 환경의 빌더는'],
  ['docker ps', 'drydock up', '실습 환경을 찾지 못했습니다'],
  [
    'kubectl \u2013n',
    'unknown command',
    '힌트: 인자 "–n"에 웹 페이지나 PDF에서 딸려 온 듯한 특수 문자(긴 줄표, \\u2013)',
  ],
  ['helm repo update', 'Error: no repositories found.', '힌트: 저장소를 추가하려면: helm repo add NAME URL'],
  ['etcdctl get a', 'Error: ', '실습 환경이 실행 중이 아닙니다'],
])("%s keeps the original's words, and has a Korean hint only on a Korean terminal", async (line, original, hint) => {
  const korean = await run(line);
  expect(korean).toContain(original);
  expect(korean).toContain(hint);
  const english = await run(line, { environment: {} });
  expect(english).not.toMatch(/[가-힣]/);
  expect(await run(line, {}, false)).toBe(english);
});

it('has in Korean why a flag is not simulated', () => {
  const withReasons = commandTrees.filter(({ name }) => name !== 'minikube' && name !== 'kind');
  const flags = withReasons.flatMap(({ commands }) => commands.flatMap((command) => Object.values(command.flags)));
  const reasons = flags.flatMap(({ unused }) => (unused?.warns ? unused.reason : []));
  expect(reasons.length).toBeGreaterThan(20);
  expect(reasons.filter((reason) => !Object.hasOwn(bundle, reason))).toEqual([]);
});

it("follows the user's locale, but not that of an image", async () => {
  const environment = { LANG: 'ko_KR.UTF-8' };
  expect(await run('helm repo update', { environment })).toContain('힌트');
  expect(await run('helm repo update', { environment, isContainer: true })).toContain('Hint');
  expect(await run('helm repo update', { environment: { ...environment, DRYDOCK_LANGUAGE: 'en' } })).toContain('Hint');
});

it("translates the server's hints in errors and in relayed text, but not in other output or binary data", async () => {
  const { machine, written } = await openTerminal();
  const outage = `Error from server: ${outageText({ missing: 'etcd' } as Holds, 'node-1')}`;
  const binary = Buffer.from(`\xff${outage}`, 'latin1');
  await machine.errors.write(outage);
  await relaying(machine.output, 'server').write(Buffer.from(outage));
  await relaying(machine.output, 'server').write(binary);
  await machine.output.write(outage);
  const korean = expect.stringMatching(
    /^Error from server: API 서버가 멈춰 있습니다. node-1에서 etcd가 .*repair-nodes$/,
  );
  expect(written).toEqual([korean, korean, binary, outage]);
});

it("translates the runner's lines in a workflow's log, but not a step's script or output", async () => {
  const translate = createServerTranslator(bundle);
  const inKorean: boolean[] = [];
  const log = new RunLog((event) => inKorean.push(/[가-힣]/.test(JSON.stringify(translateEvent(event, translate))))).of(
    {},
  );
  const text = "The version '2' was not found.";
  log.say(text);
  log.annotate('error', text);
  log.say(`echo ${text}`, 'command');
  await log.print(1, `${text}\n::error::${text}\n`);
  expect(inKorean).toEqual([true, true, false, false, false]);
});

it("tells a node's shell the language of the locale", async () => {
  const fake = createFakeMachine({ environment: { LANG: 'ko_KR.UTF-8' } });
  const openSocket = vi.fn(() => Promise.reject(new Error('no socket')));
  await runSsh({ ...fake, connect: (server) => ({ ...fake.connect(server), openSocket }) }, ['node-1']);
  expect(JSON.stringify(openSocket.mock.calls)).toContain('language=ko');
});
