// Writes facts.json from upstream's Go source. See docs/kubernetes-version.md.
import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { exitWithError } from './command.ts';
import { factsFile } from './facts.ts';
import { readFacts } from './facts/read-facts.ts';
import { root } from './root.ts';

const [checkout, version = '', ...rest] = process.argv.slice(2);
if (checkout === undefined || !/^v1\.\d+\.\d+/.test(version) || rest.length > 0)
  exitWithError('Usage: npm run facts -- CHECKOUT VERSION, such as: npm run facts -- ../kubernetes v1.36.1');

try {
  const facts = readFacts(path.resolve(process.env['INIT_CWD'] ?? '.', checkout));
  const json = JSON.stringify({
    source: `Kubernetes ${version}: k8s.io/api, k8s.io/apimachinery, k8s.io/apiextensions-apiserver and k8s.io/kube-aggregator, facts of the Go types without prose`,
    format: 'types: name -> fields [JSON name or null where inlined, Go type, protobuf number (0: none), what else]',
    ...facts,
  });
  const biome = ['node_modules/@biomejs/biome/bin/biome', 'format', `--stdin-file-path=${factsFile}`];
  writeFileSync(path.join(root, factsFile), execFileSync(process.execPath, biome, { cwd: root, input: json }));
  console.log(`Wrote ${Object.keys(facts.types).length} types to ${factsFile}`);
} catch (error) {
  exitWithError(error);
}
