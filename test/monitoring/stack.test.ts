import { readFileSync } from 'node:fs';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { systemUse } from '../../src/base/index.ts';
import { type MonitoringLab, stack, startMonitoringLab } from './lab.ts';
import { shapesOf } from './shapes.ts';

const app = `
{apiVersion: v1, kind: ConfigMap, metadata: {name: page}, data: {metrics.txt: "orders_total 7\\n"}}
---
apiVersion: v1
kind: Pod
metadata:
  name: shop
  labels: {app: shop}
  annotations: {prometheus.io/scrape: "true", prometheus.io/port: "80", prometheus.io/path: /metrics.txt}
spec:
  nodeName: node-2
  volumes: [{name: page, configMap: {name: page}}]
  containers: [{name: web, image: nginx, volumeMounts: [{name: page, mountPath: /usr/share/nginx/html}]}]
---
apiVersion: v1
kind: Pod
metadata: {name: busy}
spec:
  nodeName: node-2
  containers:
    - {name: stress, image: polinux/stress, command: [stress, --cpu, "1", --vm, "1", --vm-bytes, 100M, --vm-hang, "0"], resources: {requests: {cpu: 250m}}}
---
apiVersion: batch/v1
kind: Job
metadata: {name: once}
spec: {template: {spec: {restartPolicy: Never, containers: [{name: main, image: busybox, command: ["true"]}]}}}
---
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}`;

let lab: MonitoringLab;
beforeAll(async () => {
  lab = await startMonitoringLab();
  await lab.apply(`${stack}---${app}`);
  await lab.run('sleep 50s');
});
afterAll(() => lab.stop());

const fault = (spec: string) =>
  lab.apply(`{apiVersion: lab.drydock.dev/v1alpha1, kind: Fault, metadata: {name: it}, spec: ${spec}}`);
const errorsOfTargets = async () =>
  (await lab.api('targets?state=active')).activeTargets.flatMap(
    ({ lastError }: { lastError: string }) => lastError.replace(/10\.244\.[\d.]+/g, 'POD') || [],
  );

describe('the monitoring stack', () => {
  it('scrapes all its targets', async () => {
    expect(await errorsOfTargets()).toEqual([]);
    const { droppedTargets } = await lab.api('targets?state=dropped');
    expect(droppedTargets).toContainEqual({
      discoveredLabels: expect.objectContaining({ job: 'pods', __meta_kubernetes_pod_name: 'busy' }),
    });
    expect(await lab.query('sum by (job) (up)')).toEqual([
      'apiserver 1',
      'cadvisor 2',
      'coredns 2',
      'kube-state-metrics 1',
      'kubelet 2',
      'node-exporter 2',
      'pods 1',
      'prometheus 1',
    ]);
    expect(await lab.query('sum by (app, namespace, node, pod) (orders_total)')).toEqual([
      'shop default node-2 shop 7',
    ]);
  });

  it('shows what containers and nodes use', async () => {
    const number = async (query: string) => Number((await lab.query(`sum(${query})`))[0]);
    const cores = await number('rate(container_cpu_usage_seconds_total{pod="busy"}[30s])');
    expect(await lab.run('kubectl top pod busy --no-headers')).toBe(
      `busy   ${Math.round(cores * 1000)}m   ${(await number('container_memory_working_set_bytes{pod="busy"}')) / 2 ** 20}Mi\n`,
    );
    expect(cores).toBeGreaterThan(0.9);
    expect(await number('1 - rate(node_cpu_seconds_total{node="node-2",mode="idle"}[30s])')).toBeCloseTo(
      cores + systemUse.cores,
      1,
    );
    expect(await number('node_memory_MemTotal_bytes - node_memory_MemAvailable_bytes{node="node-2"}')).toBeGreaterThan(
      100 * 2 ** 20 + systemUse.memoryBytes,
    );
    expect(
      await lab.query('sum by (pod) (container_network_transmit_bytes_total{namespace="default"}) > bool 0'),
    ).toEqual(['busy 0', 'shop 1']);
  });

  it('gives its last samples to another Prometheus', async () => {
    const [, text] = await lab.ask(
      'http://prometheus.monitoring.svc.cluster.local:9090/federate?match[]=up{job="prometheus"}',
    );
    expect(text).toMatch(/^# TYPE up untyped\nup\{instance="localhost:9090",job="prometheus"\} 1 \d+\n$/);
  });

  it('shows the state of objects', async () => {
    const shown = (selector: string, labels: string) => lab.query(`sum by (${labels}) (${selector})`);
    expect(await shown('kube_pod_status_phase{namespace="default"} > 0', 'phase')).toEqual([
      'Running 2',
      'Succeeded 1',
    ]);
    expect(await shown('kube_pod_container_resource_requests', 'pod, resource, unit')).toEqual(['busy cpu core 0.25']);
    expect(await shown('kube_daemonset_status_number_ready', 'daemonset')).toEqual(['kube-proxy 2', 'node-exporter 2']);
    expect(await shown('kube_job_complete > 0', 'condition, job_name')).toEqual(['true once 1']);
  });

  it('frees the host port 9100 when it is applied over a stack that has it', async () => {
    const state = async (yaml: string) => {
      await lab.apply(yaml);
      await lab.run('sleep 45s');
      const ports = await lab.run('kubectl get pods -n monitoring -l app=node-exporter -o jsonpath={..hostPort}');
      return [ports.trim(), ...(await lab.query('sum(up{job="node-exporter"})'))];
    };
    expect(await state(stack.replaceAll('19100', '9100'))).toEqual(['9100 9100', '2']);
    expect(await state(stack)).toEqual(['19100 19100', '2']);
  });

  it('misses a pod behind a NetworkPolicy, fires an alert of a new rule, and forgets the pod when it is gone', async () => {
    const rules = '{groups: [{name: shop, rules: [{alert: Down, expr: up == 0, for: 15s}]}]}';
    await lab.apply(`{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: closed}, spec: {podSelector: {}}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: prometheus-rules, namespace: monitoring}, data: {a.yml: "${rules}"}}`);
    await lab.run('sleep 60s');
    expect(await errorsOfTargets()).toEqual(['Get "http://POD:80/metrics.txt": context deadline exceeded']);
    expect(await lab.query('sum by (alertname, alertstate, pod) (ALERTS or orders_total)')).toEqual([
      'Down firing shop 1',
    ]);
    await lab.run('kubectl delete pod shop\nsleep 3s');
    expect(await lab.query('up{job="pods"}')).toEqual([]);
  });

  it('finds the pod behind a Service in its Endpoints and in its EndpointSlice', async () => {
    const jobOf = (role: string) => ({
      job_name: role,
      kubernetes_sd_configs: [{ role, namespaces: { own_namespace: true } }],
    });
    const data = {
      'prometheus.yml': JSON.stringify({
        global: { scrape_interval: '15s' },
        scrape_configs: ['endpoints', 'endpointslice'].map(jobOf),
      }),
    };
    await lab.run(`kubectl patch configmap prometheus -n monitoring -p '${JSON.stringify({ data })}'\nsleep 8s`);
    const names = [
      'service_name',
      'pod_container_port_name',
      'endpoint_ready',
      'endpointslice_endpoint_conditions_ready',
    ];
    const lineOf = ({ discoveredLabels: labels }: { discoveredLabels: Record<string, string> }) =>
      [labels['job'], ...names.flatMap((name) => labels[`__meta_kubernetes_${name}`] ?? [])].join(' ');
    expect((await lab.api('targets')).activeTargets.map(lineOf).sort()).toEqual([
      'endpoints kube-state-metrics metrics true',
      'endpoints prometheus web true',
      'endpointslice kube-state-metrics metrics true',
      'endpointslice prometheus web true',
    ]);
  });

  it('keeps its configuration if the new one is wrong', async () => {
    await lab.run(
      `kubectl patch configmap prometheus -n monitoring -p '{"data":{"prometheus.yml":"jobs: []"}}'\nsleep 21s`,
    );
    expect(await lab.query('sum(prometheus_config_last_reload_successful)')).toEqual(['0']);
    expect((await lab.run('kubectl logs -n monitoring deploy/prometheus --tail 1')).replace(/^\S+ /, '')).toBe(
      String.raw`level=ERROR msg="Error reloading config" err="couldn't load configuration (--config.file=\"/etc/prometheus/prometheus.yml\"): parsing YAML file /etc/prometheus/prometheus.yml: yaml: unmarshal errors:\n  line 1: field jobs not found in type config.plain"` +
        '\n',
    );
  });
});

describe('the ports of the components', () => {
  const tokenOf = async (account: string) => (await lab.run(`kubectl create token ${account} -n monitoring`)).trim();
  const urls = {
    'controller-manager': 'https://172.18.0.2:10257/metrics',
    scheduler: 'https://172.18.0.2:10259/metrics',
    etcd: 'http://172.18.0.2:2381/metrics',
  };
  const kubelet = 'https://172.18.0.3:10250/metrics/resource';

  it('have the families of the real ones, with their types and labels', async () => {
    const real = readFileSync(new URL('testdata/real-families.txt', import.meta.url), 'utf8').split('\n');
    const token = await tokenOf('prometheus');
    const texts = [['apiserver', await lab.run('kubectl get --raw /metrics')]];
    for (const [name, url] of Object.entries(urls)) texts.push([name, (await lab.ask(url, token))[1]]);
    const lines = texts.flatMap(([component, text = '']) =>
      [...shapesOf(text)].map((shape) => `${component} ${shape.join(' ')}`),
    );
    expect(lines.length).toBeGreaterThan(40);
    // The recorded server had queued no request, and hides the two old gauges of concurrency. The lab has no Go build.
    expect(lines.filter((line) => !real.includes(line))).toMatchInlineSnapshot(`
      [
        "apiserver apiserver_flowcontrol_current_inqueue_requests gauge flow_schema,priority_level",
        "apiserver apiserver_flowcontrol_current_inqueue_seats gauge flow_schema,priority_level",
        "apiserver apiserver_flowcontrol_dispatch_r gauge priority_level",
        "apiserver apiserver_flowcontrol_latest_s gauge priority_level",
        "apiserver apiserver_flowcontrol_request_concurrency_in_use gauge flow_schema,priority_level",
        "apiserver apiserver_flowcontrol_request_concurrency_limit gauge priority_level",
        "apiserver kubernetes_build_info gauge git_version,major,minor",
        "apiserver nodejs_heap_size_used_bytes gauge",
        "controller-manager kubernetes_build_info gauge git_version,major,minor",
        "scheduler kubernetes_build_info gauge git_version,major,minor",
      ]
    `);
  });

  it('let in only those whom the API server allows', async () => {
    const answers = [];
    for (const token of [undefined, 'wrong', await tokenOf('default')])
      for (const url of [kubelet, urls.scheduler]) {
        const [status, body] = await lab.ask(url, token);
        answers.push(`${status} ${body.startsWith('{') ? JSON.parse(body).message : body.trim()}`);
      }
    expect(answers).toEqual([
      '401 Unauthorized',
      '403 forbidden: User "system:anonymous" cannot get path "/metrics"',
      '401 Unauthorized',
      '401 Unauthorized',
      '403 Forbidden (user=system:serviceaccount:monitoring:default, verb=get, resource=nodes, subresource(s)=[metrics])',
      '403 forbidden: User "system:serviceaccount:monitoring:default" cannot get path "/metrics"',
    ]);
    expect(await lab.ask(kubelet.replace('https', 'http'))).toEqual([
      400,
      'Client sent an HTTP request to an HTTPS server.\n',
    ]);
  });

  it('count the work of kube-proxy and of the DNS', async () => {
    const [, proxy] = await lab.ask('http://127.0.0.1:10249/metrics');
    expect(proxy).toMatch(/^kubeproxy_sync_proxy_rules_service_changes_total 4$/m);
    const pages = await Promise.all([2, 3].map((host) => lab.ask(`http://10.244.0.${host}:9153/metrics`)));
    const codes = pages.join().match(/(?<=^coredns_dns_responses_total\{rcode=")\w+/gm);
    expect(new Set(codes)).toEqual(new Set(['NOERROR', 'NXDOMAIN']));
  });

  it('close while their component is stopped', async () => {
    const statuses = async () => {
      await lab.run('sleep 1s');
      return [(await lab.ask(urls.scheduler))[0], (await lab.ask(kubelet))[0]];
    };
    await fault('{type: ComponentStopped, component: kube-scheduler}');
    expect(await statuses()).toEqual([0, 401]);
    await lab.run('kubectl delete fault it');
    await fault('{type: ComponentStopped, component: kubelet, node: node-2}');
    expect(await statuses()).toEqual([403, 0]);
  });
});
