# Written by "npm run lesson -- record". To trim or mark, edit output.yaml.
values:
  shop: shop
  shop.status.podIP: 10.244.1.5
steps:
  who:
    - run: kubectl exec plain -- id
      output: |
        | uid=0(root) gid=0(root) groups=0(root),10(wheel)
  non-root:
    - run: kubectl apply -f files/worker.yaml
      output: |
        | deployment.apps/worker created
    - run: kubectl describe pod worker
      rule: c77cd9
      output: |
        | Name:             worker-86ccbccdf7-hdtp9
        ~
        |     State:          Waiting
        |       Reason:       CreateContainerConfigError
        ~
        | Events:
        |   Type     Reason     Age   From               Message
        |   ----     ------     ----  ----               -------
        ~
        >   Warning  Failed     4s    kubelet            Error: container has runAsNonRoot and image will run as root (pod: "worker-86ccbccdf7-hdtp9_security-context(010be9e5-e6b3-42d1-93c8-bfaf368f1d97)", container: worker)
  user:
    - run: kubectl apply -f files/worker.yaml
      output: |
        | deployment.apps/worker configured
    - run: kubectl exec deployment/worker -- id
      output: |
        | uid=1000 gid=3000 groups=3000
    - run: kubectl exec deployment/worker -- touch /etc/note
      rule: f51e80
      output: |
        > touch: /etc/note: Permission denied
        | command terminated with exit code 1
  read-only:
    - run: kubectl apply -f files/worker.yaml
      output: |
        | deployment.apps/worker configured
    - run: kubectl exec deployment/worker -- touch /tmp/note /data/note
      rule: 90aae0
      output: |
        > touch: /tmp/note: Read-only file system
        | command terminated with exit code 1
  capability:
    - run: kubectl apply -f files/web.yaml
      output: |
        | deployment.apps/web created
    - run: kubectl logs deployment/web
      rule: 810c72
      output: |
        | /docker-entrypoint.sh: Configuration complete; ready for start up
        > nginx: [emerg] chown("/var/cache/nginx/client_temp", 101) failed (1: Operation not permitted)
  enforce:
    - run: kubectl label namespace security-context pod-security.kubernetes.io/enforce=restricted
      output: |
        | Warning: existing pods in namespace "security-context" violate the new PodSecurity enforce level "restricted:latest"
        | Warning: client (and 1 other pod): allowPrivilegeEscalation != false, unrestricted capabilities, runAsNonRoot != true, seccompProfile
        | Warning: web-bd7b65f66-5f485: unrestricted capabilities, runAsNonRoot != true, seccompProfile
        | Warning: worker-78b9d57586-gznf5: allowPrivilegeEscalation != false, unrestricted capabilities, seccompProfile
        | namespace/security-context labeled
    - run: kubectl run test --image=nginx
      rule: a8f41e
      output: |
        > Error from server (Forbidden): pods "test" is forbidden: violates PodSecurity "restricted:latest": allowPrivilegeEscalation != false (container "test" must set securityContext.allowPrivilegeEscalation=false), unrestricted capabilities (container "test" must set securityContext.capabilities.drop=["ALL"]), runAsNonRoot != true (pod or container "test" must set securityContext.runAsNonRoot=true), seccompProfile (pod or container "test" must set securityContext.seccompProfile.type to "RuntimeDefault" or "Localhost")
    - run: kubectl get pods
      rule: f2b30e
      output: |
        | NAME                      READY   STATUS    RESTARTS   AGE
        | client                    1/1     Running   0          58s
        > plain                     1/1     Running   0          58s
        | web-bd7b65f66-5f485       1/1     Running   0          10s
        | worker-78b9d57586-gznf5   1/1     Running   0          26s
  write:
    - run: kubectl apply -f files/shop.yaml
      output: |
        | pod/shop created
