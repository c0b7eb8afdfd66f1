definition:
  en: An **image** is a read-only package of an app and everything it needs to run. `docker build` creates it from a Dockerfile, layer by layer.
  ko: "**이미지**(image)는 앱과 실행에 필요한 파일을 묶은 읽기 전용 패키지입니다. `docker build`가 Dockerfile에 따라 레이어를 쌓아 만듭니다."
atWork:
  en: "Every release starts with a build. After changing the code, rebuild the image and replace the container: a running one keeps the old code."
  ko: 배포는 이미지 빌드에서 시작합니다. 코드를 고쳐도 실행 중인 컨테이너는 바뀌지 않으므로, 다시 빌드하고 컨테이너를 교체합니다.
file:
  name: Dockerfile
  content: |
    FROM python:3.14-slim
    COPY files/app.py /app.py
    ENTRYPOINT ["python", "app.py"]
commands:
  - run: docker build -t hello .
    purpose: { en: Build with the current folder as the context, ko: 현재 폴더를 컨텍스트로 빌드 }
  - run: docker run --name demo -p 4350:8080 -d hello
    purpose: { en: Run it on local port 4350, ko: 로컬 4350 포트로 실행 }
  - run: docker logs demo
    purpose: { en: Read its log, ko: 로그 확인 }
  - run: docker rm -f demo
    purpose: { en: Stop and delete it, ko: 중지하고 삭제 }
page: https://docs.docker.com/reference/dockerfile/
