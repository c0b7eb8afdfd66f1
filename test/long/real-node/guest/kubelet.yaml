apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
cgroupDriver: cgroupfs
clusterDNS: [10.0.2.2]
clusterDomain: cluster.local
runtimeRequestTimeout: 10m
serializeImagePulls: false # one pull never ends
authentication: { x509: { clientCAFile: /node/ca.crt } }
makeIPTablesUtilChains: false
