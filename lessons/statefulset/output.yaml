ordered:
  - { of: get pods, mark: web-2 1/1 }
own-disk:
  - { of: web-2.web, mark: <h1>403 }
down:
  - { of: get pvc, cutAt: VOLUMEATTRIBUTESCLASS, mark: [www-web-1, www-web-2] }
