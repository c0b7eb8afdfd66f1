# Written by "npm run lesson -- record". To trim or mark, edit output.yaml.
values: {}
steps:
  status:
    - run: kubectl get pods
      rule: d6809e
      output: |
        | NAME     READY   STATUS             RESTARTS     AGE
        | client   1/1     Running            0            3s
        | notes    1/1     Running            0            3s
        > web      0/1     ImagePullBackOff   0            3s
        | worker   1/1     Running            1 (3s ago)   3s
  events:
    - run: kubectl describe pod web
      rule: 0532f1
      output: |
        | Name:             web
        ~
        |     Image:          nginx:1.288
        ~
        | Events:
        |   Type     Reason     Age   From               Message
        |   ----     ------     ----  ----               -------
        |   Normal   Scheduled  9s    default-scheduler  Successfully assigned debugging/web to node-2
        |   Normal   Pulling    9s    kubelet            Pulling image "nginx:1.288"
        >   Warning  Failed     9s    kubelet            Failed to pull image "nginx:1.288": failed to pull and unpack image "docker.io/library/nginx:1.288": failed to resolve reference "docker.io/library/nginx:1.288": docker.io/library/nginx:1.288: not found; did you mean nginx:1.28? This lab's registry has among others: nginx:1.28, nginx:1.29, nginx:1.27, nginx:latest
        K   Warning  Failed     9s    kubelet            Failed to pull image "nginx:1.288": failed to pull and unpack image "docker.io/library/nginx:1.288": failed to resolve reference "docker.io/library/nginx:1.288": docker.io/library/nginx:1.288: not found; 혹시 nginx:1.28인가요? 실습 환경의 레지스트리에 있는 이미지(일부): nginx:1.28, nginx:1.29, nginx:1.27, nginx:latest
        |   Warning  Failed     9s    kubelet            Error: ErrImagePull
        |   Normal   BackOff    8s    kubelet            Back-off pulling image "nginx:1.288"
        |   Warning  Failed     8s    kubelet            Error: ImagePullBackOff
    - run: kubectl set image pod/web web=nginx:1.28
      output: |
        | pod/web image updated
  previous:
    - run: kubectl logs worker
      output: |
        | worker started
    - run: kubectl logs worker --previous
      rule: "398263"
      output: |
        | worker started
        > fatal: cannot read order 4757
  inside:
    - run: kubectl exec notes -- netstat -tln
      rule: 1158b7
      output: |
        > error: Internal error occurred: error executing command in container: failed to exec in container: failed to start exec "ab6c8299f9505a9aa57296e1ccab80fdf3ee3a3564a47fc343661619bf17a23b": OCI runtime exec failed: exec failed: unable to start container process: exec: "netstat": executable file not found in $PATH: unknown
    - run: kubectl debug notes -it --image=busybox --target=notes -- sh
      output: |
        | Targeting container "notes". If you don't see processes from this container it may be because the container runtime doesn't support this feature.
        | Defaulting debug container name to debugger-9ffzs.
        | If you don't see a command prompt, try pressing enter.
    - run: netstat -tln
      prompt: "/ #"
      rule: 5b62a7
      output: |
        | Active Internet connections (only servers)
        | Proto Recv-Q Send-Q Local Address           Foreign Address         State
        > tcp        0      0 0.0.0.0:9090            0.0.0.0:*               LISTEN
    - run: exit
      prompt: "/ #"
      output: |
        | Session ended, the ephemeral container will not be restarted but may be reattached using 'kubectl attach notes -c debugger-9ffzs -n debugging -i -t' if it is still running
  service:
    - run: kubectl exec client -- curl -sS http://notes
      rule: 6be07b
      output: |
        > curl: (7) Failed to connect to notes port 80 after 0 ms: Could not connect to server
        | command terminated with exit code 7
    - run: kubectl describe service notes
      rule: 12b026
      output: |
        | Name:                     notes
        | Namespace:                debugging
        | Labels:                   <none>
        | Annotations:              <none>
        | Selector:                 app=notes
        | Type:                     ClusterIP
        | IP Family Policy:         SingleStack
        | IP Families:              IPv4
        | IP:                       10.101.6.210
        | IPs:                      10.101.6.210
        | Port:                     <unset>  80/TCP
        > TargetPort:               8080/TCP
        > Endpoints:                10.244.2.3:8080
        | Session Affinity:         None
        | Internal Traffic Policy:  Cluster
        | Events:                   <none>
    - run: kubectl edit service notes
      rule: f2a923
      output: |
        ~
        | service/notes edited
  own:
    - run: kubectl apply -f files/orders.yaml
      output: |
        | deployment.apps/orders created
        | service/orders created
