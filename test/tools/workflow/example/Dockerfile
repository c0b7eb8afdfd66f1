FROM node:lts-alpine
WORKDIR /app
COPY app.js .
CMD ["node", "app.js"]
