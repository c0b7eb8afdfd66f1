definition:
  en: A **container** is an isolated process that gets its files from an image. It shares the kernel of the machine it runs on, so it is lighter than a virtual machine.
  ko: "**컨테이너**(container)는 이미지에 담긴 파일로 실행되는 격리된 프로세스입니다. 호스트의 커널을 함께 쓰므로 가상 머신보다 가볍습니다."
atWork:
  en: Ship an app with its runtime and libraries, so that it runs the same way on a laptop and in production.
  ko: 앱을 런타임, 라이브러리와 함께 묶어 노트북에서든 운영 서버에서든 똑같이 실행할 때 씁니다.
commands:
  - run: docker run --name demo -d alpine sleep infinity
    purpose: { en: Keep a container running in the background, ko: 컨테이너를 백그라운드로 계속 실행 }
  - run: docker exec demo ls /
    purpose: { en: Run a command in it, ko: 컨테이너 안에서 명령 실행 }
  - run: docker stop demo
    purpose: { en: Stop it, ko: 컨테이너 중지 }
  - run: docker ps -a
    purpose: { en: "List containers, including stopped ones", ko: 종료된 컨테이너까지 조회 }
  - run: docker rm demo
    purpose: { en: Delete the container, ko: 컨테이너 삭제 }
  - run: docker images
    purpose: { en: List images, ko: 이미지 조회 }
page:
  en: https://kubernetes.io/docs/concepts/containers/
  ko: https://kubernetes.io/ko/docs/concepts/containers/
