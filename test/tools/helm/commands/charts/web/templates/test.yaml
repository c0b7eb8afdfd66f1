apiVersion: v1
kind: Pod
metadata:
  name: {{ .Release.Name }}-test
  annotations:
    helm.sh/hook: test
    helm.sh/hook-delete-policy: hook-succeeded,hook-failed
spec:
  restartPolicy: Never
  containers:
    - name: test
      image: busybox
      command: [sh, -c, "echo testing; exit {{ .Values.testExit }}"]
