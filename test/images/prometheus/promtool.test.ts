import { describe, expect, it } from 'vitest';
import { createSimulatedWorld } from '../../../src/platform/simulated/index.ts';
import { createLab, filesMount } from '../../nodes/containers/lab.ts';

const files = {
  'prometheus.yml': 'rule_files: [rules.yml]\n',
  'rules.yml': 'groups:\n- name: g\n  rules:\n  - {record: answer, expr: 6 * 7, labels: {of: all}}\n',
  'lost.yml': 'rule_files: [no.yml]\n',
  'wrong.yml': 'groups:\n- name: g\n  rules:\n  - {alert: A, expr: rate(up)}\n',
};

/** Runs a script in the image's container, beside its Prometheus. Returns what it prints, without the times of now. */
async function inImage(script: string): Promise<string> {
  const world = createSimulatedWorld(1);
  const lab = createLab({ world });
  const command = ['/bin/prometheus', '--config.file=/given/prometheus.yml'];
  const { id } = await lab.run({ image: 'prom/prometheus', command, mounts: [filesMount('/given', files)] });
  let output: string | undefined;
  void lab.exec(id, ['sh', '-c', `exec 2>&1; sleep 1; cd /given; ${script}`]).then(({ stdout }) => {
    output = stdout;
  });
  await world.clock.advanceUntil(() => output !== undefined, 30_000);
  return output?.replace(/\d{9,}(\.\d+)?/g, 'NOW') ?? '';
}

describe('promtool in the image prom/prometheus', () => {
  it('prints the result of a query as the real one does', async () => {
    expect(
      await inImage(`q() { promtool query instant http://localhost:9090 "$@" || echo "exit $?"; }
q answer; q 'answer[30s]'; q --time 5 1e-7; q -o json --time=5 'vector(1)'; q missing; q 'sum('; q; q a b
promtool query instant http://localhost:1 up`),
    ).toBe(`answer{of="all"} => 42 @[NOW]
answer{of="all"} =>
42 @[NOW]
scalar: 0.0000001 @[5]
[{"metric":{},"value":[5,"1"]}]

query error: bad_data: invalid parameter "query": 1:5: parse error: unclosed left parenthesis
exit 1
promtool: error: required argument 'expr' not provided, try --help
exit 1
promtool: error: unexpected b, try --help
exit 1
query error: Get "http://localhost:1/api/v1/query?query=up": dial tcp 127.0.0.1:1: connect: connection refused
`);
  });

  it('checks the configuration and rules, and names what it does not have', async () => {
    expect(
      await inImage(`p() { promtool "$@" || echo "exit $?"; }
p check config prometheus.yml lost.yml; p check rules wrong.yml; p check rules no.yml; p test rules a; p | head -n 1`),
    ).toBe(`Checking prometheus.yml
  SUCCESS: 1 rule files found
 SUCCESS: prometheus.yml is valid prometheus config file syntax

Checking rules.yml
  SUCCESS: 1 rules found

Checking lost.yml
  FAILED: "no.yml" does not point to an existing file

exit 1
Checking wrong.yml
  FAILED:
wrong.yml: 4:22: group "g", rule 1, "A": could not parse expression: 1:6: parse error: expected type range vector in call to function "rate", got instant vector

exit 1
promtool: error: path 'no.yml' does not exist, try --help
exit 1
promtool: error: the lab's promtool does not have "test rules", try --help
exit 1
Usage: promtool COMMAND
`);
  });
});
