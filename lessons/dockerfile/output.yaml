instructions:
  - { of: build, show: [Step 1/9, Step 2/9 ..], mark: RUN apk, ignore: Setting up }
variables:
  - { of: build, show: [Step 5/9 .. Running in, Successfully tagged], mark: Step 6/9 }
rebuild:
  - { of: build, show: [Step 2/9 .. Setting up curl, Successfully tagged], mark: [Step 3/9, Step 4/9] }
ignore:
  - { of: build, show: Successfully built .. }
script:
  - { of: build, show: Successfully built .. }
  - { of: run, mark: no such file, translate: "drydock:" }
own:
  - { of: build, show: Successfully built .. }
