who:
  sees: [uid=0(root)]
non-root:
  instead:
    - kubectl apply -f files/worker.yaml
    - { passed: applied }
    - { run: kubectl describe pod worker, until: container has runAsNonRoot and image will run as root }
    - { run: kubectl get pods, until: CreateContainerConfigError }
user:
  wrong:
    - do:
        - { file: files/worker.yaml, from: files/worker.yaml, replace: "NonRoot: true", with: "NonRoot: true\n            runAsUser: 1000" }
        - kubectl apply -f files/worker.yaml
        - { passed: uid }
      meets: gid
  instead:
    - file: files/worker.yaml
      from: files/worker.yaml
      replace: "NonRoot: true"
      with: "NonRoot: true\n            runAsUser: 1000\n            runAsGroup: 3000"
    - kubectl apply -f files/worker.yaml
    - { passed: gid }
    - kubectl exec deployment/worker -- id
    - kubectl exec deployment/worker -- touch /etc/note
  sees: [uid=1000, gid=3000, Permission denied]
read-only:
  instead:
    - { file: files/worker.yaml, replace: "NonRoot: true", with: "NonRoot: true\n            readOnlyRootFilesystem: true" }
    - kubectl apply -f files/worker.yaml
    - { passed: locked }
    - kubectl exec deployment/worker -- touch /tmp/note /data/note
  sees: ["/tmp/note: Read-only file system"]
capability:
  wrong:
    - do:
        - { file: files/web.yaml, replace: "drop: [ALL]", with: "drop: []" }
        - kubectl apply -f files/web.yaml
      meets: few
      undo: [kubectl delete deployment web --cascade=foreground, { file: files/web.yaml, from: files/web.yaml }]
  instead:
    - kubectl apply -f files/web.yaml
    - { run: kubectl logs deployment/web, until: Operation not permitted }
    - { file: files/web.yaml, replace: "SETGID]", with: "SETGID, CHOWN]" }
    - kubectl apply -f files/web.yaml
  sees: [chown(]
enforce:
  wrong:
    - { do: [kubectl run test --image=nginx], meets: early, undo: [kubectl delete pod test --now] }
  sees: [violates PodSecurity, existing pods, seccompProfile]
write:
  wrong:
    - do:
        - { file: files/shop.yaml, from: solutions/shop.yaml, replace: "RuntimeDefault", with: "Unconfined" }
        - kubectl apply -f files/shop.yaml
      meets: admitted
    - do:
        - { file: files/shop.yaml, from: solutions/shop.yaml, replace: "nginxinc/nginx-unprivileged", with: "nginx" }
        - kubectl apply -f files/shop.yaml
      meets: image
      undo: [kubectl delete pod shop --now]
    - do:
        - { file: files/shop.yaml, from: solutions/shop.yaml, replace: "Filesystem: true", with: "Filesystem: false" }
        - kubectl apply -f files/shop.yaml
      meets: locked
      undo: [kubectl delete pod shop --now]
    - do:
        - { file: files/shop.yaml, from: solutions/shop.yaml, replace: "mountPath: /tmp", with: "mountPath: /data" }
        - kubectl apply -f files/shop.yaml
      meets: tmp
      undo: [kubectl delete pod shop --now]
    - do: [kubectl label namespace security-context pod-security.kubernetes.io/enforce-]
      meets: label
      undo: [kubectl label namespace security-context pod-security.kubernetes.io/enforce=restricted]
  also:
    - do:
        - file: files/shop.yaml
          text: |
            apiVersion: v1
            kind: Pod
            metadata: { name: shop }
            spec:
              securityContext: { runAsNonRoot: true, runAsUser: 1000, fsGroup: 2000, seccompProfile: { type: RuntimeDefault } }
              containers:
                - name: nginx
                  image: nginxinc/nginx-unprivileged:1.28
                  securityContext:
                    { allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: { drop: [ALL], add: [NET_BIND_SERVICE] } }
                  volumeMounts: [{ name: scratch, mountPath: /tmp/ }]
              volumes: [{ name: scratch, emptyDir: { medium: Memory } }]
        - kubectl apply -f files/shop.yaml
      undo: [kubectl delete pod shop --now]
  first:
    - { file: files/shop.yaml, from: solutions/shop.yaml }
