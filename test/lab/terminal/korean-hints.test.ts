import { expect, it } from 'vitest';
import { argumentsHint, fileHint } from '../../../src/formats/index.ts';
import type { Holds } from '../../../src/lab/cluster/control-planes/holds.ts';
import { outageText } from '../../../src/lab/cluster/control-planes/outage.ts';
import { koreanHints, koreanRemedies } from '../../../src/lab/terminal/tools/korean-hints.ts';
import { withKoreanHints } from '../../../src/lab/terminal/tools/translate-hints.ts';
import type { Output } from '../../../src/tools/shared/index.ts';
import { readAll } from '../../kubernetes/health/declarations.ts';

function shown(data: string | Uint8Array = '', command = 'ssh', isTerminal = true): unknown {
  const written: unknown[] = [];
  const output = { isTerminal, write: (each: unknown) => written.push(each) } as unknown as Output;
  void withKoreanHints({ output, errors: output }, command.split(' ')).output.write(data);
  return written[0];
}

const outage = outageText({ missing: 'etcd' } as Holds, 'node-1');

it('translates the advice, and leaves the words of the original', () => {
  expect(shown(`Error from server: ${outage}`)).toMatchInlineSnapshot(
    `"Error from server: API 서버가 멈춰 있습니다. node-1에서 etcd가 동작하지 않습니다. 원인을 보려면 ssh node-1 명령으로 접속해 crictl ps -a를 실행하세요. 노드 설정을 복구하려면: drydock repair-nodes"`,
  );
  expect(shown(argumentsHint(['\u2013n']))).toMatchInlineSnapshot(
    `"힌트: 인자 "–n"에 웹 페이지나 PDF에서 딸려 온 듯한 특수 문자(\\u2013)가 있습니다. 그 자리에 "-" 또는 "--" 기호를 직접 입력하세요."`,
  );
  expect(shown(fileHint('a:\n\u200bb: 1', 'a.yaml'))).toMatchInlineSnapshot(
    `"힌트: a.yaml의 2번째 줄에 웹 페이지나 PDF에서 딸려 온 듯한 특수 문자(\\u200b)가 있습니다. 그 문자를 지우세요."`,
  );
});

it('leaves pipes, logs, JSON and binary data alone', () => {
  const [bytes, remedy] = [Buffer.from(`\xff${outage}`, 'latin1'), 'Delete other pods, or add a node.'];
  expect([shown(outage, 'ssh', false), shown(outage, 'kubectl logs web'), shown(bytes)]).toEqual([
    outage,
    outage,
    bytes,
  ]);
  expect(shown(remedy, 'kubectl get schedulingdecisions -o json')).toBe(remedy);
  expect(shown(remedy, 'kubectl get schedulingdecisions -o wide')).toBe('다른 파드를 지우거나 노드를 추가하세요.');
});

it('translates a remedy with quotation marks inside a JSON string too', () => {
  const remedy = JSON.stringify('n1 is cordoned. "kubectl uncordon n1" opens it again.');
  expect(JSON.parse(String(shown(remedy, 'kubectl get schedulingdecision a -o jsonpath-as-json={..remedy}')))).toBe(
    'n1은 cordon 상태입니다. "kubectl uncordon n1" 명령으로 풀 수 있습니다.',
  );
});

it('has each hint that the nodes, kubeadm, kubectl and docker write', () => {
  const source = ['nodes', 'lab/cluster', 'tools/kubectl', 'tools/docker'].flatMap((part) => readAll(`src/${part}`));
  const hints = [...source.join('\n').matchAll(/(?<=['"`]|\\n)hint: .*(?=['"`])/g)].map(([hint]) => hint);
  expect(hints.length).toBeGreaterThan(20);
  expect(hints.filter((hint) => !String(shown(hint)).startsWith('힌트: '))).toEqual([]);
});

it('has no sentence that the source has lost', () => {
  const parts = ['base', 'formats', 'nodes', 'lab', 'tools', 'control-plane/scheduler'];
  const source = parts
    .flatMap((part) => readAll(`src/${part}`))
    .filter((file) => !file.includes('const koreanHints'))
    .join('\n');
  const joinedInCode = /\{\d\}|a pod with |A nominated pod|Type | in its place\.|있습니다\. Delete it\./;
  const pieces = [...koreanHints, ...koreanRemedies].flatMap(([english]) => english.split(joinedInCode));
  expect(pieces.filter((piece) => !source.includes(piece))).toEqual([]);
});
