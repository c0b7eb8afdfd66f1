image: redis
