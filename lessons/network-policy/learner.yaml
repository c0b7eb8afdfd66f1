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
  sees: [Welcome to nginx, timed out]
  instead:
    - kubectl get pods -n street --show-labels
    - { file: files/allow.yaml, replace: "role: nobody", with: "role: customer" }
    - kubectl apply -f files/allow.yaml
    - kubectl exec customer -n street -- curl --silent --show-error --max-time 3 http://web.bakery
    - kubectl exec stranger -n street -- curl --silent --show-error --max-time 3 http://web.bakery
egress:
  first: [{ speed: 3 }]
  sees: [Resolving timed out]
names:
  wrong:
    - { do: [kubectl delete -f files/way-out.yaml], meets: limited, undo: [kubectl apply -f files/way-out.yaml] }
  instead:
    - { run: "kubectl exec customer -n street -- curl --silent --show-error --max-time 3 http://web.bakery", until: Resolving timed out }
    - kubectl get packettraces -l from=customer,verdict=Dropped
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
    - kubectl apply -f files/way-out.yaml
  sees: [Dropped by way-out]
write:
  also:
    - do:
        - file: files/vault.yaml
          text: |
            apiVersion: networking.k8s.io/v1
            kind: NetworkPolicy
            metadata: { name: vault, namespace: street }
            spec:
              podSelector: { matchExpressions: [{ key: app, operator: In, values: [vault] }] }
              ingress:
                - ports: [{ port: http, protocol: TCP }]
                  from:
                    - namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: street } }
                      podSelector: { matchExpressions: [{ key: role, operator: In, values: [teller] }] }
        - kubectl apply -f files/vault.yaml
        - kubectl apply -f files/bank.yaml
      undo: [kubectl delete -f files/vault.yaml, kubectl delete pod teller -n street]
  wrong:
    - do:
        - kubectl apply -f files/bank.yaml
        - { file: files/vault.yaml, from: solutions/vault.yaml, replace: "  namespace: street\n", with: "" }
        - kubectl apply -f files/vault.yaml
      meets: elsewhere
      undo: [kubectl delete networkpolicy vault -n bakery]
    - do:
        - { file: files/vault.yaml, from: solutions/vault.yaml, replace: "app: vault", with: "role: teller" }
        - kubectl apply -f files/vault.yaml
      meets: target
    - do:
        - { file: files/vault.yaml, from: solutions/vault.yaml, replace: "- podSelector:", with: "- namespaceSelector: {}\n        - podSelector:" }
        - kubectl apply -f files/vault.yaml
      meets: callers
    - do:
        - { file: files/vault.yaml, from: solutions/vault.yaml, replace: "      ports:\n        - port: 80\n", with: "" }
        - kubectl apply -f files/vault.yaml
      meets: port
  instead:
    - kubectl apply -f files/bank.yaml
    - { file: files/vault.yaml, from: solutions/vault.yaml }
    - kubectl apply -f files/vault.yaml
