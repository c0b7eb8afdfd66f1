// What the random lines of test/lab/terminal/differential don't reach, and the worst losses, for machines that skip those.
import { expect, it } from 'vitest';
import { concatBytes, encodeBase64, writeTarHeader } from '../../../src/base/index.ts';
import { createSimulatedLab } from '../../nodes/containers/lab.ts';

async function outputOf(script: string): Promise<string> {
  const lab = createSimulatedLab();
  const { id, sandbox } = await lab.run({ image: 'debian', stdin: true, workingDir: '/srv' });
  let output: string | undefined;
  void lab.exec(id, ['bash', '-c', `echo A >a; ${script}`]).then(({ stdout }) => (output = stdout));
  while (output === undefined) await lab.clock.advance(100);
  await lab.runtime.removePodSandbox(sandbox.id);
  return output;
}

it.each([
  ['gzip a; gunzip -f a.gz; gunzip -f a.gz || cat a', 'A\n'],
  ['seq 9999 | gzip | head -c 9000 >a.gz; gunzip -f a.gz || cat a; ls -A', 'A\na\na.gz\n'],
  ['{ gzip -c a a; head -c 99999 /dev/zero; } | zcat && echo ok', 'A\nA\nok\n'],
  ['yes | gzip | head -c 1 | wc -c', '1\n'],
  ['tar czf a || tar cf a typo || tar cf a -C typo . || cat a', 'A\n'],
  ['tar cf t a; echo mine >a; tar xkf t || cat a', 'mine\n'],
  ['seq 999 >a; tar cf t a; echo mine >a; head -c 2000 t | tar x || cat a', 'mine\n'],
  ['tar cf t /srv/a; tar cPf u /srv/a; rm a; tar xf t; tar xPf u; cat srv/a a', 'A\nA\n'],
  ['sort -o a typo || uniq typo a || shuf -o a typo || dd if=typo of=a || dd if=a of=a || cat a', 'A\n'],
  ['echo A >>a; uniq a a; cat a', 'A\n'],
  ['sed p a >>a; awk 1 a >>a; tee -a a <a >/dev/null; wc -l <a', '12\n'],
  ['sed -i s/A/b/d a || cat a', 'A\n'],
  ['seq 2 >b; sed -i 1q a b; cat b', '1\n2\n'],
  ['mkdir d; sed -i s/A/B/ d typo a || cat a', 'B\n'],
  ["printf '3\\n2\\n1\\n' | { sed -u 1q; sort; }", '3\n1\n2\n'],
  ["printf '한\\1 글!\\n' | LANG=C.UTF-8 sed 's/[^[:print:]]//g;p;s/\\W//g'", '한 글!\n한글\n'],
  ["printf '0\\n\\n' | awk '$0 != \"\"'", '0\n'],
  ['head -c 5000000 /dev/zero | tail -n 1 | wc -c', '5000000\n'],
  ['tail -f -s 0.2 a & sleep 0.3; mv a b; echo B >>b; sleep 0.3; kill $!', 'A\nB\n'],
  ['tail -F a & sleep 2; mv a b; echo new >a; sleep 2; kill $!', 'A\nnew\n'],
  ['tee /dev/full b <a >/dev/null || cat b', 'A\n'],
])('%s', async (script, output) => {
  expect(await outputOf(script)).toBe(output);
});

it.each(['0', '2'])('tar writes no member of type %s through a link of the same archive', async (flag) => {
  const link = { name: 'up', flag: '2', target: '..', sizeBytes: 0, mode: 0o644, modifiedMs: 0 };
  const archive = concatBytes([link, { ...link, name: 'up/a', flag }].map((header) => writeTarHeader(header, 'gnu')));
  expect(await outputOf(`mkdir d; echo ${encodeBase64(archive)} | base64 -d | tar x -C d || cat a`)).toBe('A\n');
});
