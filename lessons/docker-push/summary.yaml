definition:
  en: "A **registry** stores and distributes images. An image's name says where it lives: `registry/account/name:tag`. The defaults are Docker Hub and `latest`."
  ko: "**레지스트리**(registry)는 이미지를 저장하고 배포하는 서버입니다. 이미지 이름은 `레지스트리/계정/이름:태그` 형식이며, 레지스트리와 태그의 기본값은 도커 허브와 `latest`입니다."
atWork:
  en: Nodes pull images from a registry, so push before you deploy, with a new tag for each release. Run `docker login` first, and replace `sailor` with your account.
  ko: 노드는 레지스트리에서 이미지를 받으므로, 배포하기 전에 버전마다 새 태그를 붙여 푸시합니다. 먼저 `docker login`을 실행하고, 아래의 `sailor`는 본인 계정으로 바꿉니다.
file:
  name: Dockerfile
  content: |
    FROM nginx
    COPY files/index.html /usr/share/nginx/html/
commands:
  - run: docker build -t postcard .
    purpose: { en: Build the image, ko: 이미지 빌드 }
  - run: docker tag postcard sailor/postcard:v1
    purpose: { en: Add account and tag, ko: 계정과 태그 지정 }
  - run: docker push sailor/postcard:v1
    purpose: { en: Upload it, ko: 레지스트리에 푸시 }
page:
  en: https://kubernetes.io/docs/concepts/containers/images/
  ko: https://kubernetes.io/ko/docs/concepts/containers/images/
