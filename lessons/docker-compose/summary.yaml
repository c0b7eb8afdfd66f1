definition:
  en: "**Docker Compose** runs the containers of an app from one file, on one computer. They share a network and reach each other by name. Volumes keep their data when they are replaced."
  ko: "**도커 컴포즈**(Docker Compose)는 파일 하나에 적은 컨테이너들을 컴퓨터 한 대에서 실행합니다. 컨테이너는 같은 네트워크에서 이름으로 서로 통신하고, 교체되어도 데이터는 볼륨에 남습니다."
atWork:
  en: Start an app and its database with one command. Use a volume for the data, and a bind mount for files that you edit.
  ko: 앱과 데이터베이스를 명령 하나로 띄울 때 씁니다. 데이터에는 볼륨을, 직접 고치는 파일에는 바인드 마운트를 씁니다.
file:
  name: compose.yaml
  content: |
    name: demo
    services:
      db:
        image: redis
        volumes:
          - data:/data
    volumes:
      data:
commands:
  - run: docker compose up -d
    purpose: { en: Create or update the containers, ko: 컨테이너 생성 또는 갱신 }
  - run: docker compose ps
    purpose: { en: List them, ko: 컨테이너 조회 }
  - run: docker compose exec db redis-cli ping
    purpose: { en: Run a command in one, ko: 컨테이너 안에서 명령 실행 }
  - run: docker compose down -v
    purpose: { en: "Delete containers, network and data", ko: "컨테이너, 네트워크, 데이터 삭제" }
page: https://docs.docker.com/compose/
