apiVersion: v1
kind: Event
metadata: { name: later }
involvedObject: { kind: Pod, name: web, apiVersion: v1, namespace: default }
type: Warning
reason: BackOff
message: "Back-off restarting\n"
source: { component: kubelet }
count: 5
firstTimestamp: 2020-01-01T00:00:00Z
lastTimestamp: 2020-01-03T00:00:00Z
---
apiVersion: v1
kind: Event
metadata: { name: sooner }
involvedObject: { kind: Node, name: node-1, apiVersion: v1 }
type: Normal
reason: Starting
message: Starting kubelet.
source: { component: kubelet }
count: 1
firstTimestamp: 2020-01-02T00:00:00Z
lastTimestamp: 2020-01-02T00:00:00Z
---
apiVersion: v1
kind: Event
metadata: { name: series }
involvedObject: { kind: Deployment, name: web, apiVersion: apps/v1, namespace: default }
type: Normal
reason: Scaled
message: Scaled up
reportingComponent: deployment-controller
reportingInstance: deployment-controller-1
action: Scale
eventTime: 2020-01-01T00:00:00.000000Z
series: { count: 3, lastObservedTime: 2020-01-04T00:00:00.000000Z }
