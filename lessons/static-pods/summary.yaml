definition:
  en: The kubelet runs a **static pod** from a file on its node, without the API server. kubectl sees only a copy, the **mirror pod**. With kubeadm, the control plane is four static pods.
  ko: "**스태틱 파드**(static pod)는 kubelet이 API 서버 없이 노드의 파일을 읽어 실행합니다. kubectl에는 사본인 **미러 파드**(mirror pod)만 보입니다. kubeadm으로 만든 컨트롤 플레인은 스태틱 파드 네 개입니다."
atWork:
  en: To change a component's flags, back its manifest up outside the directory, and edit it. If it does not come back, read `crictl logs` on its node. In the lab, `drydock repair-nodes` restores the originals.
  ko: 컴포넌트의 플래그를 바꿀 때는 매니페스트를 디렉터리 밖에 백업한 뒤 고칩니다. 다시 뜨지 않으면 그 노드에서 `crictl logs`를 읽습니다. 실습 환경에서는 `drydock repair-nodes`로 원본을 복구합니다.
commands:
  - run: drydock ssh node-1 grep staticPodPath /var/lib/kubelet/config.yaml
    purpose: { en: Find the directory of static pods, ko: 스태틱 파드 디렉터리 찾기 }
  - run: drydock ssh node-1 cat /etc/kubernetes/manifests/kube-scheduler.yaml
    purpose: { en: Read a component's manifest, ko: 컴포넌트의 매니페스트 읽기 }
  - run: drydock ssh node-1 crictl ps -a
    purpose: { en: List containers without the API server, ko: API 서버 없이 컨테이너 조회 }
  - run: drydock ssh node-1 journalctl -u kubelet -n 5
    purpose: { en: See if the kubelet has rejected a file, ko: kubelet이 거부한 파일이 있는지 확인 }
page:
  en: https://kubernetes.io/docs/tasks/configure-pod-container/static-pod/
  ko: https://kubernetes.io/ko/docs/tasks/configure-pod-container/static-pod/
