- id: cache-mount
  number: 78
  title: { en: Writable volume in the wrong place, ko: 엉뚱한 곳에 마운트한 쓰기용 볼륨 }
  lesson: volumes
  reason: write-read-only
  stage: 6
  apps: [bank]
  kind: Deployment
  field: container.volumeMounts.1.mountPath
  becomes: /var/lib/nginx
  look: logs
  hint:
    en: "Compare the path in the log of `{{name}}` with the paths of its mounts."
    ko: "`{{name}}`의 로그에 나온 경로를 마운트 경로와 비교해 보세요."
  cause:
    en: "The volume was mounted on `{{wrong}}`, but this image writes to `{{was}}`. That directory stayed read-only."
    ko: "볼륨은 `{{wrong}}`에 마운트되었지만 이 이미지는 `{{was}}`에 씁니다. 그 디렉터리는 읽기 전용으로 남아 있었습니다."

- id: mount-on-file
  number: 79
  title: { en: Directory mounted on a file, ko: 파일 위에 마운트한 디렉터리 }
  lesson: configuration
  reason: mount-on-file
  stage: 6
  apps: [shop]
  kind: Deployment
  where: object.spec.template.spec.containers[0].name == 'nginx'
  field: container.volumeMounts.0.mountPath
  becomes: /etc/nginx/conf.d/default.conf
  otherRepair: [{ edit: "deployment {{name}}", set: { container.volumeMounts.0.subPath: default.conf } }]
  look: events
  hint:
    en: "A ConfigMap's volume is a directory. What does the image of `{{name}}` have at the `mountPath`?"
    ko: "컨피그맵 볼륨은 디렉터리입니다. `{{name}}` 이미지의 `mountPath` 자리에는 무엇이 있나요?"
  cause:
    en: "A directory can't be mounted on a file. Mount it on the directory `{{was}}`, or pick one file with `subPath`."
    ko: "디렉터리를 파일 위에 마운트할 수는 없습니다. `{{was}}` 디렉터리에 마운트하거나 `subPath`로 파일 하나를 고르세요."

- id: sub-path-typo
  number: 80
  title: { en: Typo in a subPath, ko: subPath 오타 }
  lesson: configuration
  reason: mount-sub-path
  stage: 6
  apps: [shop]
  kind: Deployment
  where: object.spec.template.spec.containers[0].name == 'nginx'
  field: container.volumeMounts.0
  becomes: { name: config, mountPath: /etc/nginx/conf.d/default.conf, subPath: defualt.conf }
  repair: [{ edit: "deployment {{name}}", set: { container.volumeMounts.0.subPath: default.conf } }]
  look: events
  hint:
    en: "Compare the `subPath` of `{{name}}` with the keys of its ConfigMap."
    ko: "`{{name}}`의 `subPath`를 컨피그맵의 키와 비교해 보세요."
  cause:
    en: "The ConfigMap has no key `defualt.conf`. For a missing `subPath`, the kubelet creates an empty directory, and that can't be mounted on a file."
    ko: "컨피그맵에는 `defualt.conf`라는 키가 없습니다. `subPath`가 가리키는 것이 없으면 kubelet이 빈 디렉터리를 만드는데, 디렉터리는 파일 위에 마운트할 수 없습니다."

- id: mount-hides
  number: 81
  title: { en: Mount hides the image's files, ko: 이미지의 파일을 가리는 마운트 }
  lesson: configuration
  reason: mount-hides
  stage: 6
  apps: [shop]
  kind: Deployment
  where: object.spec.template.spec.containers[0].name == 'nginx'
  field: container.volumeMounts.0.mountPath
  becomes: /etc/nginx
  look: logs
  hint:
    en: "The image of `{{name}}` has the file that nginx can't find. What is mounted over it?"
    ko: "nginx가 찾지 못하는 파일은 `{{name}}` 이미지에 들어 있습니다. 그 위에 무엇이 마운트되어 있나요?"
  cause:
    en: "A volume hides everything that the image has in that directory. On `{{wrong}}`, it hid `nginx.conf`."
    ko: "볼륨은 이미지의 그 디렉터리에 있던 것을 모두 가립니다. `{{wrong}}`에 마운트한 볼륨이 `nginx.conf`를 가렸습니다."

- id: file-mode
  number: 82
  title: { en: File mode too strict, ko: 너무 엄격한 파일 권한 }
  lesson: configuration
  reason: nginx-page-mode
  stage: 7
  apps: [portal]
  kind: Deployment
  field: pod.volumes.0.configMap.defaultMode
  isNew: true
  becomes: 256
  look: logs
  hint:
    en: "The page is in the container of `{{name}}`. Who may read it? Try `ls -lL` there."
    ko: "페이지는 `{{name}}`의 컨테이너 안에 있습니다. 누가 읽을 수 있나요? 컨테이너에서 `ls -lL`로 확인해 보세요."
  cause:
    en: "`defaultMode: 256` is `0400`, so only root could read the page. The workers of nginx run as another user."
    ko: "`defaultMode: 256`은 `0400`이어서 root만 페이지를 읽을 수 있었습니다. nginx의 워커는 다른 사용자로 실행됩니다."
