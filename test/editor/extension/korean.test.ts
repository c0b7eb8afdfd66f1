import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { root } from '../../../scripts/root.ts';
import siteLabels from '../../../scripts/site/vscode-labels.ko.json' with { type: 'json' };
import { isServerKey } from '../../../src/base/index.ts';
import { messageKeys } from '../../support/message-keys.ts';
import { readSourceFiles } from '../../support/source-files.ts';

/**
 * Words that stay English in Korean texts: names of products and programs, what kubectl and manifests call things, and
 * units.
 */
const english = new Set(
  `
  Drydock Kubernetes VS Code Node.js npm YAML JSON SVG UID HTTP HTTPS TCP DNS IP API URL TLS CPU ID PID Python OK PATH Git Helm Docker Linux
  kubectl kubelet kubeconfig containerd etcd etcdctl docker helm k9s curl nginx kube-system kube-proxy kubia hello describe
  ClusterIP NodePort LoadBalancer ExternalName ReplicationController ReplicaSet Deployment Service EndpointSlice Pod
  ConfigMap Secret Namespace Job CronJob kind apiVersion metadata.name imagePullPolicy emptyDir nodePort requests limits status cordon Never ErrImagePull OOMKilled NotReady drain uncordon liveness readiness probe SIGKILL SIGTERM true false app
  activeDeadlineSeconds postStart PodSecurityPolicy PodPreset CustomResourceDefinition ThirdPartyResource
  backoffLimit podFailurePolicy restartPolicy concurrencyPolicy Forbid startingDeadlineSeconds
  PersistentVolume PersistentVolumeClaim StorageClass storageClassName spec.claimRef hostPath type DirectoryOrCreate NFS
  ReadWriteOnce ReadWriteOncePod ReadWriteMany Recreate edit cp apply server-side env resolver volumes
  Actions Argo CD CI repoURL git revert templates values.yaml upgrade
  kustomize kustomization k serviceName resourceNames roleRef localhost Always latest
  DaemonSet StatefulSet Dockerfile Debian Alpine logs rm f Raft PromQL CRI CNI NAT REST RBAC EKS AKS GKE
  UTF-8 EUC-KR ANSI PowerShell yaml yml json
  subPath containerPort etc mountPath readOnlyRootFilesystem runAsUser runAsNonRoot fsGroup envFrom volumeMounts args include root capability enableServiceLinks
  httpGet tcpSocket pathType ingress-nginx CRLF CR LF
  Exact Prefix rewrite-target tls secretName hosts host path X-Forwarded-Proto HTML htpasswd USER HASH
  absolute_redirect off listen ssl client_max_body_size try_files rewrite alias location proxy_pass GET HEAD HTTPRoute parentRefs
  MetalLB IPAddressPool L2Advertisement minikube tunnel port-forward COPY WORKDIR dockerignore
  policyTypes namespaceSelector podSelector ipBlock from hostNetwork dnsPolicy ClusterFirstWithHostNet
  Endpoints Local clusterIP None port targetPort protocol externalName loadBalancerSourceRanges publishNotReadyAddresses
  CKAD CKA CNCF Foundation HPA CSV CEL backups.example.com
  CoreDNS Corefile wait kubeadm CSR CSI CRI-O Tab token sha256 backendRefs node-1 node-9
  CPython Flask gunicorn PostgreSQL Redis SQL COMMIT ROLLBACK DROP TABLE TRUNCATE preStop PodDisruptionBudget PDB
  cert-manager cloud-controller-manager kube-state-metrics metrics-server node-exporter node-a
  Prometheus Grafana Loki GitOps PV PVC Liveness Readiness Startup
  Flannel Calico openssl pods s conntrack cron dockershim keep-alive seccomp systemd tar veth
  Chrome Edge Firefox Safari JavaScript RE2 index.html
  Go linux amd64 cpus memory plain v
  GitHub AWS GCP Enter Esc Ctrl-C A B MB KiB MiB Gi Mi m
  `
    .split(/\s+/)
    .filter((word) => word !== ''),
);

/**
 * The English words of a text that a reader would have to know. Leaves out code, placeholders, links, icons, and a term
 * in brackets directly after its Korean word, as in 네임스페이스(Namespace).
 */
function wordsLeft(text: string): readonly string[] {
  const read = text
    .replaceAll(/(?<=[가-힣`]\*{0,2}|\*\*)\([A-Za-z][\w ,/-]*\)/g, '')
    .replaceAll(/`[^`]*`/g, '')
    .replaceAll(/\[[^\]]*\]\((#|files\/)[^)]*\)/g, '') // names of objects and files
    .replaceAll(/\]\([^)]*\)/g, ']')
    .replaceAll(/\{\{?[\w.]+\}?\}|\$\([\w~-]+\)|https?:\S+|drydock\.\w+/g, '');
  return (read.match(/[A-Za-z][\w.-]*[\w]|[A-Za-z]/g) ?? []).filter((word) => !english.has(word));
}

/** Lessons name many products, and repeat words of their code where Markdown has no code spans. The lines stay. */
function withoutNames(lesson: string): string {
  const code = lesson.match(/^```.*?^```|`[^`\n]+`/gms)?.join(' ') ?? '';
  const names = new Set(code.match(/[a-z]\w*/g));
  const isName = (word: string) => /[A-Z\d]/.test(word) || word.split(/[.-]/).every((part) => names.has(part));
  return lesson
    .replaceAll(/<\/?screen>|^### note:/gm, '')
    .replaceAll(/^```.*?^```/gms, (block) => block.replaceAll(/./g, ''))
    .replaceAll(/\]\([^)]*\)|https?:\S+|[A-Za-z](?:[\w.'-]*\w)?/g, (word) =>
      !/[(:]/.test(word) && isName(word) ? 'A' : word,
    );
}

const readText = (file: string) => readFileSync(path.join(root, file), 'utf8');
const textsOf = (file: string) => Object.entries(JSON.parse(readText(file)) as Record<string, string>);
const left = (texts: readonly (readonly [string, string])[]) =>
  texts.flatMap(([key, text]) => (wordsLeft(text).length === 0 ? [] : [`${key}: ${wordsLeft(text).join(', ')}`]));

describe('in Korean, no English is left', () => {
  it('in commands, settings, views and the walkthrough', () =>
    expect(left(textsOf('package.nls.ko.json'))).toEqual([]));

  // Hints in a terminal quote commands and the original's error, and have no code spans to mark them.
  it('in messages, trees, pickers and panels', () => {
    const folders = ['src/editor', 'src/why', 'src/tools/why', 'src/add-ons', 'webview'];
    const keys = new Set(readSourceFiles(...folders).flatMap(messageKeys));
    const inSource = new Set(readSourceFiles('src').flatMap(messageKeys));
    const isForTerminal = (key: string) => isServerKey(key) || (inSource.has(key) && !keys.has(key));
    const texts = textsOf('media/l10n/bundle.l10n.ko.json').filter(([key]) => !isForTerminal(key));
    expect(texts.length).toBeGreaterThan(3000);
    expect(left(texts)).toEqual([]);
  });

  it('in the labels that the site gives VS Code', () =>
    expect(left(Object.values(siteLabels).flatMap((labels) => Object.entries(labels)))).toEqual([]));

  it('in the lessons and the list of lessons', () => {
    const files = readdirSync(path.join(root, 'lessons'), { recursive: true, encoding: 'utf8' });
    const lines = files
      .filter((file) => file.endsWith('ko.md'))
      .flatMap((file) =>
        withoutNames(readText(path.join('lessons', file)))
          .split('\n')
          // the part before the colon names a step or a check
          .map((line, index) => [`${file}:${index + 1}`, line.replace(/^(## |- )[\w .-]*:/, '')] as const),
      );
    const course = [...readText('lessons/course.yaml').matchAll(/ko: (.*?) \}/g)].map(
      ([, text = '']) => ['course.yaml', text] as const,
    );
    expect(course.length).toBeGreaterThan(10);
    expect(left([...lines, ...course])).toEqual([]);
  });

  it('in the manifest: each title that VS Code shows has a translation', () => {
    // Only a model reads the id of the chat's tool and its input's schema.
    const shown = JSON.stringify(JSON.parse(readText('package.json')), (key, value) =>
      key === 'inputSchema' || value === 'drydock_report' ? undefined : value,
    );
    const untranslated = [...shown.matchAll(/"(title|name|label|contents|description)":"([^%"]+)"/g)]
      .map(([, , text = '']) => text)
      .filter((text) => wordsLeft(text).length > 0);
    // the name and the description of the extension itself, which VS Code's marketplace shows
    expect(untranslated.filter((text) => !text.startsWith('A whole Kubernetes cluster') && text !== 'drydock')).toEqual(
      [],
    );
  });

  it('finds a word that was forgotten', () =>
    expect(wordsLeft('**파드** `get pods`를 {0} Start [열기](command:x) VS Code $(sync~spin)')).toEqual(['Start']));

  it.each([
    ['의도한 상태(desired state)를', []],
    ['**테인트**(taint)와 **축출(eviction)**', []],
    ['테인트 (taint)', ['taint']],
    ['테인트(taint를 보세요)', ['taint']],
    ['테인트(taint)와 toleration', ['toleration']],
  ])('accepts a term in brackets only directly after a Korean word: %s', (text, words) =>
    expect(wordsLeft(text)).toEqual(words),
  );
});

it('gives the links of an app’s card different Korean names', () => {
  const texts = new Map(textsOf('media/l10n/bundle.l10n.ko.json'));
  expect(texts.get('Show up close')).not.toBe(texts.get('Describe'));
});
