delete:
  wrong:
    - { do: [kubectl cordon node-9], meets: empty }
    - { do: [drydock ssh node-9 kubeadm reset -f], meets: early, undo: [drydock repair-nodes node-9] }
reset:
  wrong:
    - { do: [drydock ssh node-9 systemctl stop kubelet], meets: reset }
    - { do: [drydock ssh node-3 kubeadm reset -f], meets: other, undo: [drydock repair-nodes node-3] }
  sees: [/etc/kubernetes/kubelet.conf]
token:
  values: { token: abcdef.0123456789abcdef, hash: "sha256:0000000000000000000000000000000000000000000000000000000000000000" }
  wrong:
    - { do: [drydock ssh node-9 kubeadm token create], meets: unknown }
    - do: [drydock ssh node-1 kubeadm token create abcdef.0123456789abcdef]
      meets: fits
      undo: [drydock ssh node-1 kubeadm token delete abcdef]
  instead:
    - drydock ssh node-1
    - { run: kubeadm token create --print-join-command, copies: [token, hash] }
    - exit
  sees: ["kubeadm join 172.18.0.2:6443"]
refused:
  sees: [error execution phase preflight, could not find a JWS signature]
join:
  wrong:
    - { do: [drydock ssh node-9 systemctl restart kubelet], meets: ready }
    - do: ["drydock ssh node-1 kubeadm join 172.18.0.2:6443 --token {{token}} --discovery-token-ca-cert-hash {{hash}}"]
      meets: ready
  sees: [This node has joined the cluster]
revoke:
  more: [{ run: kubectl get pods --field-selector=spec.nodeName=node-9, until: Running }]
csr:
  sees: ["Approved,Issued", "system:bootstrap:", "system:node:node-9"]
