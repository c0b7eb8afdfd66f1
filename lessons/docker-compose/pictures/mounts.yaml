grid: |
  tmp  data    app
  .    volume  folder
boxes:
  tmp: { icon: folder, name: /tmp, note: { en: no mount, ko: 마운트 없음 } }
  data: { icon: folder, name: /data }
  app: { icon: folder, name: /app }
  volume: { icon: disk, name: notes, note: { en: Docker's, ko: 도커가 관리 } }
  folder: { icon: folder, name: ./src, note: { en: your folder, ko: 작업 폴더 } }
  box: { icon: container, name: { en: Container, ko: 컨테이너 }, has: [tmp, data, app] }
frames:
  - caption: { en: Two of these paths lead out of the container., ko: 세 경로 중 둘은 컨테이너 밖으로 이어집니다. }
    arrows:
      - { from: data, to: volume, type: uses, label: { en: volume, ko: 볼륨 } }
      - { from: app, to: folder, type: uses, label: { en: bind mount, ko: 바인드 마운트 } }
  - caption: { en: "After `docker rm`, only what was in `/tmp` is lost.", ko: "`docker rm` 뒤에 사라지는 것은 `/tmp`의 내용뿐입니다." }
    set: { box: { state: gone }, tmp: { state: gone }, data: { state: gone }, app: { state: gone }, volume: { state: ok }, folder: { state: ok } }
