apiVersion: v2
name: front-door
version: 1.0.0
