// Records what the real programs say: node test/monitoring/record.ts [FOLDER]
// The prometheus on the PATH needs Kubernetes discovery, which Debian's build lacks.
// FOLDER has the /metrics of real components that have run a Job and seen a claim, in apiserver.txt,
// controller-manager.txt, scheduler.txt and etcd.txt.
import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { shapesOf } from './shapes.ts';

const testdata = (name: string) => new URL(`testdata/${name}`, import.meta.url);
const folder = temporaryFolder();
const complaints = readFileSync(testdata('wrong-configs.txt'), 'utf8')
  .split('---\n')
  .map((text) => {
    writeFileSync(path.join(folder, 'a.yml'), text);
    const flags = ['--config.file=a.yml', '--log.format=json'];
    const { stderr } = spawnSync('prometheus', flags, { cwd: folder, encoding: 'utf8', timeout: 10_000 });
    return `${JSON.parse(stderr.trim().split('\n').at(-1) ?? '').err.replace('parsing YAML file a.yml: ', '')}\n`;
  });
writeFileSync(testdata('wrong-configs.out'), complaints.join('---\n'));

const [, , dumps] = process.argv;
if (dumps !== undefined) {
  const lines = ['apiserver', 'controller-manager', 'scheduler', 'etcd'].flatMap((component) =>
    [...shapesOf(readFileSync(path.join(dumps, `${component}.txt`), 'utf8'))]
      .filter(([name]) => !name.startsWith('go_'))
      .map(([name, shape]) => `${component} ${name} ${shape}\n`),
  );
  writeFileSync(testdata('real-families.txt'), lines.join(''));
}
