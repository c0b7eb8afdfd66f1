definition:
  en: "**Orchestration** automates placing, replacing and scaling containers across many machines. Docker Compose runs a set of containers on one machine, while Kubernetes keeps them running across a cluster."
  ko: "**오케스트레이션**(orchestration)은 여러 서버에 걸친 컨테이너의 배치, 교체, 확장을 자동화하는 일입니다. 도커 컴포즈는 컴퓨터 한 대를, 쿠버네티스는 클러스터 전체를 다룹니다."
atWork:
  en: Compose suits local development. Use Kubernetes when an app has to survive the loss of a server, or outgrows one.
  ko: 로컬 개발에는 컴포즈가 알맞습니다. 서버 장애를 견뎌야 하거나 서버 한 대로 부족할 때 쿠버네티스를 씁니다.
file:
  name: compose.yaml
  content: |
    name: demo
    services:
      web:
        image: nginx:1.28
        deploy:
          replicas: 2
commands:
  - run: docker compose up -d
    purpose: { en: Start all containers, ko: 컨테이너 모두 시작 }
  - run: docker compose down
    purpose: { en: Stop and delete them, ko: 중지하고 삭제 }
  - run: kubectl create deployment demo --image=nginx:1.28 --replicas=2
    purpose: { en: The same app in Kubernetes, ko: 같은 앱을 쿠버네티스에서 실행 }
  - run: kubectl delete deployment demo
    purpose: { en: Delete the Deployment, ko: 디플로이먼트 삭제 }
page:
  en: https://kubernetes.io/docs/concepts/overview/
  ko: https://kubernetes.io/ko/docs/concepts/overview/
