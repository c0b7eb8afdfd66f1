FROM node:alpine
WORKDIR /app
COPY server.js redis.js ./
ARG VERSION=1
ENV VERSION=$VERSION
USER 1000
EXPOSE 8080
CMD ["node", "server.js"]
