import { readYaml } from '../../../../src/formats/index.ts';

const deployment = `
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: default, labels: {app: web}, annotations: {note: a}, finalizers: [a.example.com/b]}
spec:
  replicas: 1
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers:
      - name: web
        image: nginx
        ports: [{containerPort: 80}]
        env: [{name: A, value: b}]
        resources: {limits: {cpu: 1}}
`;

const list = `
apiVersion: v1
kind: List
items: [{apiVersion: v1, kind: ConfigMap, metadata: {name: one, labels: {a: b}}, data: {a: b}}]
`;

const binding = `
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: read}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects: [{kind: User, name: ann}]
`;

const kubeconfig = `
apiVersion: v1
kind: Config
current-context: a
clusters: [{name: a, cluster: {server: "https://127.0.0.1:1", insecure-skip-tls-verify: true}}]
contexts: [{name: a, context: {cluster: a, user: a, namespace: b}}]
users: [{name: a, user: {token: b, as-groups: [c], exec: {command: d, args: [e], env: [{name: f, value: g}]}}}]
`;

const kustomization = `
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [web.yaml]
namespace: shop
namePrefix: a-
labels: [{pairs: {team: a}, includeSelectors: true}]
commonAnnotations: {owner: ann}
images: [{name: nginx, newTag: "1.27"}]
replicas: [{name: web, count: 2}]
patches: [{path: steps.yaml, target: {kind: Deployment, name: web}}, {path: merge.yaml}]
configMapGenerator: [{name: settings, literals: [a=b], envs: [a.env], files: [a.env], options: {labels: {a: b}}}]
generatorOptions: {disableNameSuffixHash: true}
`;

const steps = '- {op: replace, path: /spec/replicas, value: 3}';

const merge = `
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, labels: {a: b}}
spec: {template: {spec: {containers: [{name: web, env: [{name: B, value: c}]}]}}}
`;

/** The valid files that every command finds in its folder. */
export const files = {
  'web.yaml': deployment,
  'list.yaml': list,
  'binding.yaml': binding,
  'config.yaml': kubeconfig,
  'kustomization.yaml': kustomization,
  'steps.yaml': steps,
  'merge.yaml': merge,
  'a.env': 'B=c\n',
};

/** Each command by its name. The last word of the name is the file that gets the wrong values. */
const commands = {
  'apply-web': 'apply --dry-run=server -f web.yaml',
  'apply-server-side-web': 'apply --dry-run=server --server-side --force-conflicts -f web.yaml',
  'create-web': 'create --dry-run=client -o yaml -f web.yaml',
  'replace-web': 'replace --dry-run=server -f web.yaml',
  'label-web': 'label --local -o yaml -f web.yaml a=b',
  'set-env-web': 'set env --local -o yaml -f web.yaml B=c',
  'expose-web': 'expose --dry-run=client -o yaml -f web.yaml',
  'kustomize-web': 'kustomize .',
  'apply-list': 'apply --dry-run=server -f list.yaml',
  'delete-list': 'delete --dry-run=client -f list.yaml',
  'auth-reconcile-binding': 'auth reconcile --dry-run=client -f binding.yaml',
  'config-view-config': 'config view --minify --kubeconfig config.yaml',
  'config-get-contexts-config': 'config get-contexts --kubeconfig config.yaml',
  'kustomize-kustomization': 'kustomize .',
  'kustomize-steps': 'kustomize .',
  'kustomize-merge': 'kustomize .',
  'patch-type-steps': 'patch --local -o yaml -f web.yaml --type json --patch-file steps.yaml',
  'patch-patch-file-merge': 'patch --local -o yaml -f web.yaml --patch-file merge.yaml',
};

export const scenarios = Object.entries(commands).map(([name, command]) => {
  const file = `${name.split('-').at(-1)}.yaml` as keyof typeof files;
  return { name, file, args: command.split(' '), document: readYaml(files[file]) };
});
