apiVersion: v2
name: watchers
version: 1.0.0
