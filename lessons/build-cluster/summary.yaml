definition:
  en: "**kubeadm** turns prepared Linux machines into a cluster. `kubeadm init` writes the certificates, kubeconfigs and static pods of the control plane, and `kubeadm join` adds a worker. You install the network plugin yourself."
  ko: "**kubeadm**은 준비된 리눅스 머신을 클러스터로 만듭니다. `kubeadm init`이 컨트롤 플레인의 인증서, kubeconfig, 스태틱 파드를 만들고 `kubeadm join`이 워커를 추가합니다. 네트워크 플러그인은 직접 설치합니다."
atWork:
  en: "On your own servers, go in this order: prepare every machine, run init, copy `admin.conf`, apply a network plugin, and join the workers. To practise on your own, run *Drydock: Build a Cluster with kubeadm*."
  ko: "자체 서버에서는 모든 머신 준비, init, `admin.conf` 복사, 네트워크 플러그인 적용, 워커 조인 순서로 진행합니다. 레슨 없이 혼자 연습하려면 *kubeadm으로 클러스터 구축*(`Drydock: Build a Cluster with kubeadm`)을 실행하세요."
commands:
  - run: drydock ssh node-1 kubeadm config images list
    purpose: { en: List the images that init needs, ko: init에 필요한 이미지 조회 }
  - run: drydock ssh node-1 ls /etc/kubernetes /etc/kubernetes/manifests
    purpose: { en: See what init has written, ko: init이 만든 파일 확인 }
  - run: drydock ssh node-1 journalctl -u kubelet -n 5
    purpose: { en: Read the kubelet's log, ko: kubelet 로그 확인 }
page: https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/create-cluster-kubeadm/
