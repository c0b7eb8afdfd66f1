definition:
  en: "`kubeadm join` makes a machine a node. With a short-lived **bootstrap token**, the machine sends a **certificate signing request**. From then on, its kubelet uses that certificate."
  ko: "`kubeadm join`은 머신을 노드로 만듭니다. 머신은 수명이 짧은 **부트스트랩 토큰**(bootstrap token)으로 **인증서 서명 요청**(CSR)을 보내고, 그 뒤로 kubelet은 발급받은 인증서를 씁니다."
atWork:
  en: To add a server, print a join command on the control plane, and run it on that server. To remove one, run `kubectl drain`, then `kubeadm reset` on it, and then `kubectl delete node`.
  ko: 서버를 추가할 때는 컨트롤 플레인에서 조인 명령을 출력해 그 서버에서 실행합니다. 제거할 때는 `kubectl drain`, 그 서버에서 `kubeadm reset`, `kubectl delete node` 순서로 실행합니다.
commands:
  - run: drydock ssh node-1 kubeadm token create --print-join-command --ttl 10m
    purpose: { en: Print a join command that lasts 10 minutes, ko: 10분 동안 유효한 조인 명령 출력 }
  - run: drydock ssh node-1 kubeadm token list
    purpose: { en: See when the tokens expire, ko: 토큰 만료 시각 확인 }
  - run: kubectl get csr
    purpose: { en: List recent certificate signing requests, ko: 최근 인증서 서명 요청 조회 }
  - run: drydock ssh node-1 kubeadm certs check-expiration
    purpose: { en: See when the control plane's certificates expire, ko: 컨트롤 플레인 인증서 만료일 확인 }
page: https://kubernetes.io/docs/reference/setup-tools/kubeadm/kubeadm-join/
