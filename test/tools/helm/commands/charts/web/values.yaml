replicas: 1
image: nginx
settings: {}
testExit: 0
