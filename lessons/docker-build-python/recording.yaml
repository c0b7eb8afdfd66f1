# Written by "npm run lesson -- record". To trim or mark, edit output.yaml.
values:
  greeting: Ahoy
steps:
  build:
    - run: docker build -t hello files
      rule: 6673fe
      output: |
        | Sending build context to Docker daemon  5.632kB
        > Step 1/3 : FROM python:3.14-slim
        | 3.14-slim: Pulling from library/python
        | 106fa4a9371a: Pull complete
        | b944f06e1271: Pull complete
        | Digest: sha256:dec544192a85ac507a6b81a6596f01b2c8cdd4b34830d8339917cd3be260ab27
        | Status: Downloaded newer image for python:3.14-slim
        |  ---> bc56a24237e3
        > Step 2/3 : COPY app.py /app.py
        |  ---> b0bd62fd6dbf
        > Step 3/3 : ENTRYPOINT ["python", "app.py"]
        |  ---> e2fff2403ad5
        | Successfully built e2fff2403ad5
        | Successfully tagged hello:latest
  run:
    - run: docker run --name hello-container -p {{port}}:8080 -d hello
      output: |
        | 956a40ca7c518794b7c2cf3b0020ff7eb0d9b8e10cbcf60a051ee15a57089005
    - run: curl http://localhost:{{port}}
      output: |
        | Ahoy 956a40ca7c51
  change:
    - run: curl http://localhost:{{port}}
      output: |
        | Ahoy 956a40ca7c51
  again:
    - run: docker build -t hello files
      rule: 4cfcd5
      output: |
        | Sending build context to Docker daemon  5.632kB
        | Step 1/3 : FROM python:3.14-slim
        |  ---> bc56a24237e3
        > Step 2/3 : COPY app.py /app.py
        |  ---> fe9abd475f6a
        | Step 3/3 : ENTRYPOINT ["python", "app.py"]
        |  ---> 54bfcad887ec
        | Successfully built 54bfcad887ec
        | Successfully tagged hello:latest
    - run: docker rm -f hello-container
      output: |
        | hello-container
    - run: docker run --name hello-container -p {{port}}:8080 -d hello
      output: |
        | e1b9c609bf2dc119ec8641a79445b7de3f814bf921d451273bfdc103e7fd69c5
  typo:
    - run: docker build -t oops files/typo
      rule: d06939
      output: |
        ~
        | Step 3/3 : ENTRYPOINT ["python", "ap.py"]
        |  ---> fd0b37dac2f6
        | Successfully built fd0b37dac2f6
        | Successfully tagged oops:latest
    - run: docker run --name oops -p {{second}}:8080 -d oops
      output: |
        | 32363d8b6bf5194b71e4b8a0668b83c001c72d041768e8e52e0791c3fa5e1c1e
    - run: docker logs oops
      rule: 00b557
      output: |
        > python: can't open file '/ap.py': [Errno 2] No such file or directory
