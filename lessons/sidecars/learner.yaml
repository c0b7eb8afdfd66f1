race:
  wrong:
    - { do: [kubectl apply -f files/race.yaml, { passed: ready }, kubectl logs race], meets: word }
  instead:
    - kubectl apply -f files/race.yaml
    - { run: kubectl logs race -c app, until: No such file or directory }
stuck:
  more: [{ run: kubectl get pods, until: "Init:1/2" }]
unblock:
  wrong:
    - { do: [kubectl expose deployment db --port=80], meets: port, undo: [kubectl delete service db] }
    - do: [kubectl expose deployment db --port=80, { run: kubectl describe endpointslices, until: "true" }]
      meets: reachable
      undo: [kubectl delete service db]
  first: [{ run: kubectl logs shop -c wait, until: bad address }]
endless:
  instead:
    - kubectl apply -f files/report.yaml
    - { run: kubectl logs job/report -c shipper, until: report finished }
    - { run: kubectl get pods, until: NotReady }
finish:
  wrong:
    - do:
        - { file: files/report.yaml, from: solutions/report.yaml, replace: "          restartPolicy: Always\n", with: "" }
        - kubectl delete job report
        - kubectl apply -f files/report.yaml
      meets: blocks
  first:
    - { file: files/report.yaml, from: solutions/report.yaml }
write:
  wrong:
    - do:
        - { file: files/site.yaml, from: solutions/site.yaml, replace: "      restartPolicy: Always\n", with: "" }
        - kubectl apply -f files/site.yaml
      meets: blocks
      undo: [kubectl delete pod site]
    - do:
        - { file: files/site.yaml, from: solutions/site.yaml, replace: /usr/share/nginx/html, with: /work }
        - kubectl apply -f files/site.yaml
      meets: folder
      undo: [kubectl delete pod site]
    - do:
        - { file: files/site.yaml, from: solutions/site.yaml, replace: /work/index.html, with: /out/index.html }
        - kubectl apply -f files/site.yaml
      meets: fails
      undo: [kubectl delete pod site]
    - do:
        - { file: files/site.yaml, from: solutions/site.yaml, replace: "sleep 1;", with: "sleep infinity;" }
        - kubectl apply -f files/site.yaml
        - { passed: page }
      meets: time
      undo: [kubectl delete pod site]
  also:
    - do:
        - file: files/site.yaml
          text: |
            apiVersion: v1
            kind: Pod
            metadata: { name: site }
            spec:
              containers:
                - { name: server, image: "nginx:1.27", volumeMounts: [{ name: html, mountPath: /usr/share/nginx/html/, readOnly: true }] }
              initContainers:
                - name: ticker
                  image: alpine
                  restartPolicy: Always
                  args: [sh, -c, "while sleep 1; do date > /html/time.txt; done"]
                  volumeMounts: [{ name: html, mountPath: /html }]
                - name: page
                  image: busybox:1.36
                  args: [sh, -c, "echo Open > /html/index.html"]
                  volumeMounts: [{ name: html, mountPath: /html }]
              volumes: [{ name: html, emptyDir: { medium: Memory } }]
        - kubectl apply -f files/site.yaml
      undo: [kubectl delete pod site]
  first:
    - { file: files/site.yaml, from: solutions/site.yaml }
