# Written by "npm run lesson -- record". To trim or mark, edit output.yaml.
values:
  controller: kubia
  copies: "4"
  pod: kubia-6f5cb6d579-gw6jg
  pod.spec.nodeName: node-3
steps:
  whole:
    - run: kubectl get deployment kubia -o yaml
      rule: 314ea2
      output: |
        | apiVersion: apps/v1
        | kind: Deployment
        | metadata:
        ~
        |   name: kubia
        |   namespace: object-model
        ~
        | spec:
        ~
        |   replicas: 2
        ~
        |   template:
        |     metadata:
        |       labels:
        |         app: kubia
        |     spec:
        |       containers:
        |       - image: luksa/kubia
        |         imagePullPolicy: Always
        |         name: kubia
        |         resources: {}
        |         terminationMessagePath: /dev/termination-log
        |         terminationMessagePolicy: File
        |       dnsPolicy: ClusterFirst
        >       restartPolicy: Always
        |       schedulerName: default-scheduler
        |       securityContext: {}
        |       terminationGracePeriodSeconds: 30
        | status:
        |   availableReplicas: 2
        ~
  spec-status:
    - run: kubectl get pod -l app=kubia -o yaml
      rule: c12506
      output: |
        | apiVersion: v1
        | items:
        | - apiVersion: v1
        |   kind: Pod
        |   metadata:
        ~
        |   spec:
        |     containers:
        |     - image: luksa/kubia
        ~
        |     nodeName: node-3
        ~
        |   status:
        ~
        |     phase: Running
        >     podIP: 10.244.2.2
        ~
  edit:
    - run: kubectl edit deployment kubia
      rule: f2a923
      output: |
        ~
        | deployment.apps/kubia edited
  describe:
    - run: kubectl describe deployment kubia
      rule: af4735
      output: |
        | Name:                   kubia
        ~
        | Selector:               app=kubia
        | Replicas:               4 desired | 4 updated | 4 total | 4 available | 0 unavailable
        ~
        > Events:
        |   Type    Reason             Age   From                   Message
        |   ----    ------             ----  ----                   -------
        |   Normal  ScalingReplicaSet  13s   deployment-controller  Scaled up replica set kubia-6f5cb6d579 from 0 to 2
        |   Normal  ScalingReplicaSet  3s    deployment-controller  Scaled up replica set kubia-6f5cb6d579 from 2 to 4
    - run: kubectl describe service kubia
      rule: 3d1af9
      output: |
        | Name:                     kubia
        | Namespace:                object-model
        | Labels:                   <none>
        | Annotations:              <none>
        | Selector:                 app=kubia
        | Type:                     ClusterIP
        | IP Family Policy:         SingleStack
        | IP Families:              IPv4
        | IP:                       10.99.211.151
        | IPs:                      10.99.211.151
        | Port:                     <unset>  80/TCP
        | TargetPort:               8080/TCP
        > Endpoints:                10.244.1.2:8080,10.244.2.2:8080,10.244.0.4:8080 + 1 more...
        | Session Affinity:         None
        | Internal Traffic Policy:  Cluster
        | Events:                   <none>
