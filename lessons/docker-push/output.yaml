tag:
  - { of: build, show: Successfully built .. }
  - { of: image ls, mark: postcard }
too-early:
  - { of: get pods, mark: ImagePullBackOff }
login:
  - { of: login, translate: own registry, mark: Login Succeeded }
  - { of: push, mark: denied }
push:
  - { of: push, mark: Pushed }
