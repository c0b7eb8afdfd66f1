import { describe, expect, it } from 'vitest';
import { encodeText } from '../../src/base/index.ts';
import { createSimulatedLab, readText } from '../nodes/containers/lab.ts';

/** Runs a script beside Prometheus, outside of any cluster, as under `docker run`. Resolves with all that is written. */
async function play(script: string, config = '', image = 'prom/prometheus'): Promise<string> {
  const lab = createSimulatedLab();
  const files = new Map([['a.yml', encodeText(config)]]);
  const { id, sandbox } = await lab.run({
    image,
    command: ['sh', '-c', script],
    mounts: [{ containerPath: '/in', readOnly: true, files }],
  });
  await lab.clock.advance(30_000);
  const log = await readText(lab.runtime.readLog(id, { follow: false, timestamps: false }));
  await lab.runtime.removePodSandbox(sandbox.id);
  return log.replace(/^time=\S+ /gm, '');
}

describe('the image prom/prometheus', () => {
  it("says first that it is the lab's, and what has no effect", async () => {
    const config = 'remote_write: [{url: a}]\nscrape_configs: [{job_name: a, kubernetes_sd_configs: [{role: pod}]}]';
    const script =
      'prometheus --config.file /in/a.yml --web.console.libraries=/a & sleep 1; kill -HUP $!; sleep 1; kill $!; wait $!; echo $?';
    expect(await play(script, config, 'quay.io/prometheus/prometheus:v2.53.5')).toMatchInlineSnapshot(`
      "level=INFO msg="This is the lab's own Prometheus. Its files of samples have their own format, and it sends nothing to an Alertmanager or to remote storage" version=2.53.5
      level=WARN msg="These flags have no effect in the lab" flags=--web.console.libraries
      level=INFO msg="Start listening for connections" component=web address=0.0.0.0:9090
      level=INFO msg="Loading configuration file" filename=/in/a.yml
      level=WARN msg="The lab's Prometheus does not have remote_write, so this field has no effect"
      level=ERROR msg="Cannot create service discovery" err="unable to load in-cluster configuration, KUBERNETES_SERVICE_HOST and KUBERNETES_SERVICE_PORT must be defined" type=kubernetes config=a
      level=INFO msg="Completed loading of configuration file" filename=/in/a.yml
      level=INFO msg="Server is ready to receive web requests."
      level=INFO msg="Loading configuration file" filename=/in/a.yml
      level=WARN msg="The lab's Prometheus does not have remote_write, so this field has no effect"
      level=ERROR msg="Cannot create service discovery" err="unable to load in-cluster configuration, KUBERNETES_SERVICE_HOST and KUBERNETES_SERVICE_PORT must be defined" type=kubernetes config=a
      level=INFO msg="Completed loading of configuration file" filename=/in/a.yml
      level=INFO msg="See you next time!"
      0
      "
    `);
  });

  it('finds its samples again after a kill, but only in the same data folder', async () => {
    const config =
      "global: {scrape_interval: 1s}\nscrape_configs: [{job_name: a, static_configs: [{targets: ['localhost:9090']}]}]";
    const script = `run() {
  prometheus --config.file=/in/a.yml --storage.tsdb.path=$1 2>/dev/null & sleep 3
  wget -qO- "localhost:9090/api/v1/query?query=up&time=$first" | grep -c '"value"'
  kill -9 $!; wait; sleep 2
}
first=$(($(date +%s) + 2)); run a; run a; truncate -s -3 a/samples-00000001; run a; run b`;
    expect((await play(script, config)).match(/^\d$/gm)).toEqual(['1', '1', '1', '0']);
  });

  it('ends with 2 if a flag or its file is wrong', async () => {
    const script = 'prometheus --config-file=a; echo $?; prometheus --log.level=error 2>&1 | tail -1';
    expect(await play(script)).toMatchInlineSnapshot(`
      "prometheus: error: unknown long flag '--config-file'
      2
      level=ERROR msg="Error loading config (--config.file=prometheus.yml)" err="open prometheus.yml: no such file or directory"
      "
    `);
  });

  it('says in the words of Go why a target is down', async () => {
    const config = `global: {scrape_interval: 5s}
scrape_configs:
  - {job_name: a, static_configs: [{targets: ['localhost:9090', 'localhost:1', 'nobody:80', '10.244.1.99:80']}]}
  - {job_name: b, static_configs: [{targets: ['localhost:9090']}], metrics_path: /none}
  - {job_name: c, static_configs: [{targets: ['localhost:9090']}], metrics_path: /graph}
  - {job_name: d, static_configs: [{targets: ['localhost:9090']}], scheme: https}
  - {job_name: e, static_configs: [{targets: ['localhost:9090']}], sample_limit: 1}
  - {job_name: f, static_configs: [{targets: ['localhost:9090']}], bearer_token_file: token}`;
    const script = `prometheus --config.file=/in/a.yml 2>/dev/null & sleep 15
wget -qO- localhost:9090/api/v1/targets | grep -o '"lastError":".[^{]*","lastScrape"' | sed 's/.lastError...//; s/","last.*//'`;
    expect(await play(script, config)).toMatchInlineSnapshot(`
      "Get \\"http://localhost:1/metrics\\": dial tcp 127.0.0.1:1: connect: connection refused
      Get \\"http://nobody:80/metrics\\": dial tcp: lookup nobody on 10.96.0.10:53: no such host
      Get \\"http://10.244.1.99:80/metrics\\": dial tcp 10.244.1.99:80: connect: no route to host
      server returned HTTP status 404 Not Found
      received unsupported Content-Type \\"text/html; charset=utf-8\\" and no fallback_scrape_protocol specified for target
      Get \\"https://localhost:9090/metrics\\": http: server gave HTTP response to HTTPS client
      sample limit exceeded
      unable to read authorization credentials file token: open /in/token: no such file or directory
      "
    `);
  });
});
