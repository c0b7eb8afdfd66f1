# How many pods the back end has.
replicas: 1
# The version of the back end's image.
tag: v2
