grid: |
  role     role     role
  binding  binding  binding
  a        b        nodes
boxes:
  role: { icon: Role, name: Role, note: { en: list pods, ko: 파드 조회 } }
  binding: { icon: RoleBinding, name: RoleBinding (rbac) }
  a: { kind: Namespace, name: rbac, state: ok }
  b: { kind: Namespace, name: rbac-shop }
  nodes: { icon: Node, name: { en: Nodes, ko: 노드 } }
arrows:
  - { from: binding, to: role, type: uses }
frames:
  - caption: { en: A Role is granted in its own namespace., ko: 롤은 자신이 속한 네임스페이스에서만 부여할 수 있습니다. }
    arrows: [{ from: binding, to: a, type: step, label: { en: applies, ko: 적용 } }]
  - caption: { en: A RoleBinding confines a ClusterRole to one namespace. The rule about nodes has no effect., ko: 클러스터롤도 롤바인딩으로 주면 네임스페이스 하나에만 적용됩니다. 노드에 대한 규칙은 효과가 없습니다. }
    set:
      role: { name: ClusterRole, note: { en: list pods and nodes, ko: 파드와 노드 조회 } }
      binding: { name: RoleBinding (rbac-shop) }
      a: { state: normal }
      b: { state: ok }
    arrows: [{ from: binding, to: b, type: step, label: { en: applies, ko: 적용 } }]
  - caption: { en: "With a ClusterRoleBinding, the same role reaches the nodes and all namespaces, future ones too.", ko: 같은 롤을 클러스터롤바인딩으로 주면 노드와 모든 네임스페이스에 적용됩니다. 나중에 생길 네임스페이스도 포함됩니다. }
    set: { binding: { name: ClusterRoleBinding }, a: { state: ok }, nodes: { state: ok } }
    arrows: [{ from: binding, to: a, type: step }, { from: binding, to: b, type: step }, { from: binding, to: nodes, type: step }]
