import { withoutControls } from '../../base/index.ts';
import { showInvisible } from '../../formats/index.ts';
import type { ShellSettings } from '../../formats/messages/index.ts';

const goBack = 'kubectl config use-context drydock';

/** A name from a kubeconfig, on one line. */
const shown = (name: string): string => showInvisible(withoutControls(name).replace(/\s/g, ' '));

const en = {
  greeting: "Drydock's own shell, with kubectl, docker and helm for the lab. Type help to learn more.",
  stopped:
    'The lab is not running. Start it with "Drydock: Start Cluster" in VS Code. Without VS Code, run: drydock up',
  foreignGreeting: (context: string) =>
    `Drydock's own shell. kubectl and helm now use "${shown(context)}", which is not the lab.\nTo go back: ${goBack}`,
  foreignPrompt: (context: string) => `[not the lab: ${shown(context)}]`,
  confirmWrite: (context: string, url: string) =>
    `"${shown(context)}" (${shown(url)}) is not the lab.\nLet this command change that cluster?`,
  writeDeclined: `Cancelled. To go back to the lab: ${goBack}`,
  cannotAsk: (context: string) =>
    `"${shown(context)}" is not the lab, and a background job can't ask you. To change that cluster, name it with --context (helm: --kube-context).`,
  lessonOnlyInLab: (context: string) =>
    `A lesson's commands run only in the lab, and "${shown(context)}" is another cluster. To go back: ${goBack}`,
  lessonNamesOtherServer: (url: string) =>
    `A lesson's commands run only in the lab, and ${shown(url)} is neither the lab nor its kubectl proxy running in a Drydock terminal.`,
  linesAbove: (count: number) => `↑ ${count} more ${count === 1 ? 'line' : 'lines'}: scroll up with the wheel`,
  stillRunning: 'A command still runs. To end it, press Ctrl-C. Then type your line again.',
  confirmSave: (name: string) => `${name} has unsaved changes in the editor. Save it first?`,
  saved: (name: string) => `Saved ${name}.`,
  readsUnsaved: (name: string) =>
    `${name} is not saved, so this command reads its old content. Save it, and run the command again.`,
  help: (folders: string) => `This is Drydock's own shell. It is like bash, and the same on Windows, macOS and Linux.

  Tools      kubectl (k), docker, helm, etcdctl and drydock. They use the lab.
             minikube, kind and podman are translated to the lab, unless you have installed them.
  Commands   cat, curl, grep, jq, sed, vi, watch and more: ls /usr/bin
             NAME --help shows a command's options.
             Others, such as git, are this computer's own programs.
  Files      Your real files are in ${folders}
             ~ and /tmp belong to this shell. It sees no other file of the computer.
  Network    It reaches localhost, but not the addresses of pods.
  Nodes      ssh node-1 opens a shell on a node, and scp copies files from and to it.
  Keys       Tab completes, ↑ and Ctrl-R find earlier commands, Ctrl-C stops a command.
`,
  untrusted: (name: string) =>
    `${showInvisible(name)}: this is a program of your computer. It runs only in a folder that you trust. In VS Code, run "Workspaces: Manage Workspace Trust".`,
  needsConsole: (name: string) =>
    `${showInvisible(name)}: this program needs the terminal of your system. Run it there.`,
  sentToConsole: (name: string) =>
    `${showInvisible(name)}: this program needs the terminal of your system. The command is ready there: press Enter.`,
  administersComputer: (name: string) =>
    `${showInvisible(name)}: not run, because here it would act on your own computer, not on the cluster.`,
  useNode: "hint: a command that sets up or repairs a node belongs in that node's shell. Open it with: ssh node-1",
  onlyInLab: (name: string, host: string) =>
    `${shown(name)}: not run, because ${shown(host)} exists only inside the lab, and this program of your computer would look for it on the real network.\nhint: this terminal's ssh, scp, curl, kubectl and helm reach the nodes. For a real host, use your system's terminal.`,
  kubeconfigWithheld: (name: string, url: string) =>
    `hint: ${shown(name)} did not get your KUBECONFIG, because ${shown(url)} exists only inside the lab. If it needs the cluster, use the lab's own kubeconfig, as a new terminal does.`,
  copyInTwoSteps: (host: string) =>
    `${shown(host)} is not a node of the lab. Copy the files to this terminal first, and then from here.`,
  ownKubeconfig:
    'this terminal reaches the lab through this file, so it is not replaced. Copy to ~/admin.conf, and run: export KUBECONFIG=~/admin.conf',
  insideCluster: (host: string) =>
    `${showInvisible(host)} is inside the cluster, and this terminal is outside. Use kubectl port-forward, or kubectl exec in a pod.`,
  silentPoolAddress: (ip: string) =>
    `${ip} is in an IPAddressPool of MetalLB. It answers only at a Service's port, and only if the pool has an L2Advertisement and comes from a trusted folder.`,
  insideDocker: (ip: string) =>
    `${ip} is the address of a container inside Docker. Publish its port with docker run -p, and use localhost.`,
  noLabNetwork: (cause: string) => `Cannot reach the lab's network: ${cause}`,
  notOnComputer: (name: string, folder: string) =>
    `${showInvisible(name)}: ${showInvisible(folder)} is not on your computer, so this program can't run there. Go to one of your folders, or to ~.`,
  promptSign: (sign: string) => `hint: "${sign}" is only the prompt of the example. Leave it out.`,
  koreanKeyboard: 'hint: the keyboard is set to Korean. Switch it to English.',
  pastedCharacter: (name: string) =>
    `hint: "${name}" has a special character from a web page. Type the command yourself.`,
  tryInstead: (command: string) => `hint: try this instead: ${command}`,
  backslashes: (line: string) =>
    `hint: this shell separates folders with /, not with \\. Try this instead: ${showInvisible(line)}`,
  outsideWorkspace: 'hint: this shell sees only the files in your workspace. Put a path with spaces in quotes.',
  translated: (name: string) => `This is not the real ${name}: Drydock translates its commands to the lab.`,
  podmanIsDocker: "This is not the real podman: Drydock runs the lab's docker in its place.",
  editing: 'Waiting for you to save and close the file in VS Code …',
  onlyInMemory: (file: string) =>
    `${showInvisible(file)}: VS Code can open only the files in /workspaces, /lessons, /tmp and ~. Use vi for this one.`,
  tooManyTools: (count: number) =>
    `${count} tools are running in this terminal. This one waits until one of them ends.`,
};

/** What the terminal itself says. The shell and the tools speak English, as the real ones do. */
export type Texts = typeof en;

const ko: Texts = {
  greeting: 'Drydock 전용 셸입니다. kubectl, docker, helm이 실습 환경에 연결됩니다. 자세한 내용은 help를 입력하세요.',
  stopped:
    '실습 환경이 꺼져 있습니다. VS Code에서 "Drydock: 클러스터 시작"을 실행하세요. VS Code 없이 쓸 때는 drydock up 명령으로 시작하세요.',
  foreignGreeting: (context) =>
    `Drydock 전용 셸입니다. 지금 kubectl과 helm은 실습 환경이 아닌 "${shown(context)}"에 연결됩니다.\n돌아가려면: ${goBack}`,
  foreignPrompt: (context) => `[실습 환경 아님: ${shown(context)}]`,
  confirmWrite: (context, url) =>
    `"${shown(context)}" 컨텍스트(${shown(url)})는 실습 환경이 아닙니다.\n이 명령으로 그 클러스터를 변경할까요?`,
  writeDeclined: `취소했습니다. 실습 환경으로 돌아가려면: ${goBack}`,
  cannotAsk: (context) =>
    `"${shown(context)}" 컨텍스트는 실습 환경이 아니며, 백그라운드 작업에서는 확인을 받을 수 없습니다. 그 클러스터를 변경하려면 --context(helm은 --kube-context)로 지정하세요.`,
  lessonOnlyInLab: (context) =>
    `레슨의 명령은 실습 환경에서만 실행되는데, "${shown(context)}" 컨텍스트는 다른 클러스터를 가리킵니다. 돌아가려면: ${goBack}`,
  lessonNamesOtherServer: (url) =>
    `레슨의 명령은 실습 환경에서만 실행됩니다. ${shown(url)} 주소는 실습 환경도 아니고, Drydock 터미널에 켜 둔 실습 환경의 kubectl proxy도 아닙니다.`,
  linesAbove: (count) => `↑ 위에 ${count}줄 더 있음: 휠로 스크롤하세요`,
  stillRunning: '앞의 명령이 실행 중입니다. 끝내려면 Ctrl-C를 누른 뒤 다시 입력하세요.',
  confirmSave: (name) => `${name} 파일에 저장하지 않은 내용이 있습니다. 먼저 저장할까요?`,
  saved: (name) => `${name} 파일을 저장했습니다.`,
  readsUnsaved: (name) => `${name} 파일이 저장되지 않아 수정 전 내용을 읽습니다. 저장한 뒤 명령을 다시 실행하세요.`,
  help: (folders) => `Drydock 전용 셸입니다. bash처럼 동작하며 Windows, macOS, Linux에서 똑같습니다.

  도구       kubectl(k), docker, helm, etcdctl, drydock. 모두 실습 환경에 연결됩니다.
             minikube, kind, podman은 설치되어 있지 않으면 실습 환경이 대신 처리합니다.
  명령       cat, curl, grep, jq, sed, vi, watch 등. 전체 목록: ls /usr/bin
             옵션은 명령 뒤에 --help를 붙이면 볼 수 있습니다.
             git 같은 그 밖의 명령은 이 컴퓨터에 설치된 프로그램이 실행합니다.
  파일       내 실제 파일이 있는 곳: ${folders}
             ~와 /tmp는 이 셸 전용입니다. 컴퓨터의 다른 파일은 보이지 않습니다.
  네트워크   localhost에는 접속할 수 있지만 파드의 주소에는 접속할 수 없습니다.
  노드       ssh node-1 명령으로 노드의 셸을 열고, scp로 파일을 주고받습니다.
  키         Tab 자동 완성, ↑와 Ctrl-R 이전 명령 찾기, Ctrl-C 명령 중단
`,
  untrusted: (name) =>
    `${showInvisible(name)}: 이 컴퓨터의 프로그램은 신뢰하는 폴더에서만 실행됩니다. VS Code에서 "작업 영역: 작업 영역 신뢰 관리"를 실행하세요.`,
  needsConsole: (name) => `${showInvisible(name)}: 이 프로그램은 시스템 터미널이 필요합니다. 그곳에서 실행하세요.`,
  sentToConsole: (name) =>
    `${showInvisible(name)}: 이 프로그램은 시스템 터미널이 필요합니다. 그곳에 명령을 입력해 두었으니 Enter를 누르세요.`,
  administersComputer: (name) =>
    `${showInvisible(name)}: 여기서는 클러스터가 아닌 내 컴퓨터에 적용되므로 실행하지 않았습니다.`,
  useNode: '힌트: 노드를 설정하거나 고치는 명령은 그 노드의 셸에서 실행하세요. 셸을 열려면: ssh node-1',
  onlyInLab: (name, host) =>
    `${shown(name)}: 실행하지 않았습니다. ${shown(host)} 주소는 실습 환경 안에만 있는데, 내 컴퓨터의 프로그램은 실제 네트워크로 접속하기 때문입니다.\n힌트: 노드에는 이 터미널의 ssh, scp, curl, kubectl, helm으로 접속하세요. 실제 호스트라면 시스템 터미널을 쓰세요.`,
  kubeconfigWithheld: (name, url) =>
    `힌트: ${shown(url)} 주소는 실습 환경 안에만 있어서 ${shown(name)}에 KUBECONFIG를 전달하지 않았습니다. 클러스터가 필요하면 새 터미널에서처럼 실습 환경의 기본 kubeconfig를 쓰세요.`,
  copyInTwoSteps: (host) =>
    `${shown(host)}: 실습 환경의 노드가 아닙니다. 파일을 먼저 이 터미널로 복사한 뒤 다시 보내세요.`,
  ownKubeconfig:
    '이 터미널이 실습 환경에 접속할 때 쓰는 파일이라 덮어쓰지 않았습니다. ~/admin.conf로 복사한 뒤 실행하세요: export KUBECONFIG=~/admin.conf',
  insideCluster: (host) =>
    `${showInvisible(host)}: 클러스터 안의 주소인데, 이 터미널은 클러스터 밖에 있습니다. kubectl port-forward를 쓰거나 kubectl exec으로 파드 안에서 접속하세요.`,
  silentPoolAddress: (ip) =>
    `${ip}: MetalLB의 IPAddressPool에 속한 주소입니다. 신뢰하는 폴더에서 만든 풀이고 L2Advertisement가 있어야 하며, 서비스의 포트에서만 응답합니다.`,
  insideDocker: (ip) =>
    `${ip}: Docker 안에 있는 컨테이너의 주소입니다. docker run -p로 포트를 공개하고 localhost로 접속하세요.`,
  noLabNetwork: (cause) => `실습 환경의 네트워크에 연결할 수 없습니다: ${cause}`,
  notOnComputer: (name, folder) =>
    `${showInvisible(name)}: 현재 폴더(${showInvisible(folder)})는 컴퓨터에 실제로 있는 폴더가 아니어서 이 프로그램을 실행할 수 없습니다. 작업 폴더나 ~로 이동하세요.`,
  promptSign: (sign) => `힌트: 맨 앞의 "${sign}" 기호는 예제의 프롬프트입니다. 빼고 입력하세요.`,
  koreanKeyboard: '힌트: 한글 입력 상태입니다. 한/영 키를 누른 뒤 다시 입력하세요.',
  pastedCharacter: (name) => `힌트: "${name}" 안에 웹 페이지에서 따라온 특수 문자가 있습니다. 명령을 직접 입력하세요.`,
  tryInstead: (command) => `힌트: 대신 이렇게 입력해 보세요: ${command}`,
  backslashes: (line) =>
    `힌트: 이 셸에서는 폴더를 \\ 대신 /로 구분합니다. 이렇게 입력해 보세요: ${showInvisible(line)}`,
  outsideWorkspace: '힌트: 이 셸에서는 작업 폴더 안의 파일만 보입니다. 공백이 있는 경로는 따옴표로 감싸세요.',
  translated: (name) => `실제 ${name}가 아닙니다. Drydock이 명령을 실습 환경에 맞게 바꿔 실행합니다.`,
  podmanIsDocker: '실제 podman이 아닙니다. Drydock이 실습 환경의 docker를 대신 실행합니다.',
  editing: 'VS Code에서 파일을 저장하고 닫을 때까지 기다립니다 …',
  onlyInMemory: (file) =>
    `${showInvisible(file)}: VS Code는 /workspaces, /lessons, /tmp, ~ 안의 파일만 열 수 있습니다. 이 파일은 vi로 여세요.`,
  tooManyTools: (count) => `이 터미널에서 도구 ${count}개가 실행 중입니다. 그중 하나가 끝날 때까지 기다립니다.`,
};

/** The texts of each language. */
export const texts: Readonly<Record<ShellSettings['language'], Texts>> = { en, ko };
