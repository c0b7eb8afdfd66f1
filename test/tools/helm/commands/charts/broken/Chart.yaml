apiVersion: v2
name: broken
version: 0.1.0
