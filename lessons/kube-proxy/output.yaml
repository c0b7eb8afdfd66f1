nobody:
  - { of: ping, mark: 100% packet loss }
rules:
  - { of: iptables-save, hide: KUBE-MARK-MASQ, mark: --probability }
  - { of: iptables-save, show: --probability .., mark: --probability }
stopped:
  - { of: on-two, mark: timed out }
modes:
  - { of: ipvsadm, mark: " rr ", varies: numbers }
nftables:
  - { of: nft list, mark: service-rules/shop, varies: unmarked }
