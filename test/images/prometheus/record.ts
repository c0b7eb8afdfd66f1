// Records the answers of the prometheus and promtool on the PATH: node test/images/prometheus/record.ts
import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { realAnswer, recordedRequests, testdata } from './answers.ts';
import { realVersion, startRealPrometheus } from './real-prometheus.ts';
import { testSeries } from './samples.ts';

const real = await startRealPrometheus(testSeries());
const lines = [JSON.stringify(['version', realVersion()])];
for (const request of Object.values(recordedRequests()).flat())
  lines.push(JSON.stringify([request, await realAnswer(real.url, request)]));
await real.stop();
writeFileSync(testdata('answers.jsonl'), `${lines.join('\n')}\n`);

const folder = temporaryFolder();
const complaints = readFileSync(testdata('wrong-rules.txt'), 'utf8')
  .split('---\n')
  .map((text) => {
    writeFileSync(path.join(folder, 'rules.yml'), text);
    return spawnSync('promtool', ['check', 'rules', 'rules.yml'], { cwd: folder, encoding: 'utf8' }).stderr.replace(
      '  FAILED:\n',
      '',
    );
  });
writeFileSync(testdata('wrong-rules.out'), complaints.join('---\n'));
