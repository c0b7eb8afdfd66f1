name: diary
services:
  app:
    build: ./app
    environment:
      OWNER: Mina
    volumes:
      - entries:/data
  web:
    image: nginx
    ports:
      - "{{diary}}:80"
    volumes:
      - ./nginx:/etc/nginx/conf.d:ro
    depends_on: [app]
volumes:
  entries:
