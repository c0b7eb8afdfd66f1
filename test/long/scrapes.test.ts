// The real Prometheus on the PATH scrapes a real lab, and finds the same targets in it as the lab's own.
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { parse, parseAllDocuments, stringify } from 'yaml';
import { freePort } from '../images/prometheus/real-prometheus.ts';
import { needsPrograms } from '../support/needs.ts';
import { mergePatch } from '../support/load-client.ts';
import { type LongLab, startLab } from './lab.ts';

const stack = readFileSync(new URL('../../media/monitoring/stack.yaml', import.meta.url), 'utf8');
const patience = { timeout: 90_000, interval: 1000 };
const monitoring = '/api/v1/namespaces/monitoring';
const labPrometheus = `${monitoring}/services/prometheus:9090/proxy`;
const roles = ['pod', 'node', 'service', 'endpoints', 'endpointslice'];
const rbac = 'rbac.authorization.k8s.io';
const outsider = `
{apiVersion: v1, kind: ServiceAccount, metadata: {name: outside, namespace: monitoring}}
---
apiVersion: ${rbac}/v1
kind: ClusterRole
metadata: {name: outside}
rules:
  - {nonResourceURLs: [/metrics], verbs: [get]}
  - {apiGroups: [""], resources: [nodes/proxy, services/proxy], resourceNames: [node-2, "prometheus:9090"], verbs: [get]}
---
apiVersion: ${rbac}/v1
kind: ClusterRoleBinding
metadata: {name: outside}
roleRef: {apiGroup: ${rbac}, kind: ClusterRole, name: outside}
subjects: [{kind: ServiceAccount, name: outside, namespace: monitoring}]`;

describe('with prometheus and promtool on the PATH', needsPrograms('prometheus', 'promtool'), () => {
  let lab: LongLab;
  let server: string;
  let caFile: string;
  const labQuery = async (query: string) =>
    JSON.parse(await lab.client.text('GET', `${labPrometheus}/api/v1/query?query=${encodeURIComponent(query)}`)).data
      .result;

  beforeAll(async () => {
    lab = await startLab();
    const { cluster } = parse(readFileSync(lab.kubeconfig, 'utf8')).clusters[0];
    server = cluster.server;
    caFile = path.join(lab.folder, 'ca.crt');
    writeFileSync(caFile, Buffer.from(cluster['certificate-authority-data'], 'base64'));
    for (const document of parseAllDocuments(`${stack}---${outsider}`)) {
      const body = document.toJS();
      const scope = body.metadata.namespace === undefined ? '' : '/namespaces/monitoring';
      const root = body.apiVersion === 'v1' ? '/api/v1' : `/apis/${body.apiVersion}`;
      await lab.client.send('POST', `${root}${scope}/${body.kind.toLowerCase()}s`, body);
    }
    await vi.waitFor(async () => expect(await labQuery('sum(up) == 14')).toHaveLength(1), patience);
  });

  async function loginAs(account: string) {
    const answer = await lab.client.text('POST', `${monitoring}/serviceaccounts/${account}/token`, { spec: {} });
    return { authorization: { credentials: JSON.parse(answer).status.token }, tls_config: { ca_file: caFile } };
  }

  /** Returns how to ask its API. The answer is undefined until it runs, and 'ended' if it has refused its file. */
  async function startReal(jobs: readonly object[]) {
    const folder = mkdtempSync(path.join(lab.folder, 'real-'));
    writeFileSync(
      path.join(folder, 'prometheus.yml'),
      stringify({ global: { scrape_interval: '5s' }, scrape_configs: jobs }),
    );
    const address = `127.0.0.1:${await freePort()}`;
    const flags = ['--config.file=prometheus.yml', '--storage.tsdb.path=data', `--web.listen-address=${address}`];
    const child = spawn('prometheus', flags, { cwd: folder, stdio: 'ignore' });
    const ended = once(child, 'exit');
    onTestFinished(async () => void (child.kill() && (await ended)));
    return async (below: string) => {
      if (child.exitCode !== null) return 'ended';
      const response = await fetch(`http://${address}/api/v1/${below}`).catch(() => undefined);
      return response?.ok === true ? JSON.parse(await response.text()).data : undefined;
    };
  }

  it("promtool finds only upstream's own faults in the texts of the API server, a kubelet, etcd, the DNS and the exporters", async () => {
    const dns = await lab.client.text('GET', '/api/v1/namespaces/kube-system/pods?labelSelector=k8s-app%3Dkube-dns');
    const paths = [
      '/metrics',
      ...['', '/resource', '/cadvisor'].map((below) => `/api/v1/nodes/node-1/proxy/metrics${below}`),
      ...['etcd-node-1:2381', `${JSON.parse(dns).items[0].metadata.name}:9153`].map(
        (pod) => `/api/v1/namespaces/kube-system/pods/${pod}/proxy/metrics`,
      ),
      `${monitoring}/services/kube-state-metrics:8080/proxy/metrics`,
      `${labPrometheus}/metrics`,
    ];
    const complaints: string[] = [];
    for (const one of paths) {
      const { stderr } = spawnSync('promtool', ['check', 'metrics'], {
        input: await lab.client.text('GET', one),
        encoding: 'utf8',
      });
      complaints.push(...stderr.split('\n').filter((line) => line !== ''));
    }
    // These names are upstream's.
    expect(complaints).toMatchInlineSnapshot(`
        [
          "apiserver_flowcontrol_latest_s metric names should not contain abbreviated units",
          "etcd_debugging_mvcc_keys_total non-counter metrics should not have "_total" suffix",
          "etcd_server_proposals_applied_total non-counter metrics should not have "_total" suffix",
          "etcd_server_proposals_committed_total non-counter metrics should not have "_total" suffix",
        ]
      `);
  });

  it('it scrapes through the API server what its token allows, also without discovery', async () => {
    const common = {
      scheme: 'https',
      ...(await loginAs('outside')),
      static_configs: [{ targets: [new URL(server).host] }],
    };
    const ask = await startReal([
      { ...common, job_name: 'own-apiserver' },
      { ...common, job_name: 'own-allowed', metrics_path: '/api/v1/nodes/node-2/proxy/metrics/cadvisor' },
      { ...common, job_name: 'own-forbidden', metrics_path: '/api/v1/nodes/node-3/proxy/metrics/cadvisor' },
      {
        ...common,
        job_name: 'own-federate',
        metrics_path: `${labPrometheus}/federate`,
        honor_labels: true,
        params: { 'match[]': ['{job=~".+"}'] },
      },
    ]);
    const value = async (query: string) => (await ask(`query?query=${encodeURIComponent(query)}`))?.result[0]?.value[1];
    await expect
      .poll(() => value('sum(up{job=~"own-.*"}) * 10 + count(up{job="own-forbidden"} == 0)'), patience)
      .toBe('31');
    expect(
      await value('sum(machine_cpu_cores{job="own-allowed"}) * 3 - count(node_cpu_seconds_total{mode="idle"})'),
    ).toBe('0');
    expect(await value('sum(kube_node_status_condition{condition="Ready",status="true"})')).toBe('3');
  });

  it("it discovers the same targets as the lab's own, with the same labels", async ({ skip }) => {
    const jobsWith = (search: object) =>
      roles.map((role) => ({
        job_name: role,
        scrape_interval: '1h',
        scrape_timeout: '10s',
        kubernetes_sd_configs: [{ role, ...search }],
        // Otherwise the pods that share a node's address would be one target.
        relabel_configs: [{ action: 'labelmap', regex: '__meta_kubernetes_(.+)' }],
      }));
    const ask = await startReal(jobsWith({ api_server: server, ...(await loginAs('prometheus')) }));
    await expect.poll(() => ask('targets'), patience).toBeDefined();
    skip((await ask('targets')) === 'ended', "this prometheus has no Kubernetes discovery, like Debian's");
    const data = { 'prometheus.yml': stringify({ scrape_configs: jobsWith({}) }) };
    await lab.client.send('PATCH', `${monitoring}/configmaps/prometheus`, { data }, mergePatch);
    type Labels = Record<string, string>;
    const labelsOf = (answer: { activeTargets: { discoveredLabels: Labels }[] }, job: string) =>
      answer.activeTargets.map(({ discoveredLabels }) => discoveredLabels).filter((labels) => labels['job'] === job);
    const compare = async () => {
      const real = await ask('targets');
      const own = JSON.parse(await lab.client.text('GET', `${labPrometheus}/api/v1/targets`)).data;
      // Before 2.35 it asks for EndpointSlices of v1beta1, and finds none.
      const found = roles.filter((role) => role !== 'endpointslice' || labelsOf(real, role).length > 0);
      for (const role of found) {
        // Old versions lack some labels, so only those of the real one are compared.
        const names = [...new Set(labelsOf(real, role).flatMap(Object.keys))];
        const lineOf = (labels: Labels) => names.map((name) => `${name}=${labels[name] ?? ''}`).join('\n');
        expect(names).not.toEqual([]);
        expect(labelsOf(own, role).map(lineOf).sort()).toEqual(labelsOf(real, role).map(lineOf).sort());
      }
    };
    await vi.waitFor(compare, patience);
  });
});
