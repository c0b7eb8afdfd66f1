open:
  wrong:
    - { do: ["kubectl exec customer -n street -- curl --silent --show-error --max-time 3 http://web.bakery"], meets: called }
  sees: [Welcome to nginx]
deny:
  wrong:
    - { do: [kubectl apply -f files/closed.yaml], meets: dropped }
  # Only where no call has to succeed in time.
  first: [{ speed: 3 }]
  more:
    - kubectl get packettraces -l "from=stranger,sent=true,verdict=Dropped" -o jsonpath-file=files/hops.txt
  sees: [Connection timed out, no ingress rule of closed allows it]
allow:
  wrong:
    - { do: [kubectl apply -f files/allow.yaml], meets: customer }
    - { do: [kubectl delete -f files/closed.yaml], meets: closed, undo: [kubectl apply -f files/closed.yaml] }
  first:
    - { file: files/allow.yaml, replace: "role: nobody", with: "role: customer" }
  sees: [Welcome to nginx, timed out]
egress:
  first: [{ speed: 3 }]
  sees: [Resolving timed out]
names:
  wrong:
    - { do: [kubectl delete -f files/way-out.yaml], meets: limited, undo: [kubectl apply -f files/way-out.yaml] }
  first:
    - file: files/way-out.yaml
      replace: "port: 80"
      with: |-
        port: 80
            - to:
                - namespaceSelector:
                    matchLabels:
                      kubernetes.io/metadata.name: kube-system
              ports:
                - protocol: UDP
                  port: 53
  sees: [Dropped by way-out]
