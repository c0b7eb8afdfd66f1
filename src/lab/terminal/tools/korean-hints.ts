/** A sentence of ours and its translation. `{0}` stands for a value on the same line; at the start, for one word. */
export type Translation = readonly [english: string, korean: string];

/** What the lab adds to the messages of the original tools. The rows are applied in order. */
export const koreanHints: readonly Translation[] = [
  // A node's shell
  ['you are root already.', '이미 root입니다.'],
  [
    "a simulated node's only container runtime is containerd. List its containers with:",
    '시뮬레이션된 노드의 컨테이너 런타임은 containerd뿐입니다. 컨테이너를 보려면:',
  ],
  ["control this node's kubelet with systemctl.", '이 노드의 kubelet은 systemctl로 제어하세요.'],
  [
    'a simulated node has no firewall. Skip this step.',
    '시뮬레이션된 노드에는 방화벽이 없습니다. 이 단계는 건너뛰세요.',
  ],
  [
    "a simulated node's network needs no setup. Skip this step.",
    '시뮬레이션된 노드의 네트워크는 설정할 필요가 없습니다. 이 단계는 건너뛰세요.',
  ],
  [
    'a simulated node has a swap file already. Use it with: swapon /swap.img',
    '시뮬레이션된 노드에는 스왑 파일이 이미 있습니다. 사용하려면: swapon /swap.img',
  ],
  [
    "a simulated node's kernel is set up only with sysctl and modprobe. Skip this step.",
    '시뮬레이션된 노드의 커널은 sysctl과 modprobe로만 설정합니다. 이 단계는 건너뛰세요.',
  ],
  [
    'a simulated node downloads no packages. List those that it has with: apt list',
    '시뮬레이션된 노드는 패키지를 내려받지 않습니다. 들어 있는 패키지를 보려면: apt list',
  ],
  ["a simulated node's disks can't be changed.", '시뮬레이션된 노드의 디스크는 바꿀 수 없습니다.'],
  ["switch a node off and on in the lab's terminal, with:", '노드는 실습 터미널에서 끄고 켭니다:'],
  [
    "a simulated node's clock and users can't be changed. Skip this step.",
    '시뮬레이션된 노드의 시계와 사용자는 바꿀 수 없습니다. 이 단계는 건너뛰세요.',
  ],
  [
    'a simulated node has no internet, and needs no package key. Go on with the next step.',
    '시뮬레이션된 노드는 인터넷에 연결되지 않고, 패키지 키도 필요 없습니다. 다음 단계로 넘어가세요.',
  ],
  [
    'no key has arrived, so the keyring is empty. A simulated node needs none. Go on with the next step.',
    '받은 키가 없어서 키링이 비어 있습니다. 시뮬레이션된 노드에는 키가 필요 없으니 다음 단계로 넘어가세요.',
  ],
  [
    'version {0} was not installed. A simulated node has one version, so go on with that.',
    '{0} 버전은 설치하지 않았습니다. 시뮬레이션된 노드에는 버전이 하나뿐이니 그대로 진행하세요.',
  ],
  [
    "{0} is built into a simulated node, and can't be removed.",
    '{0} 패키지는 시뮬레이션된 노드에 내장되어 있어 지울 수 없습니다.',
  ],
  ['{0} is not needed on a simulated node.', '{0} 패키지는 시뮬레이션된 노드에 필요하지 않습니다.'],
  [
    "the lab's network goes on working. On a real node, pods would lose connections.",
    '실습 환경의 네트워크는 계속 동작합니다. 실제 노드라면 파드의 통신이 끊깁니다.',
  ],
  [
    'a simulated node has only some settings. List them with:',
    '시뮬레이션된 노드에는 일부 설정만 있습니다. 목록을 보려면:',
  ],
  ['load its module first, with:', '먼저 모듈을 로드하세요:'],
  [
    "in the cluster and in the lab's terminal, this node keeps the name:",
    '클러스터와 실습 터미널에서는 이 노드의 원래 이름을 그대로 씁니다:',
  ],
  [
    'a simulated node restarts only at once, with:',
    '시뮬레이션된 노드는 재부팅을 예약할 수 없습니다. 바로 재부팅하려면:',
  ],
  ['no NFS server runs on this node. Type:', '이 노드에서 NFS 서버가 실행 중이 아닙니다. 다음을 입력하세요:'],
  [
    "this node has no ~/.kube/config. Copy it from node-1 with scp, or type exit and use the lab's terminal.",
    '이 노드에는 ~/.kube/config가 없습니다. scp로 node-1에서 복사하거나, exit로 나가 실습 터미널을 쓰세요.',
  ],
  [
    "this is a node. Type exit, and run {0} in the lab's terminal.",
    '여기는 노드입니다. exit로 나간 뒤 실습 터미널에서 {0} 명령을 실행하세요.',
  ],
  ["list this node's containers with:", '이 노드의 컨테이너를 보려면:'],
  ['the node is switched off. To find the Fault that stops it:', '노드가 꺼져 있습니다. 노드를 멈춘 Fault를 찾으려면:'],
  ['{0} is not supported for a simulated node. See:', '{0} 옵션은 시뮬레이션된 노드에서 쓸 수 없습니다. 도움말:'],
  [
    'the token is unknown or has expired, or kube-controller-manager is down. A real kubeadm tries for 5 minutes.',
    '토큰이 없거나 만료되었거나, kube-controller-manager가 멈춰 있습니다. 실제 kubeadm은 5분 동안 다시 시도합니다.',
  ],
  [
    "see 'systemctl status kubelet' and 'journalctl -u kubelet'",
    "'systemctl status kubelet'과 'journalctl -u kubelet'으로 확인하세요.",
  ],
  ['hint: see {0} --help', '힌트: 사용법을 보려면: {0} --help'],
  [
    "on a real control-plane node, reset deletes the control plane, its keys and etcd's data. This lab resets only workers.",
    '실제 컨트롤 플레인 노드에서 reset은 컨트롤 플레인과 키, etcd 데이터를 지웁니다. 이 실습 환경에서는 워커만 초기화할 수 있습니다.',
  ],
  ["to restore this node's files, type exit and run:", '이 노드의 파일을 복구하려면 exit로 나간 뒤 실행하세요:'],
  [
    'a worker has no admin.conf. Run this on the control-plane node.',
    '워커에는 admin.conf가 없습니다. 컨트롤 플레인 노드에서 실행하세요.',
  ],
  [
    "a node has no internet. Type exit, and run this command in the lab's terminal.",
    '노드는 인터넷에 연결되지 않습니다. exit로 나간 뒤 실습 터미널에서 이 명령을 실행하세요.',
  ],
  ['this lab has its control plane already.', '이 실습 환경에는 이미 컨트롤 플레인이 있습니다.'],
  [
    'to build a cluster yourself, run "Drydock: Build a Cluster with kubeadm" in VS Code, or:',
    '클러스터를 직접 구축하려면 VS Code에서 "Drydock: Build a Cluster with kubeadm"을 실행하세요. 또는:',
  ],
  [
    "in the lab, only {0} can run the control plane. Run 'kubeadm init' there, and 'kubeadm join' here.",
    "실습 환경에서는 {0}만 컨트롤 플레인이 될 수 있습니다. 'kubeadm init'은 그곳에서, 여기서는 'kubeadm join'을 실행하세요.",
  ],
  ["use this machine's address in place of your guide's:", '교재의 주소 대신 이 머신의 주소를 쓰세요:'],
  [
    "remove the cause, run 'kubeadm reset', and try again.",
    "원인을 해결하고 'kubeadm reset'을 실행한 뒤 다시 시도하세요.",
  ],
  [
    "these machines have no internet. Apply Flannel's or Calico's manifest in the lab's terminal.",
    '이 머신은 인터넷에 연결되지 않습니다. Flannel이나 Calico의 매니페스트는 실습 터미널에서 적용하세요.',
  ],
  [
    'these machines have no cluster yet. To create one: ssh {0}, then kubeadm init',
    '아직 클러스터가 없습니다. ssh {0} 명령으로 접속해 kubeadm init으로 만드세요.',
  ],
  // Outages and repair-nodes
  [
    "the API server is down: {0} is not serving on {1}. To see why: ssh {2}, then crictl ps -a. To restore the node's configuration:",
    'API 서버가 멈춰 있습니다. {1}에서 {0}이(가) 동작하지 않습니다. 원인을 보려면 ssh {2} 명령으로 접속해 crictl ps -a를 실행하세요. 노드 설정을 복구하려면:',
  ],
  [
    '{0} has no data of etcd. A real etcd would start with an empty cluster; the lab stops and keeps your objects. Check that --data-dir is the mountPath of a hostPath with the data, or run:',
    '{0}에 etcd 데이터가 없습니다. 실제 etcd는 빈 클러스터로 시작하지만, 실습 환경은 오브젝트를 보존한 채 멈춥니다. --data-dir이 데이터가 있는 hostPath의 mountPath인지 확인하거나 다음을 실행하세요:',
  ],
  [
    'Its process is suspended or very busy. Try again, or restart it with "Drydock: Restart Cluster" in VS Code. If you have suspended "drydock up" with Ctrl-Z, type fg there.',
    '실습 환경의 프로세스가 일시 중지되었거나 매우 바쁩니다. 다시 시도하거나 VS Code에서 "Drydock: Restart Cluster"로 재시작하세요. "drydock up"을 Ctrl-Z로 멈췄다면 그 터미널에서 fg를 입력하세요.',
  ],
  ['"{0}" is not a node\'s name, such as node-1', '"{0}"은(는) 노드 이름이 아닙니다. node-1처럼 쓰세요.'],
  ["No node's configuration was changed.", '설정이 바뀐 노드가 없습니다.'],
  ['no file was changed. Its kubelet starts again.', '바뀐 파일이 없습니다. kubelet을 다시 시작합니다.'],
  [
    'restored the defaults at these paths. Any file of yours there was moved to /var/backups/drydock.',
    '다음 경로를 기본값으로 복구했습니다. 직접 고친 파일은 /var/backups/drydock으로 옮겼습니다.',
  ],
  [
    'If that manifest set up encryption or audit, new Secrets are not encrypted now, and the log ends.',
    '이 매니페스트로 암호화나 감사를 설정했다면, 이제 새 시크릿은 암호화되지 않고 감사 로그도 남지 않습니다.',
  ],
  // All tools
  [
    'the argument "{0}" has {1} ({2}), as text from a web page or PDF often does.',
    '인자 "{0}"에 웹 페이지나 PDF에서 딸려 온 듯한 특수 문자({2})가 있습니다.',
  ],
  [
    'line {0} of {1} has {2} ({3}), as text from a web page or PDF often does.',
    '{1}의 {0}번째 줄에 웹 페이지나 PDF에서 딸려 온 듯한 특수 문자({3})가 있습니다.',
  ],
  ['Type a plain space in its place.', '그 자리에 일반 공백을 입력하세요.'],
  ['Type a line break in its place.', '그 자리에서 줄을 바꾸세요.'],
  ['Type a plain "-" (or "--") in its place.', '그 자리에 "-" 또는 "--" 기호를 직접 입력하세요.'],
  ['Type a plain {0} in its place.', '그 자리에 {0} 기호를 직접 입력하세요.'],
  ['있습니다. Delete it.', '있습니다. 그 문자를 지우세요.'],
  [
    'the JSON in an argument has no double quotes. Windows PowerShell and cmd remove them. Write each one as {0}, such as {1} in PowerShell, or put the JSON into a file (--patch-file).',
    '인자의 JSON에 큰따옴표가 없습니다. Windows PowerShell과 cmd는 큰따옴표를 지우므로 {0} 형태로 쓰세요(PowerShell의 예: {1}). JSON을 파일에 넣어도 됩니다(--patch-file).',
  ],
  ['The folder has "{0}". Rename it to "{1}".', '폴더에 "{0}" 파일이 있습니다. 이름을 "{1}"(으)로 바꾸세요.'],
  [
    'Notepad adds ".txt", and Explorer may hide it.',
    '메모장은 ".txt"를 붙이는데, 탐색기에서는 보이지 않을 수 있습니다.',
  ],
  [
    'Drydock always runs this command itself. To use your own {0}, run it in an ordinary terminal.',
    '이 명령은 항상 Drydock이 직접 실행합니다. 설치한 {0}을(를) 쓰려면 일반 터미널에서 실행하세요.',
  ],
  [
    'Install the real {0} and restart VS Code. Then choose "Drydock (system shell)" from the menu beside the terminal\'s + button, and run it there.',
    '실제 {0}을(를) 설치하고 VS Code를 다시 시작하세요. 그다음 터미널의 + 버튼 옆 메뉴에서 Drydock의 시스템 셸(system shell)을 열어 실행하세요.',
  ],
  [
    'Without VS Code, set {0} to its path and run "drydock {1}" in your own shell.',
    'VS Code 없이 쓰려면 {0}에 그 경로를 지정하고 평소 쓰는 셸에서 "drydock {1}" 명령을 실행하세요.',
  ],
  // kubectl
  [
    'The lab\'s context is "{0}". Use it in place of your tutorial\'s.',
    '실습 환경의 컨텍스트는 "{0}"입니다. 튜토리얼의 컨텍스트 대신 쓰세요.',
  ],
  [
    'A Drydock lab has its own small Argo CD, with the kind Application only. Install it with:',
    '실습 환경에는 Application만 지원하는 작은 Argo CD가 있습니다. 설치하려면:',
  ],
  ['A Drydock lab installs the Gateway API with:', '실습 환경에 Gateway API를 설치하려면:'],
  [
    'Type etcdctl in a Drydock terminal, or drydock etcdctl elsewhere. It needs no address and no certificates',
    'Drydock 터미널에서는 etcdctl을, 다른 곳에서는 drydock etcdctl을 입력하세요. 주소와 인증서는 필요 없습니다',
  ],
  // docker
  [
    'Packages can still be installed in this network. With real Docker this would fail.',
    '이 네트워크에서도 패키지는 설치할 수 있습니다. 실제 도커에서는 실패합니다.',
  ],
  [
    'The lab takes any password. With real Docker this would fail with a wrong one.',
    '실습 환경은 어떤 비밀번호든 받습니다. 실제 도커에서는 비밀번호가 틀리면 실패합니다.',
  ],
  [
    "The built-in docker has only the flags that '{0} --help' lists.",
    "내장 docker는 '{0} --help'에 나오는 옵션만 지원합니다.",
  ],
  [
    'The lab is offline. It has the images that docker search finds',
    '실습 환경은 오프라인입니다. 쓸 수 있는 이미지는 docker search로 찾으세요',
  ],
  ['There are the tags', '쓸 수 있는 태그:'],
  // etcdctl
  [
    'No member of etcd answers. If "kubectl get raftmembers" does not answer either, the lab is frozen.',
    '응답하는 etcd 멤버가 없습니다. "kubectl get raftmembers"도 응답하지 않으면 실습 환경이 멈춘 것입니다.',
  ],
  [
    "To reach the lab's etcd, leave out --endpoints, --cacert, --cert and --key. This etcdctl knows the lab's address and certificates.",
    '실습 환경의 etcd에 접속하려면 --endpoints, --cacert, --cert, --key를 빼세요. 이 etcdctl은 주소와 인증서를 이미 알고 있습니다.',
  ],
  [
    "The cluster's etcd needs --cacert, --cert and --key. Its address and files are in /etc/kubernetes/manifests/etcd.yaml on node-1.",
    '클러스터의 etcd에는 --cacert, --cert, --key가 필요합니다. 주소와 파일 경로는 node-1의 /etc/kubernetes/manifests/etcd.yaml에 있습니다.',
  ],
  // helm
  ['There is no folder {0} here either.', '여기에 {0} 폴더도 없습니다.'],
  ['Add a repository with:', '저장소를 추가하려면:'],
  [
    "Here oci:// means the lab's registry, which has only what you have pushed with 'helm push'. For other charts, use 'helm repo add'.",
    "여기서 oci://는 실습 환경의 레지스트리이고, 'helm push'로 올린 차트만 있습니다. 다른 차트에는 'helm repo add'를 쓰세요.",
  ],
  [
    'YAML reads y, no and 123 as other things than texts. Put the value in quotes.',
    'YAML은 y, no, 123을 문자열로 읽지 않습니다. 값을 따옴표로 감싸세요.',
  ],
  [
    'This release did not create the {0}. Delete it, give yours another name, or add --take-ownership.',
    '이 {0}은(는) 이 릴리스가 만든 것이 아닙니다. 지우거나, 다른 이름을 쓰거나, --take-ownership을 붙이세요.',
  ],
  [
    'If the repository is private, add --username and --password.',
    '비공개 저장소라면 --username과 --password를 붙이세요.',
  ],
  [
    "Check the proxy's address and login in HTTPS_PROXY, HTTP_PROXY or VS Code's setting http.proxy.",
    'HTTPS_PROXY, HTTP_PROXY 또는 VS Code의 http.proxy 설정에서 프록시 주소와 로그인 정보를 확인하세요.',
  ],
  ["Name the certificate of the server's authority with --ca-file.", '서버의 CA 인증서를 --ca-file로 지정하세요.'],
  [
    'The server does not answer. Check the address, and that this computer is online (behind a proxy, set HTTPS_PROXY).',
    '서버가 응답하지 않습니다. 주소와 인터넷 연결을 확인하세요. 프록시를 쓴다면 HTTPS_PROXY를 설정하세요.',
  ],
  [
    "Offline, helm installs a folder (./mine) or a .tgz file. 'helm create mine' starts a chart.",
    "오프라인에서는 폴더(./mine)나 .tgz 파일을 설치할 수 있습니다. 새 차트는 'helm create mine'으로 만듭니다.",
  ],
];

/** The remedies of a SchedulingDecision. */
export const koreanRemedies: readonly Translation[] = [
  [
    'A nominated pod is in the way. Wait until it has its node.',
    '자리를 예약한 파드가 있습니다. 그 파드가 배치될 때까지 기다리세요.',
  ],
  [
    'The pod must share its {0} with a pod with {1}. Start such a pod, or make the affinity preferred.',
    '{1} 파드와 {0} 값이 같은 노드가 필요합니다. 그런 파드를 실행하거나 어피니티를 preferred로 바꾸세요.',
  ],
  [
    'The pod must not share its {0} with a pod with {1}. Add a node with another {2}, run fewer pods, or make the anti-affinity preferred.',
    '{1} 파드와 {0} 값이 다른 노드가 필요합니다. 그런 노드를 추가하거나, 파드를 줄이거나, 안티 어피니티를 preferred로 바꾸세요.',
  ],
  [
    "Running pods refuse to share their {0} with a pod with {1}. Change this pod's labels, or their anti-affinity.",
    '실행 중인 파드들이 같은 {0}에 {1} 파드가 오는 것을 막습니다. 이 파드의 레이블이나 그 파드들의 안티 어피니티를 바꾸세요.',
  ],
  [
    "The pod needs a node with {0}. Label a node so, or change the pod's nodeSelector or node affinity.",
    '{0} 조건에 맞는 노드가 필요합니다. 노드에 레이블을 붙이거나 파드의 nodeSelector 또는 노드 어피니티를 바꾸세요.',
  ],
  [
    'The pod requests {0}, and {1} has {2} left. Request less, delete other pods, or add a node.',
    '파드의 요청량은 {0}인데 {1}에 남은 양은 {2}입니다. 요청량을 줄이거나, 다른 파드를 지우거나, 노드를 추가하세요.',
  ],
  [
    'A nominated pod has port {0} of {1}. Remove the hostPort, choose another, or add a node.',
    '{1}의 {0}번 포트를 다른 파드가 예약했습니다. hostPort를 지우거나 바꾸거나, 노드를 추가하세요.',
  ],
  [
    'The pod {0} has port {1} of {2}. Remove the hostPort, choose another, or add a node.',
    '{2}의 {1}번 포트를 {0} 파드가 쓰고 있습니다. hostPort를 지우거나 바꾸거나, 노드를 추가하세요.',
  ],
  ['The free room is kept for a pod that has preempted others.', '남은 자리는 다른 파드를 선점한 파드의 몫입니다.'],
  ['{0} has as many pods as it can take.', '{0}에는 파드가 가득 찼습니다.'],
  ['Delete other pods, or add a node.', '다른 파드를 지우거나 노드를 추가하세요.'],
  [
    '{0} is cordoned. "kubectl uncordon {1}" opens it again.',
    '{0}은(는) cordon 상태입니다. "kubectl uncordon {1}" 명령으로 풀 수 있습니다.',
  ],
  [
    '{0} has no label {1}. Label the nodes, or change the topologyKey.',
    '{0}에 {1} 레이블이 없습니다. 노드에 레이블을 붙이거나 topologyKey를 바꾸세요.',
  ],
  [
    '{0} would have too many pods with {1}: more than {2} above the emptiest. Make room in another one, raise maxSkew, or use ScheduleAnyway.',
    '{0}에 {1} 파드가 몰려서 가장 적은 곳과의 차이가 {2}개를 넘게 됩니다. 다른 곳에 자리를 만들거나, maxSkew를 높이거나, ScheduleAnyway를 쓰세요.',
  ],
  ["Remove {0} from the pod's spec.schedulingGates.", '파드의 spec.schedulingGates에서 {0} 항목을 지우세요.'],
  [
    '{0} has the taint {1}. Give the pod a toleration for it, or remove the taint.',
    '{0}에 {1} 테인트가 있습니다. 파드에 톨러레이션을 추가하거나 테인트를 지우세요.',
  ],
  [
    "Create the PersistentVolumeClaim {0} in the pod's namespace.",
    '파드의 네임스페이스에 PersistentVolumeClaim {0}을(를) 만드세요.',
  ],
  [
    'A volume of the pod is on another node. Let the pod run there, or give it a new claim.',
    '파드의 볼륨이 다른 노드에 있습니다. 파드를 그 노드에서 실행하거나 새 클레임을 쓰세요.',
  ],
  [
    'The claim {0} has no volume that the pod can use. "kubectl describe pvc {1}" says why.',
    '{0} 클레임에 파드가 쓸 수 있는 볼륨이 없습니다. 이유는 "kubectl describe pvc {1}" 명령으로 확인하세요.',
  ],
  [
    'These nodes can attach no more disks. Delete pods that have claims, or add a node.',
    '이 노드들에는 디스크를 더 연결할 수 없습니다. 클레임을 쓰는 파드를 지우거나 노드를 추가하세요.',
  ],
  [
    'Another pod has a volume that only one pod may use. Delete that pod, or give this one its own claim.',
    '파드 하나만 쓸 수 있는 볼륨을 다른 파드가 쓰고 있습니다. 그 파드를 지우거나 클레임을 따로 만드세요.',
  ],
  [
    'A volume of the pod is in another zone. Let the pod run on a node of that zone.',
    '파드의 볼륨이 다른 영역에 있습니다. 파드를 그 영역의 노드에서 실행하세요.',
  ],
];
