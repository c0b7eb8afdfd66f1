apply:
  - { of: get pods, mark: kubia- }
delete:
  - { of: delete, mark: kubia-, ignore: alone }
  - { of: get pods, mark: kubia- }
wide:
  - { of: -o wide, cutAt: NOMINATED, mark: NODE }
first-deployment:
  - { of: get deploy, mark: deployment.apps/web }
