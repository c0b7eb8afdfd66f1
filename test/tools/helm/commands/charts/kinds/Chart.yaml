apiVersion: v2
name: kinds
version: 0.1.0
