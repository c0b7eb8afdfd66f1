import { execFile } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { TerminalProcess } from '../../../scripts/bench/terminal-process.ts';
import type { WindowAction, WindowOutcome } from '../../../src/formats/messages/index.ts';
import { isAlive } from '../../../src/platform/real/index.ts';
import { needsPosix } from '../../support/needs.ts';
import { spawnLab } from '../../support/spawned-lab.ts';
import { buildParts, buildProgram, sharedCacheFolder } from '../../support/program.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const program = await buildProgram();
const folder = temporaryFolder();
const [labFolder, workspace, bin] = ['lab', '내 project', 'bin'].map((name) => path.join(folder, name)) as [
  string,
  string,
  string,
];
for (const made of [workspace, bin]) fs.mkdirSync(made);
const cluster = await spawnLab(program, folder, ['--data-dir', labFolder]);
const env = { PATH: bin, HOME: folder, XDG_CACHE_HOME: sharedCacheFolder };
const place = { workspaceFolders: [workspace], kubeconfig: cluster.kubeconfig };
const settings = { labFolder, ownFolder: path.join(folder, 'own'), language: 'en' } as const;
const opened: TerminalProcess[] = [];
const onPosix = process.platform !== 'win32';

async function open(start: Partial<ConstructorParameters<typeof TerminalProcess>[1]> = {}) {
  const terminal = new TerminalProcess(program.cliPath, { settings, place, isTrusted: true, ...start }, env);
  opened.push(terminal);
  await terminal.next('prompt');
  return terminal;
}

/** Puts a program on the computer's PATH. */
function install(name: string, code: string) {
  fs.writeFileSync(path.join(bin, name), `#!${process.execPath}\n${code}`, { mode: 0o755 });
}

afterAll(() => Promise.all([...opened.map((terminal) => terminal.close()), cluster.stop()]));

const terminal = await open();

/** Enters a line key by key, as a person does. A button's line gets no hints about Windows. */
async function type(line: string, into = terminal): Promise<string> {
  into.type(`${line}\r`);
  await into.next('ended');
  return into.output();
}

describe("The lab's terminal", () => {
  it('starts in the workspace, and writes its real files', async () => {
    expect(await terminal.run('pwd; echo 안녕 > a.txt; echo more >> a.txt')).toBe('/workspaces/내-project\n');
    expect(fs.readFileSync(path.join(workspace, 'a.txt'), 'utf8')).toBe('안녕\nmore\n');
    expect(await terminal.run('cp a.txt .')).toBe("cp: 'a.txt' and './a.txt' are the same file\n[1]");
  });

  it('draws a folder with tree', async () => {
    await terminal.run('mkdir -p /tmp/t/b/c; touch /tmp/t/a /tmp/t/.h /tmp/t/b/c/d /tmp/t/e');
    expect(await terminal.run('tree /tmp/t')).toBe(
      '/tmp/t\n├── a\n├── b\n│   └── c\n│       └── d\n└── e\n\n3 directories, 3 files\n',
    );
    expect(await terminal.run("tree -a -L 1 -I 'a|e' --dirsfirst --noreport /tmp/t")).toBe('/tmp/t\n├── b\n└── .h\n');
  });

  // The outputs are those of tree 2.1.0.
  it.each([
    ['-F b', 'b/\n└── c/\n    └── d\n\n2 directories, 1 file\n'],
    ['a', 'a  [error opening dir]\n\n0 directories, 1 file\n'],
    ['none', 'none  [error opening dir]\n\n0 directories, 0 files\n[2]'],
    ["-P 'a|x' --charset=ascii", '.\n|-- a\n`-- b\n    `-- c\n\n3 directories, 1 file\n'],
    ['-ifN --noreport b/', 'b\nb/c\nb/c/d\n'],
    ['-C --noreport b/c | tr -d "\\033"', '[01;34mb/c[0m\n└── [00md[0m\n'],
  ])('runs tree %s', async (words, output) => {
    await terminal.run('mkdir -p /tmp/t/b/c; touch /tmp/t/a /tmp/t/b/c/d /tmp/t/e');
    expect(await terminal.run(`(cd /tmp/t; tree ${words})`)).toBe(output);
  });

  it.each(['-h', '--du'])('says that its tree lacks %s', async (option) => {
    expect(await terminal.run(`tree ${option}`)).toBe(`tree: ${option} is not supported in this lab\n[1]`);
  });

  it('corrects a typed line whose paths have backslashes, and does not run it', async () => {
    await terminal.run('mkdir -p k8s; echo b > k8s/b.yaml');
    const hint = 'hint: this shell separates folders with /, not with \\. Try this instead:';
    for (const line of ['cat k8s\\b.yaml | cat > .\\copy', 'cp .\\k8s\\b.yaml k8s\\c.yaml', "cat 'k8s\\b.yaml'"])
      expect((await type(line)).split('\n')).toContain(`${hint} ${line.replaceAll('\\', '/')}`);
    expect(await type(String.raw`echo k8s\b.yaml; ls k8s/b\.yaml; \ls k8s; grep -c '.\w' k8s/b.yaml`)).toMatch(
      /^k8sb.yaml\nk8s\/b.yaml\nb.yaml\n0\n.*$/, // the prompt may have come too
    );
    await terminal.run('rm -r k8s');
  });

  it('runs its own tools under their names on Windows, also if the computer has such a program', async () => {
    install('kubectl.exe', 'console.log("the computer’s")');
    const get = (name: string) => terminal.run(`${name} get ns default -o name`);
    // Neither a search nor a run whose errors go into a file uses up the note.
    expect(await terminal.run('which kubectl.exe')).toBe('/usr/bin/kubectl\n');
    expect(await terminal.run('kubectl.exe get ns default -o name 2>&1 | cat')).toBe('namespace/default\n');
    expect(await get('kubectl.exe')).toBe(
      "note: kubectl.exe runs Drydock's built-in kubectl. To run your own program, type /computer/kubectl.exe\nnamespace/default\n",
    );
    for (const name of ['kubectl.exe', 'Kubectl', 'sudo KUBECTL.EXE', 'env k.exe'])
      expect(await get(name)).toBe('namespace/default\n');
    expect(await terminal.run('which Docker.exe helm.exe curl.exe')).toBe(
      '/usr/bin/docker\n/usr/bin/helm\n/usr/bin/curl\n',
    );
    if (onPosix) expect(await terminal.run('/computer/kubectl.exe')).toBe('the computer’s\n');
  });

  it.each([
    [
      'kubectl apply -f /d/k8s/a.yaml',
      'no drives such as /d, and sees only your workspace. Use a path in: /workspaces/내-project',
    ],
    ['docker run -v /mnt/d/app:/app nginx', 'no drives such as /mnt/d,'],
    ['cd "/c/Users/김 철수"', 'no drives such as /c,'],
    ['cat < /e/a.yaml', 'no drives such as /e,'],
    ['echo 1 > /opt/course/answer.txt', 'no /opt. Write your file in the current folder or in ~'],
    ['docker run -v %cd%:/app nginx', 'Try this instead: docker run -v $PWD:/app nginx'],
    ['echo %CD% %POD%', 'Try this instead: echo $PWD $POD'],
  ])('says once what to type for %s', async (line, hint) => {
    expect((await type(line)).match(/hint: .*/g)).toEqual([expect.stringContaining(hint)]);
  });

  it.each([
    'date +%d%m%Y',
    'sed /d/d none',
    'grep /d/ a.txt',
    'test -d /c/Users',
    'etcdctl get /d/key; false',
    'kubectl exec none -- ls /d/k8s',
    'mkdir -p /x/y && rm -r /x',
  ])('gives no hint about Windows for %s', async (line) => {
    expect(await type(line)).not.toContain('hint: this shell');
  });

  it("gives no hint about /opt for a container's path", async () => {
    expect(await type('kubectl exec none -- ls /opt')).not.toContain('hint: this shell');
  });

  it('keeps the files below / for the next terminal', async () => {
    const start = { settings: { ...settings, ownFolder: path.join(folder, 'kept') } };
    const first = await open(start);
    await first.run('mkdir -p /opt/course; echo a > /opt/course/a; ln -s /opt/course/a /b; echo c > /etc/hosts');
    await first.close();
    const next = await open(start);
    expect(await next.run('cat /opt/course/a /b /etc/hosts')).toBe('a\na\nc\n');
    await next.close();
  });

  it('says where to write after vi could not save to /opt', async () => {
    const fresh = await open();
    fresh.type('vi /opt/course/3/p.yaml\r');
    await fresh.shows('~~~');
    expect(await type(':wq\r:q!', fresh)).toContain('hint: this shell has no /opt');
    await fresh.close();
  });

  it.each([
    ['JQ.exe .', 'instead: jq'],
    ['$ kubectl get pods', '"$" is only the prompt'],
    ['kubectl\u00a0get pods', 'special character from a web page'],
    ['ㅣㄴ', 'keyboard is set to Korean'],
    ['dokcer ps', 'instead: docker'],
    ['cls', 'instead: clear'],
    ['PATH=/usr/bin argocd app list', 'kubectl get applications -A'],
    ['etcdutl version', 'instead: ssh node-1 etcdutl'],
    ['nano a.yaml', 'instead: code'],
  ])('gives a hint for %s', async (command, hint) => {
    expect((await terminal.run(command)).split('\n').slice(1)).toEqual([expect.stringContaining(hint), '[127]']);
  });

  it('answers --help for each of its commands', async () => {
    await buildParts(['jq', 'doctor'], path.dirname(program.cliPath));
    const hasHelp = '"$name" --help 2>&1 | grep -ciE "usage|^drydock ssh" > /dev/null';
    const names = await terminal.run(`for name in $(ls /usr/bin) 'cd'; do ${hasHelp} || echo "$name"; done`);
    expect(names).toBe('[\necho\nfalse\nhelp\ntest\ntrue\n');
    for (const verb of ['why', 'restore', 'workflow', 'ssh', 'doctor', 'shell'])
      expect(await terminal.run(`drydock ${verb} --help`)).toMatch(new RegExp(`drydock ${verb}.*\\n$`, 's'));
  });

  it('runs the tools in pipelines, and tells the exit code', async () => {
    const create = 'kubectl create configmap a --from-file=a.txt --dry-run=client -o yaml | kubectl apply -f -';
    expect(await terminal.run(`${create} && sudo kubectl get cm a -o name`)).toBe('configmap/a created\nconfigmap/a\n');
    expect(await terminal.run('kubectl apply -f none.yaml')).toBe('error: the path "none.yaml" does not exist\n[1]');
    expect(
      await terminal.run('etcdctl get /registry/configmaps/default/a --keys-only; helm list -q; docker ps -q'),
    ).toBe('/registry/configmaps/default/a\n\n');
  });

  it('makes a user through a CertificateSigningRequest, and explains a wrong cluster and a wrong key', async () => {
    const asking = terminal.run('openssl req -newkey ec -utf8 -keyout /tmp/key -out /tmp/csr');
    await terminal.shows('[AU]:');
    terminal.type('\r\r\r개발팀\r\r철수\r\r\r\r');
    await asking;
    const spec = `{request: $(openssl base64 -A < /tmp/csr), signerName: kubernetes.io/kube-apiserver-client, usages: [client auth]}`;
    for (const step of [
      `printf '%s\\n' 'apiVersion: certificates.k8s.io/v1' 'kind: CertificateSigningRequest' 'metadata: {name: me}' "spec: ${spec}" | kubectl apply -f -`,
      "kubectl certificate approve me && kubectl wait csr/me --for=jsonpath='{.status.certificate}'",
      "kubectl get csr me -o jsonpath='{.status.certificate}' | base64 -d > /tmp/crt",
      'kubectl config set-credentials me --client-key=/tmp/key --client-certificate=/tmp/crt',
      'kubectl config set-context me --cluster=kubernetes --user=me',
    ])
      expect(await terminal.run(`{ ${step}; } > /dev/null`)).toBe('');
    const warning = await terminal.run('kubectl config use-context me > /dev/null');
    const [fix = '', back = ''] = warning.match(/kubectl config .*/g) ?? [];
    const whoami = "kubectl auth whoami -o jsonpath='{..username} {..groups[0]}'";
    expect(await terminal.run('kubectl get pods')).toBe(`${warning.replace('Warning', 'error')}[1]`);
    expect(await terminal.run(`${fix} > /dev/null; ${whoami}`)).toBe('철수 개발팀');
    expect(await terminal.run(`openssl genpkey -algorithm ec -out /tmp/key; ${whoami}`)).toMatch(
      /^error: tls: private key does not match public key\n.*another key/,
    );
    expect(await terminal.run(`${back} > /dev/null; ${whoami}`)).toMatch(/^kubernetes-admin /);
  });

  it('hides the password that htpasswd asks for, and changes nothing after Ctrl-C', async () => {
    const typeAtPrompt = async (keys: string) => {
      const asking = terminal.run('htpasswd -cs /tmp/users ann');
      await terminal.shows('New password: ');
      terminal.type(keys);
      return asking;
    };
    expect(await typeAtPrompt('비밀\r비밀\r')).toBe(
      'New password: \nRe-type new password: \nAdding password for user ann\n',
    );
    expect(await typeAtPrompt('other\x03')).toMatch(/\[130\]$/);
    expect(await terminal.run('htpasswd -vb /tmp/users ann 비밀')).toBe('Password for user ann correct.\n');
  });

  it('frees the name of a pod before kubectl run --rm returns', async () => {
    const run = 'echo exit | kubectl run once --rm -ti --image=busybox -- sh > /dev/null 2>&1';
    expect(await terminal.run(`${run} && ${run} && kubectl get pod once --ignore-not-found`)).toBe('');
  });

  it("has CoreDNS's account and role", async () => {
    const ask = 'kubectl auth can-i watch $kind -A --as=system:serviceaccount:kube-system:coredns';
    expect(await terminal.run(`for kind in endpointslices secrets; do ${ask}; done`)).toBe('yes\nno\n[1]');
    expect(await terminal.run('kubectl get sa coredns -n kube-system -o name')).toBe('serviceaccount/coredns\n');
  });

  it('passes keys to a container, and ends a watch with Ctrl-C', async () => {
    await terminal.run('kubectl run web --image=nginx; kubectl wait pod/web --for=condition=Ready');
    const inside = terminal.run('kubectl exec -it web -- bash');
    await terminal.shows('root@web:/# ');
    terminal.type('exit $((6 * 7))\r');
    expect(await inside).toMatch(/\[42\]$/);
    const watch = terminal.run('kubectl get pods -w -o name');
    await terminal.shows('pod/web\n');
    terminal.type('\x03');
    expect(await watch).toMatch(/^pod\/web\n\^C\n?(\[130\])?$/);
  });

  it('reaches a forwarded port until its job is killed, but never a pod', async () => {
    await terminal.run('kubectl port-forward web :80 > /tmp/log & until grep -qs 127 /tmp/log; do sleep 0.05; done');
    const get = `curl -s -o /dev/null -w '%{http_code} ' localhost:$(grep -oE -m1 '[0-9]{4,5}' /tmp/log)`;
    expect(await terminal.run(get)).toBe('200 ');
    await terminal.run('kill %1; wait');
    await expect.poll(() => terminal.run(get)).toBe('000 [7]');
    expect(await terminal.run('curl -s 10.244.1.2')).toMatch(/^10.244.1.2 is inside the cluster.*ssh node-1\n\[7\]$/);
    expect(await terminal.run('curl -s web.default.svc')).toMatch(/^web.default.svc is inside the cluster.*\n\[6\]$/);
  });

  describe('at the address of a node', () => {
    const client = (node: number) => `curl -s --connect-timeout 1 172.18.0.${node + 1}:$PORT | grep client_address`;

    it('reaches a node port through the rules of that node', async () => {
      await terminal.run(
        `kubectl run echo --image=registry.k8s.io/echoserver:1.4 --overrides='{"spec":{"nodeName":"node-2"}}'`,
      );
      await terminal.run('kubectl expose pod echo --type=LoadBalancer --port=987 --target-port=8080');
      await terminal.run('PORT=$(kubectl get svc echo -o jsonpath={..nodePort})');
      await expect.poll(() => terminal.run(client(3)), { timeout: 20_000 }).toContain('=172.18.0.4');
      await terminal.run(`kubectl patch svc echo -p '{"spec":{"externalTrafficPolicy":"Local"}}'`);
      await expect.poll(() => terminal.run(client(2)), { timeout: 20_000 }).toContain('=172.18.0.1');
      expect(await terminal.run('curl -s --connect-timeout 0.2 172.18.0.4:$PORT')).toBe('[28]');
      expect(await terminal.run('curl -s 172.18.0.2:9; echo $?; curl -s 172.18.9.9:$PORT')).toBe('7\n[7]');
    });

    it('gets an answer after it has closed its side, and as any Kubernetes user', async () => {
      const request = `printf 'GET /half HTTP/1.0\\r\\n\\r\\n' | nc 172.18.0.3 $PORT`;
      await terminal.run('kubectl config set-context guest --cluster=drydock; kubectl config use-context guest');
      const answer = await terminal.run(request);
      await terminal.run('kubectl config use-context drydock; kubectl config delete-context guest');
      expect(answer).toContain('/half');
    });

    it('reaches a load balancer on a privileged port', async () => {
      expect(await terminal.run('curl -s 127.0.0.1:987')).toContain('client_address');
    });

    it("reaches an Ingress on port 80, with minikube's addon and without it", async () => {
      const controllers = () => terminal.run('kubectl get deployments -n ingress-nginx -o name');
      const other = await open();
      await other.run('minikube addons enable ingress');
      expect(await other.run('minikube addons list')).toMatch(/ingress +enabled/);
      await terminal.run(`kubectl create ingress echo --rule='echo.test/*=echo:987'`);
      const get = `curl -sH 'Host: echo.test' a.172.18.0.2.nip.io/addon; kubectl logs -n ingress-nginx ${(await controllers()).trim()}`;
      await expect.poll(() => terminal.run(get), { timeout: 20_000 }).toContain('"GET /addon HTTP/1.1" 200');
      await other.run('minikube addons disable ingress');
      await expect.poll(controllers, { timeout: 20_000 }).toBe('');
      const again = 'curl -s --resolve echo.test:80:172.18.0.2 echo.test';
      await expect.poll(() => terminal.run(again), { timeout: 20_000 }).toContain('host=echo.test');
      await terminal.run('kubectl delete ingress,svc,pod echo --now');
    });

    it('is let in only with credentials', async () => {
      const url = '$(kubectl config view -o jsonpath={..server})/lab.drydock.dev/dial?ip=172.18.0.2\\&port=10250';
      const upgrade = `-X POST -H 'Connection: Upgrade' -H 'Upgrade: tcp' -o /dev/null -w '%{http_code}'`;
      expect(await terminal.run(`curl -sk ${upgrade} ${url}`)).toMatch(/^40[13]$/);
    });
  });

  it.each([
    ['nc ::ffff:10.96.0.1 443', 'inside the cluster'],
    ['kubectl apply -f http://10.244.1.2/a.yaml', 'inside the lab'],
    ['kubectl get pods --server https://10.96.0.1', 'inside the lab'],
    ['helm repo add inside http://charts.10.96.0.9.nip.io.', 'inside the lab'],
    ['etcdctl --endpoints 172.18.0.2:2379 get a', 'inside the lab'],
    ['docker run -d --name own nginx; curl $(docker exec own hostname -i); docker rm -f own', 'inside Docker'],
  ])('keeps an address of the lab off the real network: %s', async (command, explanation) => {
    expect(await terminal.run(command)).toContain(explanation);
  });

  it('echoes keys and takes Ctrl-C while a tool computes', async () => {
    const loops = '{{ range until 100000 }}{{ range until 100000 }}{{ end }}{{ end }}';
    await terminal.run(`helm create /tmp/slow; echo '${loops}' > /tmp/slow/templates/a.yaml`);
    const rendering = terminal.run('echo begun; while :; do helm template /tmp/slow &>/dev/null; done');
    await terminal.shows('begun\n');
    terminal.type('typed');
    await terminal.shows('typed');
    terminal.type('\x03');
    expect(await rendering).toBe('begun\ntyped^C[130]');
  });

  it('runs more tools than it has threads, one after the other', async () => {
    expect(await terminal.run('(for i in {1..14}; do kubectl get ns default -o name & done; wait) | uniq -c')).toMatch(
      /^ +14 namespace\/default\n$/m,
    );
  });

  it('opens the file of kubectl edit in the window, and goes on when it is closed', async () => {
    const editing = terminal.run('kubectl edit configmap a');
    const { file, id = 0 } = await terminal.next('edit');
    fs.writeFileSync(file, fs.readFileSync(file, 'utf8').replace('more\n', 'edited\n'));
    terminal.send({ type: 'edited', id });
    expect(await editing).toMatch(/configmap\/a edited\n$/);
  });

  it('gives docker the real folder of a bind mount, and no other', async () => {
    expect(
      await terminal.run('docker pull -q busybox >/dev/null; docker run --rm -v $(pwd):/d busybox cat /d/a.txt'),
    ).toBe('안녕\nmore\n');
    for (const flag of ['-v /:/d', `-v /etc:/d`, '--mount type=bind,src=/workspaces/..,dst=/d'])
      expect(await terminal.run(`docker run --rm ${flag} busybox ls /d`)).toMatch(/^docker: can't mount \//);
  });

  it('has k for kubectl, also in scripts', async () =>
    expect(await terminal.run("bash -c 'k get ns default -o name'")).toBe('namespace/default\n'));

  it("keeps a closed lesson's jobs and files until another lesson opens", async () => {
    const lesson = { id: 'pods', folder: fs.mkdtempSync(path.join(folder, 'lesson-')) };
    const jobsAt = (more: object) => {
      terminal.send({ type: 'enter', place: { ...place, ...more } });
      return terminal.run("ls /lessons; ps aux | grep -o 'sleep [34]000$' | cat");
    };
    await jobsAt({ lesson });
    await terminal.run('sleep 3000 &');
    expect(await jobsAt({ closedLesson: lesson })).toBe('pods\nsleep 3000\n');
    await terminal.run('sleep 4000 &');
    expect(await jobsAt({ lesson })).toBe('pods\nsleep 3000\nsleep 4000\n');
    await jobsAt({ closedLesson: lesson });
    expect(await jobsAt({ lesson: { ...lesson, id: 'jobs' } })).toBe('jobs\nsleep 4000\n');
    fs.rmdirSync(lesson.folder); // as after an exam
    expect(await jobsAt({ closedLesson: lesson })).toMatch(/sleep 4000\n$/);
    await jobsAt({});
  });

  it("moves to a lesson at the prompt, and ends the lesson's jobs when it leaves", async () => {
    const lesson = { id: 'pods', folder: fs.mkdtempSync(path.join(folder, 'lesson-')) };
    const kubeconfig = [path.join(lesson.folder, '.own'), cluster.kubeconfig].join(path.delimiter);
    await terminal.run('sleep 1000 &');
    terminal.send({ type: 'enter', place: { ...place, lesson, workingFolder: lesson.folder, kubeconfig } });
    await terminal.run('sleep 2000 &');
    expect(await terminal.run('pwd; echo $KUBECONFIG')).toBe(
      '/lessons/pods\n/lessons/pods/.own:/home/learner/.kube/config\n',
    );
    terminal.send({ type: 'enter', place });
    expect(await terminal.run("pwd; ls /lessons; ps aux | grep -o 'sleep [12]000$'")).toBe(
      '/workspaces/내-project\nsleep 1000\n',
    );
  });
});

describe('A program of the computer', needsPosix, () => {
  install(
    'show',
    'console.log(process.cwd(), process.argv.slice(2), process.env.MINE, process.env.KUBECONFIG); process.exitCode = 3',
  );
  install('upper', 'process.stdin.on("data", (text) => process.stdout.write(String(text).toUpperCase()))');
  install(
    'stay',
    'process.on("SIGINT", () => console.log("ignored")); console.log(process.pid); setInterval(() => {}, 1000)',
  );
  install('ssh', 'console.log("started")');

  it('gets real paths, exported variables and the streams, and gives its exit code', async () => {
    const output = await terminal.run('MINE=$PWD/x show --file=$PWD/a.txt /api/v1 "a&b" | tr -s " \\n" " "');
    expect(output).toBe(
      `${workspace} [ '--file=${workspace}/a.txt', '/api/v1', 'a&b' ] ${workspace}/x ${cluster.kubeconfig} `,
    );
    expect(await terminal.run('echo abc | upper; show >/dev/null')).toBe('ABC\n[3]');
    expect(await terminal.run('ln -s a.txt link; show $PWD/link')).toContain(`'${workspace}/link'`);
    expect(await terminal.run('(cd ..; show)')).toMatch(/^show: \/workspaces is not on your computer.*\n\[126\]$/);
    expect(await terminal.run('missing')).toBe('bash: missing: command not found\n[127]');
  });

  it('leaves the input that it has not read to the next command', async () => {
    install('two', 'const fs = require("fs"), b = Buffer.alloc(2); fs.readSync(0, b); console.log(String(b))');
    expect(await terminal.run('printf "a\\nb\\n" | while read x; do show >/dev/null; echo $x; done')).toBe('a\nb\n');
    expect(await terminal.run('seq 100000 200000 | { two; wc -c; }')).toBe('10\n700005\n');
  });

  it('leaves the lines that were pasted after it to the shell', async () => {
    terminal.type('show > /dev/null\recho $((6 * 7))\r');
    const commands: string[] = [];
    terminal.on('ended', ({ command }) => commands.push(command));
    await expect.poll(() => commands).toEqual(['show > /dev/null', 'echo $((6 * 7))']);
  });

  it('gets the first Ctrl-C, and is killed by the second', async () => {
    const staying = terminal.run('stay');
    await terminal.next('started');
    await terminal.shows('\n');
    const pid = Number(terminal.output());
    terminal.type('\x03');
    await terminal.shows('ignored');
    terminal.type('\x03');
    expect(await staying).toMatch(/\[130\]$/);
    await expect.poll(() => isAlive(pid)).toBe(false);
  });

  it("is offered in the system's terminal if it needs a console", async () => {
    const [output, offer] = await Promise.all([terminal.run('ssh "my host"'), terminal.next('console')]);
    expect(offer).toEqual({ type: 'console', args: ['ssh', 'my host'], folder: workspace });
    expect(output).toMatch(/^ssh: this program needs the terminal of your system.*\n\[126\]$/);
  });

  it('does not run, and is not offered, if it administers a machine', async () => {
    for (const name of ['ufw', 'sudo', 'su', 'kubeadm', 'sysctl', 'ip', 'mkfs.ext4', 'Shutdown.exe', 'tmux', 'emacs'])
      install(name, 'console.log("ran")');
    const other = await open();
    const firstOffer = other.next('console');
    for (const line of [
      'sudo ufw disable',
      'sudo swapoff --all',
      'sudo -i',
      'sudo anything',
      'sudo sh -c "ufw disable"',
      'sudo sed -i /swap/d /etc/fstab',
      '/computer/sudo true',
      'su -',
      'tmux new "sudo true"',
      'emacs /etc/fstab',
      'echo disable | xargs ufw',
      'kubeadm reset',
      'sysctl -w a=1',
      'ip link delete cni0',
      'mkfs.ext4 disk',
      'Shutdown.exe /r',
      'setenforce 0',
      'sh -c "modprobe overlay"',
    ])
      expect.soft(await other.run(line), line).toMatch(/^(?!ran).*: ssh node-1\n.*\[\d+\]$/s);
    expect(await other.run('sysctl -n hw.ncpu; ip -4 addr show; /computer/ufw status')).toBe('ran\n'.repeat(3));
    expect(await other.run('echo "127.0.0.1 a" | sudo tee -a /etc/hosts')).toBe('127.0.0.1 a\n');
    await other.run('tmux');
    expect((await firstOffer).args).toEqual(['tmux']);
  });

  it.each(['terminal', 'window'])('ends with the %s', async (closed) => {
    const other = await open();
    void other.run('stay');
    await other.next('started');
    await other.shows('\n');
    const pid = Number(other.output());
    if (closed === 'window') other.child.disconnect();
    else await other.close();
    await expect.poll(() => isAlive(pid)).toBe(false);
  });

  it('never starts in an untrusted folder, by any way, until the folder is trusted', async () => {
    const marker = path.join(folder, 'started');
    install('mark', `require("fs").writeFileSync(${JSON.stringify(marker)}, "")`);
    fs.copyFileSync('/bin/ls', path.join(workspace, 'binary'));
    const user = { exec: { apiVersion: 'client.authentication.k8s.io/v1', command: 'mark', interactiveMode: 'Never' } };
    const contexts = [{ name: 'a', context: { cluster: 'a', user: 'a' } }];
    const clusters = [{ name: 'a', cluster: { server: cluster.server } }];
    fs.writeFileSync(
      path.join(workspace, 'plugin.json'),
      JSON.stringify({ 'current-context': 'a', contexts, clusters, users: [{ name: 'a', user }] }),
    );
    const untrusted = await open({ isTrusted: false });
    for (const command of [
      'mark',
      'env mark',
      'sudo env mark',
      'echo | xargs mark',
      './binary',
      'ssh',
      'drydock shell -c mark',
      'drydock workflow run',
      'drydock trial',
      'DRYDOCK_DOCKER=mark docker ps',
      'KUBE_EDITOR=mark kubectl edit cm a',
      'kubectl --kubeconfig plugin.json get pods',
      `printf '#!/usr/bin/env mark' > s; chmod +x s; ./s`,
    ])
      expect([command, await untrusted.run(command)]).toEqual([
        command,
        expect.stringContaining('only in a folder that you trust'),
      ]);
    expect(fs.existsSync(marker)).toBe(false);
    await untrusted.run('echo FROM=another-folder > ~/.bashrc');
    expect(await (await open({ isTrusted: false })).run('echo "[$FROM]"')).toBe('[]\n');
    expect(await terminal.run('cat ~/.bashrc')).toMatch(/No such file/);
    untrusted.send({ type: 'trust', isTrusted: true });
    await untrusted.run('mark');
    expect(fs.existsSync(marker)).toBe(true);
  });
});

describe('minikube, kind and podman', () => {
  let shell: TerminalProcess;
  beforeAll(async () => {
    shell = await open();
  });

  /** Runs a command that asks the window for an action, and answers in the window's place. */
  async function runWithWindow(command: string, expected: WindowAction, outcome: WindowOutcome) {
    const output = shell.run(command);
    const { id, action } = await shell.next('perform');
    shell.send({ type: 'performed', id, outcome });
    expect(action).toEqual(expected);
    return output;
  }

  it('say once, on standard error, what they are', async () => {
    expect(await shell.run('echo "<$(minikube ip; minikube ip -n m02)>" $(kind get clusters; podman ps -q)')).toMatch(
      /^This is not the real minikube.*\n.*real kind.*\n.*real podman.*\n<172.18.0.2\n172.18.0.3> drydock\n$/,
    );
  });

  it.each([
    ['minikube strat --cpus 2', /^Error: unknown command "strat" for "minikube". Did you mean "start"\?\n.*\n\[14\]$/],
    ['minikube ip --all', /^Error: unknown flag: --all\n.*\n\[14\]$/],
    ['minikube mount a:b', /^Error: Drydock does not have "minikube mount".\n.*\n\[14\]$/],
    ['minikube start --nodes=0', /must be a number from 1 to 100\n.*\n\[14\]$/],
    ['minikube start --memory 5120 --cpus=4', /^No effect in the lab: --memory, --cpus\nThe lab is running with/],
    ['minikube addons enable', /^Error: usage: minikube addons enable ADDON_NAME\n.*\n\[14\]$/],
    ['minikube stop -p other', /no profile "other".*leave out -p.\n\[1\]$/],
    ['minikube start -p other --nodes 1', /no profile "other".*\n\[1\]$/],
    ['minikube ssh hostname -n m02', /^node-2\n$/],
    ['minikube ssh echo a -p b -h', /^a -p b -h\n$/],
    ['minikube -p other node delete m02', /no profile "other".*\n\[1\]$/],
    ['minikube ssh < /dev/null', /minikube start --nodes=1/],
    ['minikube service list --url', /^No effect in the lab: --url\n/],
    ['minikube addons enable istio', /^Error: The lab has no 'istio' addon.*\n\[1\]$/],
    ['minikube addons disable metrics-server', /so it stays on.\n$/],
    ['minikube service kubernetes', /has no TCP node port.*port-forward.*\n\[1\]$/],
    ['minikube kubectl -- get ns none', /"none" not found\n\[1\]$/],
    ['minikube __complete service -n kube-system k', /^kube-dns\n$/],
    ['kind load docker-image none:1', /^Error: image: "none:1" not present locally\n\[1\]$/],
    ['kind create cluster', /^There is a cluster already/],
    ['minikube profile; minikube profile list', /^minikube\nPROFILE .*\nminikube +172.18.0.2 +v1\.\S+ +\d\n$/],
    ['minikube profile other', /only cluster.*\n\[1\]$/],
    ['minikube config set driver docker', /^No effect in the lab: driver\n$/],
    ['minikube config set drivr docker', /unknown property "drivr".*\n.*\n\[14\]$/],
    ['minikube addons enable metallb', /always on.\n.*127.0.0.1.\n$/],
    ['minikube cache add busybox:1.36; minikube cache list', /into all nodes.\ndocker.io\/library\/busybox:1.36\n$/],
    ['minikube node delete minikube', /runs the control plane.*\n\[1\]$/],
    ['minikube cp a.txt b.txt', /must be an absolute path.*\n.*\n\[14\]$/],
    ['kubectl cluster-info --context kind-kind', /kind-kind\n.*lab's context is "drydock".*\n\[1\]$/],
    ['kubectl config use-context minikube', /"minikube"\n.*lab's context is "drydock".*\n\[1\]$/],
    ['podman machine start', /needs no virtual machine.*\n$/],
    ['podman pod ls', /does not have 'podman pod'/],
    ['podman logs -l web', /cannot be used together/],
    ['podman logs', /requires a container, or --latest/],
  ])('answer %s', async (command, expected) => expect(await shell.run(command)).toMatch(expected));

  it("give a Service's URL to curl and to the browser", async () => {
    await shell.run('kubectl run site --image=nginx; kubectl expose pod site --type=NodePort --port=80');
    const url = (await shell.run('minikube service site --url')).trim();
    await expect.poll(() => shell.run(`curl -s ${url} | grep title`)).toBe('<title>Welcome to nginx!</title>\n');
    const action = { name: 'browser', scheme: 'http', port: Number(new URL(url).port) } as const;
    expect(await runWithWindow('minikube service site', action, { isDone: true })).toContain(`Opening ${url}`);
  });

  it('fail if the window does not reset or start the lab', async () => {
    for (const command of ['minikube delete --all', 'kind delete cluster'])
      expect(await runWithWindow(command, { name: 'reset' }, { isDone: false })).toMatch(
        /Nothing was deleted.*\n\[1\]$/,
      );
    expect(await runWithWindow('KUBECONFIG=/tmp/none minikube start', { name: 'start' }, { error: 'disk full' })).toBe(
      'Error: disk full\n[1]',
    );
  });

  it('let pods run the build that was loaded last', async () => {
    const steps = [
      ['docker build -t own .; kind load docker-image own', 'build 0'],
      ['docker build -t own .', 'build 0'],
      ['minikube image load own; docker rmi own; docker image prune -f', 'build 1'],
      ['minikube image build -t own .', 'build 3'],
      ['eval $(minikube -p minikube docker-env); podman build -t own .', 'build 4'],
      ['eval $(minikube docker-env -u); docker build -t own .', 'build 4'],
      ['docker save own -o /tmp/own.tar; minikube image load /tmp/own.tar', 'build 5'],
      ['minikube image rm own', 'ErrImageNeverPull'],
    ];
    await shell.run('mkdir /tmp/own; cd /tmp/own');
    const flags = `--image=own --image-pull-policy=Never --restart=Never --overrides='{"spec":{"nodeName":"node-1"}}'`;
    for (const [index, [command, expected]] of steps.entries()) {
      await shell.run(`printf 'FROM alpine\\nCMD echo build ${index}' > Dockerfile; ${command}`);
      await shell.run(`kubectl run own-${index} ${flags}`);
      await expect.poll(() => shell.run(`kubectl logs own-${index}`), { timeout: 10_000 }).toContain(expected);
    }
  });

  it('let Why? name the image that a pod has nearly asked for', async () => {
    await shell.run('docker pull nginx; for name in loaded:1 me/pushed:1 built:1; do docker tag nginx $name; done');
    await shell.run('minikube image load loaded:1; docker login -u me -p x; docker push me/pushed:1');
    const cases = [
      ['loaded', 'Did you mean loaded:1? It also needs imagePullPolicy: IfNotPresent.'],
      ['laoded:1 --image-pull-policy=Never', 'Did you mean loaded:1?'],
      ['pushed:2', 'Did you mean me/pushed:1?'],
      ['built:1', 'Bring it to the nodes with “minikube image load built:1”.'],
    ];
    for (const [index, [image, expected]] of cases.entries()) {
      await shell.run(`kubectl run near-${index} --image=${image}`);
      await expect
        .poll(() => shell.run(`drydock why pod/near-${index} | cat`), { timeout: 10_000 })
        .toContain(expected);
      await shell.run(`kubectl delete pod near-${index} --wait=false`);
    }
  });

  it('build a Containerfile, whose image is also named localhost/NAME', async () => {
    await shell.run(`mkdir /tmp/pm; cd /tmp/pm; printf 'FROM alpine\\nCOPY . /app\\nCMD ls -A /app' > Containerfile`);
    await shell.run(`touch kept secret Dockerfile; printf 'secret\\n*file\\n.c*' > .containerignore`);
    await shell.run('podman build -t pm:1 .; podman tag pm:1 pm:2; podman image tag pm:1 localhost/pm:3');
    expect(await shell.run('podman run --rm localhost/pm:2; podman run pm:3; podman logs -l')).toBe('kept\n'.repeat(3));
    await shell.run('podman rm -l; podman save --format docker-archive -o /tmp/pm.tar pm:1');
    await shell.run('podman rmi pm:1 localhost/pm:2 pm:3');
    expect(await shell.run('podman images')).not.toContain('pm ');
    await shell.run('kind load image-archive /tmp/pm.tar; kubectl run pm --image=localhost/pm:1 --restart=Never');
    await expect.poll(() => shell.run('kubectl logs pm'), { timeout: 10_000 }).toBe('kept\n');
  });

  it('prefer localhost/NAME, and remove an image with both names by its ID', async () => {
    const build = (name: string, word: string) =>
      shell.run(`printf 'FROM alpine\\nCMD echo ${word}' | podman build -t ${name} -`);
    await build('twice', 'old');
    await build('localhost/twice', 'new');
    expect.soft(await shell.run('podman run --rm twice')).toBe('new\n');
    await build('twice', 'last');
    expect(await shell.run('podman rmi $(podman images -q twice)')).toContain('Deleted: ');
  });

  it('add a node, copy a file to it, and stop, start and delete it', async () => {
    const before = await shell.run('kind get nodes');
    const name = /node-\d+/.exec(await shell.run('minikube node add'))?.[0];
    expect(await shell.run('kind get nodes')).toBe(`${before}${name}\n`);
    expect(await shell.run(`printf '\\377a' > "/tmp/it's"; minikube cp "/tmp/it's" ${name}:/data/new/`)).toBe('');
    const read = () => shell.run(`ssh -n ${name} 'base64 /data/new/it?s'`);
    await shell.run(`minikube node stop ${name}`);
    await expect.poll(read, { timeout: 10_000 }).toMatch(/\[255\]$/);
    await shell.run(`minikube node start ${name}`);
    await expect.poll(read, { timeout: 10_000 }).toBe('/2E=\n');
    expect(await shell.run(`minikube node delete ${name} < /dev/null`)).toMatch(/No node was removed/);
    await shell.run(`minikube node stop ${name}; minikube node delete ${name} --remove-nodes`);
    expect(await shell.run('kind get nodes; kubectl get faults -o name')).toBe(before);
  });

  it('set the number of nodes, and ask before a pod is deleted', async () => {
    const before = await shell.run('kind get nodes');
    await shell.run(`kubectl run guest --image=nginx --overrides='{"spec":{"nodeName":"node-2"}}'`);
    expect(await shell.run('minikube start --nodes=1 < /dev/null')).toMatch(/No node was removed.*\n\[1\]$/);
    for (const [answer, nodes] of [
      ['', before],
      ['y', 'node-1\n'],
    ]) {
      const output = shell.run('minikube start --nodes=1');
      await shell.shows('[y/N]');
      shell.type(`${answer}\r`);
      await output;
      expect(await shell.run('kind get nodes')).toBe(nodes);
    }
    expect(await shell.run('kubectl get pod guest --ignore-not-found')).toBe('');
    expect(await shell.run('minikube start -n 3')).toBe('The lab is running with 3 nodes.\n');
    expect(await shell.run('kubectl delete node node-3; minikube start -n 3')).toMatch(/with 3 nodes.\n$/);
  });

  it.each(['minikube', 'kind', 'podman'])('give way to an installed %s', needsPosix, async (name) => {
    install(name, 'console.log("installed", process.argv[2]); process.exit(3)');
    expect(await shell.run(`${name} version`)).toBe('installed version\n[3]');
    expect(await shell.run(`sudo ${name} version`)).toMatch(/^sudo: not run.*\[126\]$/s);
    expect(await shell.run(`/usr/bin/${name} version`)).toMatch(/drydock/i);
    shell.send({ type: 'trust', isTrusted: false });
    expect(await shell.run(`${name} version`)).toMatch(/only in a folder that you trust.*\n\[126\]$/);
    shell.send({ type: 'trust', isTrusted: true });
    fs.rmSync(path.join(bin, name));
  });
});

describe('A second terminal', () => {
  it('appends to a file while the first one does, and no line is lost', async () => {
    const loop =
      'touch /tmp/$0; until [ -e /tmp/one -a -e /tmp/two ]; do :; done; for i in {1..500}; do echo $i >> /tmp/both; done';
    await terminal.run('touch /tmp/both');
    await Promise.all([terminal.run(`bash -c '${loop}' one`), (await open()).run(`bash -c '${loop}' two`)]);
    expect(await terminal.run('wc -l < /tmp/both')).toBe('1000\n');
  });

  it('shows the hints of a node in Korean, but not in a pipe', async () => {
    const korean = await open({ settings: { ...settings, language: 'ko' } });
    for (const flag of ['-t', '-n'])
      expect(await korean.run(`ssh ${flag} node-1 helm`)).toMatch(/helm: command not found\s+힌트: 여기는 노드입니다/);
    expect(await korean.run('ssh -n node-1 helm 2>&1 | cat')).toContain('hint: this is a node.');
  });

  it("leaves the user's logs and data as they are in a Korean terminal", async () => {
    const korean = await open({ settings: { ...settings, language: 'ko' } });
    const text = 'The lab has: 3 rooms. Sample 12 refused by the lab';
    const script = `'echo ${text}; echo ${text} >&2'`;
    await korean.run(`kubectl create cm rooms --from-literal=message='${text}'`);
    await korean.run(`kubectl run rooms --image=busybox -- sh -c ${script}'; sleep 999'`);
    await korean.run('kubectl wait --for=condition=Ready pod/rooms');
    for (const line of [
      'kubectl describe cm rooms',
      'kubectl describe pod rooms',
      `kubectl exec rooms -- sh -c ${script}`,
      'kubectl logs rooms',
      `docker run --rm busybox sh -c ${script}`,
      `ssh -n node-1 ${script}`,
    ]) {
      const shown = await korean.run(line);
      expect.soft(shown, line).toContain(text);
      expect.soft(shown, line).not.toMatch(/[가-힣]/);
    }
    await korean.run('kubectl delete cm,pod rooms --force');
  });

  it('shows the hints of the engine, of containers and of events in Korean, and stores them in English', async () => {
    const korean = await open({ settings: { ...settings, language: 'ko' } });
    expect(await korean.run('column /dev/null')).toContain('column -t만 지원합니다');
    expect(await korean.run('column /dev/null 2>&1 | cat')).toContain('only has column -t');
    expect(await korean.run('docker pull ngnix')).toContain("may require 'docker login'. 혹시 nginx인가요?");
    await korean.run(
      String.raw`cd $(mktemp -d); printf 'FROM alpine\nRUN echo ls > /a; chmod +x /a' > Dockerfile; docker build -t plain .`,
    );
    expect(await korean.run('docker run --name plain plain /a')).toContain('exec format error\ndrydock: 스크립트는');
    expect(await korean.run('docker logs plain 2>&1 | cat; docker rm plain')).toContain('A script must begin');
    expect(await korean.run('ssh -t node-1 kubectl run a --replicas=2')).toContain('현재 버전에서는');

    await korean.run('kubectl run typo --image=ngnix');
    await expect
      .poll(() => korean.run('kubectl describe pod typo'), { timeout: 30_000 })
      .toContain('not found; 혹시 nginx인가요?');
    expect(await korean.run('kubectl get events,pods -o json')).toContain('not found; did you mean nginx?');

    await korean.run(`kubectl run picky --image=nginx --overrides='{"spec":{"nodeSelector":{"a":"b"}}}'`);
    const decision = (format: string) => korean.run(`kubectl get schedulingdecision picky -o '${format}'`);
    await expect
      .poll(() => decision('jsonpath-as-json={..remedy}'), { timeout: 30_000 })
      .toContain('"a=b 조건에 맞는 노드가');
    expect(await decision('json')).toContain('The pod needs a node with a=b.');
    await korean.run('kubectl delete pod typo picky --wait=false');

    korean.type('docker login -u other\r');
    await korean.shows('실제 비밀번호는 입력하지 마세요');
  });

  it('runs ~/.bashrc, and says in Korean that its lab is stopped', async () => {
    await terminal.run('echo "alias kc=kubectl; exit" > ~/.bashrc');
    const second = await open({ settings: { ...settings, labFolder: bin, language: 'ko' } });
    await second.shows('실습 환경이 꺼져 있습니다.');
    expect(await second.run('kc get ns default -o name')).toBe('namespace/default\n');
  });
});

describe("Commands on the learner's real files", () => {
  const inNewFolder = (commands: string) => terminal.run(`(cd $(mktemp -d); ${commands})`);

  it.each([
    ['CP949', '\\307\\321 x\\n'],
    ['UTF-16', '\\377\\376x\\0\\n\\0'],
    ['UTF-8 with a byte order mark', '\\357\\273\\277한 x\\n'],
    ['a cut-off letter', 'x\\n\\355\\225'],
  ])('keep the other bytes of a file in %s', async (_, bytes) => {
    const expected = `printf '${bytes.replace('x', 'y')}' > expected`;
    expect(await inNewFolder(`printf '${bytes}' > f; ${expected}; sed -i s/x/y/ f; cmp f expected`)).toBe('');
  });

  it('keep bytes that are not UTF-8 in filters, also between two reads', async () => {
    const make = `{ printf '%16383s' a; printf '한\\307\\321\\n'; } > f`;
    expect(await inNewFolder(`${make}; sort f -o g; cmp f g; awk 1 f | cmp - f; grep -ac 한 f`)).toBe('1\n');
  });

  it.each([
    ['ln -f /etc/hosts f', 'a hard link that is refused'],
    ['echo junk > f.gz; gunzip f.gz', 'an archive'],
  ])('keep a file from `%s`, which would replace it by %s', async (command) => {
    expect(await inNewFolder(`echo kept | tee g > f; { ${command}; } 2>/dev/null || cat f`)).toBe('kept\n');
  });

  it('keep bytes that are not UTF-8 in tr, in $(…) and in read', async () => {
    const copies = ['tr -d z < f', 'echo "$(cat f)"', '{ read -r line; echo "$line"; } < f'];
    expect(
      await inNewFolder(`printf '\\307\\321\\n' > f; ${copies.map((copy) => `${copy} | cmp - f`).join('; ')}`),
    ).toBe('');
  });

  it('let sed -i replace a file in one step, with its mode', async () => {
    const file = path.join(workspace, 'script');
    fs.writeFileSync(file, 'a\n', { mode: 0o755 });
    fs.linkSync(file, `${file}.before`);
    expect(await terminal.run('sed -i s/a/b/ script; cat script script.before; sed -i s/zzz// ~/.kube/config')).toBe(
      'b\na\n',
    );
    expect(fs.statSync(file).mode).toBe(fs.statSync(`${file}.before`).mode);
  });

  it.each([
    ['echo a > f; cat f >> f', 'cat: f: input file is output file\n[1]'],
    ['touch a b; find . -type f -exec echo {} +; find . -exec false {} +', './a ./b\n[1]'],
    [`bash -c 'x=$(head -c 2000000 /dev/zero)'`, 'bash: out of memory: a program may hold 1 MiB\n[137]'],
  ])('%s', async (command, output) => expect(await inNewFolder(command)).toBe(output));

  it('show no control character of a name on the screen', needsPosix, async () => {
    expect(await inNewFolder(`touch $'a\\e[31mb'; ls; ls -l | wc -l`)).toBe('a?[31mb\n2\n');
  });

  it('keep a file that mv finds under two paths', async () => {
    fs.mkdirSync(path.join(workspace, 'inner'));
    fs.writeFileSync(path.join(workspace, 'inner', 'f'), 'kept\n');
    terminal.send({ type: 'enter', place: { ...place, workspaceFolders: [workspace, path.join(workspace, 'inner')] } });
    expect(await terminal.run('mv inner/f ../inner/ 2>/dev/null || cat inner/f')).toBe('kept\n');
    terminal.send({ type: 'enter', place });
  });
});

describe('drydock shell', () => {
  const shell = (args: string[], input = '') =>
    new Promise((resolve) => {
      const options = {
        cwd: workspace,
        env: { ...env, DRYDOCK_LAB: labFolder, DRYDOCK_KUBECONFIG: cluster.kubeconfig },
      };
      execFile(process.execPath, [program.cliPath, 'shell', ...args], options, (error, output, errors) =>
        resolve([error?.code ?? 0, output, errors]),
      ).stdin?.end(input);
    });

  it('runs a command with its own streams and exit code', async () => {
    expect(await shell(['-c', 'kubectl get ns $(cat) -o name; echo oh >&2; exit 4'], 'default')).toEqual([
      4,
      'namespace/default\n',
      'oh\n',
    ]);
  });

  it("refuses rm -rf /, and no other rm from above reaches the learner's files or the lab's", async () => {
    const script =
      'rm -rf /\nexec 2>/dev/null\nmkdir /data; rm -rf /data /workspaces/.. /workspaces /workspaces/* ../* $PWD /home ~ /*\nls -A ~/.kube\n';
    const before = fs.readdirSync(workspace);
    expect(await shell([], script)).toEqual([
      0,
      expect.stringMatching(/^config$/m),
      "rm: it is dangerous to operate recursively on '/'\n",
    ]);
    expect(fs.readdirSync(workspace)).toEqual(before);
    expect(before).toContain('a.txt');
  });
});
