# Written by "npm run lesson -- record". To trim or mark, edit output.yaml.
values:
  most: "7"
steps:
  hpa:
    - run: kubectl autoscale deployment shop --cpu=50% --min=1 --max={{most}}
      output: |
        | horizontalpodautoscaler.autoscaling/shop autoscaled
    - run: kubectl get hpa
      rule: ad900c
      output: |
        | NAME   REFERENCE         TARGETS              MINPODS   MAXPODS   REPLICAS   AGE
        > shop   Deployment/shop   cpu: <unknown>/50%   1         7         0          3s
  unknown:
    - run: kubectl describe hpa shop
      rule: ae0a81
      output: |
        | Name:                                                  shop
        ~
        | Conditions:
        |   Type           Status  Reason                   Message
        |   ----           ------  ------                   -------
        |   AbleToScale    True    SucceededGetScale        the HPA controller was able to get the target's current scale
        >   ScalingActive  False   FailedGetResourceMetric  the HPA was unable to compute the replica count: failed to get cpu utilization: missing request for cpu in container shop of Pod shop-78bfbc7884-254pq
        ~
    - run: kubectl set resources deployment shop --requests=cpu=100m
      output: |
        | deployment.apps/shop resource requirements updated
  load:
    - run: kubectl run load --image=busybox -- sh -c "while sleep 0.01; do wget -q -O- http://shop; done"
      output: |
        | pod/load created
    - run: kubectl top pods
      rule: ae7bd5
      output: |
        | NAME                    CPU(cores)   MEMORY(bytes)
        > shop-79cf7c958d-6m89g   191m         1Mi
  nodes:
    - run: kubectl apply -f files/nodes.yaml
      output: |
        | clusterautoscaler.lab.drydock.dev/cluster created
    - run: kubectl get events --field-selector reason=TriggeredScaleUp
      rule: f26a57
      output: |
        | LAST SEEN   TYPE     REASON             OBJECT                      MESSAGE
        > 3s          Normal   TriggeredScaleUp   pod/shop-79cf7c958d-vvpbf   pod triggered scale-up: [{lab 0->1 (max: 2)}]
  calm:
    - run: kubectl delete pod load
      output: |
        | pod "load" deleted from autoscaling namespace
    - run: kubectl patch clock cluster --type=merge --patch-file=files/fast.yaml
      output: |
        | clock.lab.drydock.dev/cluster patched
    - run: kubectl patch clock cluster --type=merge --patch-file=files/normal.yaml
      output: |
        | clock.lab.drydock.dev/cluster patched
  complete:
    - run: kubectl apply -f files/search.yaml
      output: |
        | horizontalpodautoscaler.autoscaling/search created
        | deployment.apps/search created
  write:
    - run: kubectl apply -f files/cart.yaml
      output: |
        | horizontalpodautoscaler.autoscaling/cart created
        | deployment.apps/cart created
