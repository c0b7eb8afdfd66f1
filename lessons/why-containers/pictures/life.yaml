grid: |
  image   image
  writer  reader
boxes:
  image: { icon: image, kind: { en: Image, ko: 이미지 }, name: alpine, note: { en: read-only, ko: 읽기 전용 } }
  writer: { icon: container, kind: { en: Running, ko: 실행 중 }, name: writer, note: { en: + your file, ko: + 만든 파일 }, state: ok }
  reader: { icon: container, kind: { en: New container, ko: 새 컨테이너 }, name: reader, note: { en: only the image's files, ko: 이미지의 파일뿐 }, state: hidden }
frames:
  - caption: { en: A new container writes a file into its own layer., ko: 새 컨테이너가 자기 쓰기 레이어에 파일을 씁니다. }
    arrows: [{ from: image, to: writer, type: step, label: docker run }]
  - caption: { en: "Its process has ended, but the file is still there. Another `run` begins from the image.", ko: "프로세스는 끝났지만 파일은 남아 있습니다. 다시 `run`을 실행하면 이미지에서 새로 시작합니다." }
    set: { writer: { kind: { en: Stopped, ko: 멈춤 }, state: normal }, reader: { state: normal } }
    arrows: [{ from: image, to: reader, type: step, label: docker run }]
  - caption: { en: "`docker rm` deletes the container with its file. The image stays.", ko: "`docker rm`은 컨테이너와 그 파일을 지웁니다. 이미지는 남습니다." }
    set: { writer: { kind: { en: Removed, ko: 삭제됨 }, state: gone } }
