two-in-one:
  wrong:
    - { do: [kubectl run two --image=nonsense], meets: ready, undo: [kubectl delete pod two] }
shared-files:
  values: { greeting: Hello }
  sees: ["{{greeting}}"]
restart:
  wrong:
    - { do: [kubectl exec two -c web -- true], meets: restarted }
  sees: [exit code 137]
clash:
  more:
    - { run: kubectl logs clash -c second, until: Address already in use }
    - { speed: 10 }
    - kubectl set image pod/clash second=luksa/kubia
  also:
    - do:
        - { file: files/clash.yaml, replace: "second\n      image: nginx", with: "second\n      image: luksa/kubia" }
        - kubectl apply -f files/clash.yaml
      undo:
        - kubectl delete pod clash --now
        - { file: files/clash.yaml, from: files/clash.yaml }
complete:
  first:
    - { file: files/cache.yaml, replace: "image: ___", with: "image: redis" }
    - { file: files/cache.yaml, replace: "        - name: ___", with: "        - name: scratch" }
    - { file: files/cache.yaml, replace: "mountPath: ___", with: "mountPath: /data" }
write:
  wrong:
    - do:
        - { file: files/news.yaml, from: solutions/news.yaml, replace: "/usr/local/apache2/htdocs", with: "/usr/share/nginx/html" }
        - kubectl apply -f files/news.yaml
      meets: folder
      undo: [kubectl delete pod news]
    - do:
        - { file: files/news.yaml, from: solutions/news.yaml, replace: "mountPath: /out", with: "mountPath: /shared" }
        - kubectl apply -f files/news.yaml
      meets: unshared
      undo: [kubectl delete pod news]
    - do:
        - { file: files/news.yaml, from: solutions/news.yaml, replace: "      command: [sh, -c, \"echo Hello > /out/index.html; sleep infinity\"]\n", with: "" }
        - kubectl apply -f files/news.yaml
      meets: ends
      undo: [kubectl delete pod news]
  also:
    - do:
        - file: files/news.yaml
          text: |
            apiVersion: v1
            kind: Pod
            metadata: { name: news, labels: { team: press } }
            spec:
              initContainers:
                - name: first
                  image: busybox:1.36
                  args: [sh, -c, "echo Hello > /out/index.html"]
                  volumeMounts: [{ name: html, mountPath: /out/ }]
              containers:
                - name: apache
                  image: httpd:2.4
                  volumeMounts: [{ name: html, mountPath: /usr/local/apache2/htdocs/, readOnly: true }]
              volumes: [{ name: html, emptyDir: { medium: Memory } }]
        - kubectl apply -f files/news.yaml
      undo: [kubectl delete pod news]
  first:
    - { file: files/news.yaml, from: solutions/news.yaml }
