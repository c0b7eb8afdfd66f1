/** Good manifests, and the slips that beginners make with them. */

export const goodFiles: readonly string[] = [
  `apiVersion: apps/v1
kind: Deployment
metadata:
  name: shop
  labels:
    tier: front
spec:
  replicas: 2
  selector:
    matchLabels:
      app: store
  template:
    metadata:
      labels:
        app: store
    spec:
      containers:
        - name: web
          image: "nginx:1.27"
          ports:
            - containerPort: 8080
          env:
            - name: LEVEL
              value: "7"
            - name: COLOR
              value: blue
        - name: helper
          image: busybox
          command: ["sh", "-c", "sleep 99"]
---
apiVersion: v1
kind: Service
metadata:
  name: door
spec:
  selector:
    app: store
  ports:
    - port: 80
      targetPort: 8080
`,
  `apiVersion: v1
kind: ConfigMap
metadata:
  name: settings
data:
  greeting: 안녕하세요 여러분
  run.sh: |
    echo one
    echo two
  mode: 'quick'
---
# the pod that reads it
apiVersion: v1
kind: Pod
metadata:
  name: reader
spec:
  containers:
  - name: main
    image: alpine
    args:
    - sleep
    - --forever
    volumeMounts:
    - name: files
      mountPath: /etc/files
    resources:
      limits:
        memory: 64Mi
  restartPolicy: Never
  volumes:
  - name: files
    configMap:
      name: settings
`,
  `apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: entry
  annotations:
    note: "for the shop"
spec:
  rules:
  - host: shop.example.com
    http:
      paths:
      - path: /cart
        pathType: Exact
        backend:
          service:
            name: basket
            port:
              number: 81
`,
];

/** A slip changes the lines of a good file. `at` is the line where it happens. */
export interface Slip {
  readonly name: string;
  /** True if the text still tells what was meant, so that "Fix all" must give the same objects. */
  readonly isUndone: boolean;
  /** True if the learner did not write the line at all. */
  readonly losesLine?: true;
  make(lines: readonly string[], at: number): readonly string[];
}

const inLine = (name: string, isUndone: boolean, change: (line: string) => string): Slip => ({
  name,
  isUndone,
  make: (lines, at) => lines.with(at, change(lines[at] ?? '')),
});
const everywhere = (name: string, change: (line: string, at: number) => string): Slip => ({
  name,
  isUndone: true,
  make: (lines) => lines.map(change),
});
const around = (before: readonly string[], after: readonly string[]): Slip => ({
  name: `between ${JSON.stringify(before)} and ${JSON.stringify(after)}`,
  isUndone: true,
  make: (lines) => [...before, ...lines, ...after],
});
const separator = (...written: readonly string[]): Slip => ({
  name: `${JSON.stringify(written)} in place of ---`,
  isUndone: true,
  make: (lines) => lines.flatMap((line) => (line === '---' ? written : line)),
});
const curled = (line: string): string => line.replace(/"([^"]*)"/g, '“$1”').replace(/'([^']*)'/g, '‘$1’');

/** Slips that happen on one line. */
export const lineSlips: readonly Slip[] = [
  { name: 'a lost line', isUndone: false, losesLine: true, make: (lines, at) => lines.toSpliced(at, 1) },
  ...[1, 2, 4].map((by) => inLine(`${by} more spaces`, false, (line) => ' '.repeat(by) + line)),
  ...[1, 2, 4, 99].map((by) =>
    inLine(`${by} fewer spaces`, false, (line) => line.replace(new RegExp(`^ {1,${by}}`), '')),
  ),
  inLine('a space in place of the dash', false, (line) => line.replace('- ', '  ')),
  inLine('no dash', false, (line) => line.replace('- ', '')),
  inLine('no space after the dash', false, (line) => line.replace('- ', '-')),
  inLine('no space after the colon', false, (line) => line.replace(': ', ':')),
  inLine('no colon', false, (line) => line.replace(/:( |$)/, '$1')),
  inLine('a tab', false, (line) => line.replace(/^ {2}/, '\t')),
  inLine('no-break spaces as indentation', true, (line) =>
    line.replace(/^ +/, ({ length }) => '\u00a0'.repeat(length)),
  ),
  inLine('a no-break space after the colon', true, (line) => line.replace(': ', ':\u00a0')),
  inLine('a full-width space as indentation', true, (line) =>
    line.includes('echo') ? line : line.replace(/^ {2}/, '\u3000'),
  ),
  inLine('a zero-width space at the start', true, (line) => `\u200b${line}`),
  inLine('a zero-width space at the end', true, (line) => (line.includes('echo') ? line : `${line}\u200b`)),
  inLine('curly quotes', true, curled),
  inLine('a long dash', true, (line) => line.replace('- ', '– ')),
  inLine('a full-width colon', true, (line) => line.replace(/:( |$)/, '：')),
  {
    name: 'three dots',
    isUndone: false,
    make: (lines, at) => lines.toSpliced(at, 0, `${/^ */.exec(lines[at] ?? '')?.[0]}...`),
  },
];

/** Slips that happen to the whole file. */
export const fileSlips: readonly Slip[] = [
  everywhere('no-break spaces and curly quotes', (line) =>
    curled(line).replaceAll(' ', '\u00a0').replace('---', '---\u00a0'),
  ),
  everywhere('HTML entities', (line) =>
    line.replaceAll('"', '&quot;').replaceAll("'", '&#39;').replaceAll('  ', '&nbsp;&nbsp;'),
  ),
  everywhere('line numbers', (line, at) => `${at + 1} ${line}`),
  everywhere('line numbers of cat -n', (line, at) => `${String(at + 1).padStart(6)}\t${line}`),
  everywhere('padded line numbers', (line, at) => `${String(at + 1).padEnd(4)}${line}`),
  everywhere('line numbers with a dot', (line, at) => `${at + 1}. ${line}`),
  everywhere('line numbers without a gap', (line, at) => `${at + 1}${line}`),
  everywhere('the second prompt of a shell', (line) => `> ${line}`),
  everywhere('all lines but the first indented', (line, at) => (at === 0 ? line : `    ${line}`)),
  everywhere('the first line indented', (line, at) => (at === 0 ? `  ${line}` : line)),
  everywhere('all lines indented', (line) => `  ${line}`),
  everywhere('capitals in the header', (line) => line.replace(/^kind/, 'Kind').replace(/^apiVersion/, 'apiversion')),
  everywhere('no spaces in the header', (line) => line.replace(/^(kind|apiVersion): /, '$1:')),
  around(['```yaml'], ['```']),
  around(['```yaml', '---'], ['---', '```']),
  around(['$ cat <<EOF | kubectl apply -f -'], ['EOF']),
  around(["cat > web.yaml << 'EOF'"], ['EOF', 'kubectl apply -f web.yaml']),
  around(['[root@master ~]# vi web.yaml'], ['$ kubectl apply -f web.yaml', 'deployment.apps/shop created']),
  around(['yaml', 'Copy code'], ['Copy']),
  around(['1', '2', '3'], ['복사']),
  around(['아래 내용을 파일로 저장합니다.'], ['Then apply the file with kubectl.']),
  {
    name: 'files joined without a line break',
    isUndone: true,
    make: (lines) => [lines.join('\n').replace(/\n---\n(?=api)/, '')],
  },
  {
    name: '--- at the end of a line',
    isUndone: true,
    make: (lines) => [lines.join('\n').replace(/\n---\n(?=api)/, '---\n')],
  },
  separator(),
  separator(''),
  separator('...'),
  separator('--'),
  separator('-----'),
  separator('—'),
  separator('```', '', '```yaml'),
];
