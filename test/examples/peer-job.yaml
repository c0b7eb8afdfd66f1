# The pods of an Indexed Job find each other by name. Each ends as soon as it has reached all of them.
apiVersion: v1
kind: Service
metadata: {name: crew}
spec:
  clusterIP: None
  selector: {job-name: rower}
---
apiVersion: batch/v1
kind: Job
metadata: {name: rower}
spec:
  completionMode: Indexed
  completions: 3
  parallelism: 3
  template:
    spec:
      subdomain: crew
      restartPolicy: Never
      containers:
        - name: rower
          image: busybox
          command:
            - sh
            - -c
            - |
              sleep 0.$JOB_COMPLETION_INDEX
              for peer in rower-0 rower-1 rower-2; do
                until ping -c 1 $peer.crew > /dev/null 2>&1; do sleep 1; done
                echo "reached $peer"
              done
