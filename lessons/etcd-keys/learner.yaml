keys:
  wrong:
    - { do: [kubectl get pods -A, etcdctl get /registry/pods], meets: listed }
  sees: [/registry/pods/bakery/kubia, /registry/namespaces/bakery]
value:
  wrong:
    - { do: [etcdctl get /api/v1/namespaces/bakery/pods/kubia, kubectl get pod kubia -o wide], meets: read }
  sees: ['"nodeName":']
watch:
  values: { bread: bagel }
  wrong:
    - { do: [kubectl create configmap menu --from-literal=today=bagel], meets: watching }
    - do: # the watch starts too late to print the PUT
        - { run: etcdctl watch /registry/configmaps/bakery --prefix, keepsRunning: true }
        - { passed: watching }
        - kubectl get configmap menu
      meets: created
      undo: [kubectl delete configmap menu]
  instead:
    - { run: etcdctl watch /registry/configmaps/bakery --prefix, keepsRunning: true }
    - { passed: watching }
    - kubectl create configmap menu --from-literal=today={{bread}}
    - kubectl get configmap menu
  sees: [PUT, '"today":"{{bread}}"']
ttl:
  values: { lease: "00000000000000ff" }
  wrong:
    - { do: [etcdctl get note, "etcdctl put note hi --lease={{lease}}"], meets: tied }
    - { do: [etcdctl put note hi, etcdctl get note], meets: forever }
  instead:
    - { run: etcdctl lease grant 90, copies: lease }
    - "etcdctl put note hi --lease={{lease}}"
    - etcdctl get note
    - { speed: 20 }
    - { run: "etcdctl lease timetolive {{lease}}", until: already expired }
    - { passed: tied }
    - etcdctl get note
only-door:
  wrong:
    - { do: [etcdctl del menu], meets: direct }
    - { do: [etcdctl del /registry/configmaps/bakery/menus], meets: direct }
    - do: [kubectl delete configmap menu, etcdctl del /registry/configmaps/bakery/menu]
      meets: direct
      undo: [kubectl create configmap menu]
    - { do: [kubectl delete configmap menu], meets: api, undo: [kubectl create configmap menu] }
