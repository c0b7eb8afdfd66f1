apiVersion: batch/v1
kind: Job
metadata: {generateName: seed-}
spec: {template: {spec: {restartPolicy: Never, containers: [{name: seed, image: busybox, command: [echo, seeded]}]}}}
