# Written by "npm run lesson -- record". To trim or mark, edit output.yaml.
values:
  good: sh.helm.release.v1.web.v1
  good.metadata.labels.version: "1"
  upgraded: sh.helm.release.v1.web.v4
  working: sh.helm.release.v1.web.v1
  working.metadata.uid: ddada222-ff25-4404-a4ee-a6fe41f2f19c
steps:
  render:
    - run: helm show values ./files/greeter
      rule: 83faa9
      output: |
        | replicaCount: 1
        | page:
        >   greeting: Hello
    - run: helm template web ./files/greeter -s templates/page.yaml --set greeting=Hi
      rule: 8d4d78
      output: |
        | ---
        | # Source: greeter/templates/page.yaml
        | apiVersion: v1
        | kind: ConfigMap
        | metadata:
        |   name: web
        | data:
        |   index.html: |
        >     Hello
  install:
    - run: helm install web ./files/greeter --set page.greeting=Welcome
      rule: 95b1e1
      output: |
        | NAME: web
        | LAST DEPLOYED: Sat Jan  2 06:28:06 2027
        | NAMESPACE: helm
        | STATUS: deployed
        > REVISION: 1
        | DESCRIPTION: Install complete
        | TEST SUITE: None
    - run: kubectl exec client -- curl -sS http://web
      output: |
        | Welcome
  second:
    - run: helm install web ./files/greeter -f files/test.yaml
      rule: "535857"
      output: |
        > Error: INSTALLATION FAILED: release name check failed: cannot reuse a name that is still in use
        ~
    - run: helm install test ./files/greeter -f files/test.yaml
      output: |
        | NAME: test
        | LAST DEPLOYED: Sat Jan  2 06:28:15 2027
        | NAMESPACE: helm
        | STATUS: deployed
        | REVISION: 1
        | DESCRIPTION: Install complete
        | TEST SUITE: None
    - run: helm list
      output: |
        | NAME	NAMESPACE	REVISION	UPDATED                          	STATUS  	CHART        	APP VERSION
        | test	helm     	1       	2027-01-02 06:28:15.683 +0000 UTC	deployed	greeter-0.1.0	1.28
        | web 	helm     	1       	2027-01-02 06:28:06.173 +0000 UTC	deployed	greeter-0.1.0	1.28
  upgrade:
    - run: helm upgrade web ./files/greeter --set replicaCount=3 --wait
      rule: 95b1e1
      output: |
        | Release "web" has been upgraded. Happy Helming!
        | NAME: web
        | LAST DEPLOYED: Sat Jan  2 06:28:22 2027
        | NAMESPACE: helm
        | STATUS: deployed
        > REVISION: 2
        | DESCRIPTION: Upgrade complete
        | TEST SUITE: None
    - run: kubectl exec client -- curl -sS http://web
      output: |
        | Hello
    - run: helm get values web
      rule: bea151
      output: |
        | USER-SUPPLIED VALUES:
        > replicaCount: 3
  rollback:
    - run: helm rollback web {{good.metadata.labels.version}}
      output: |
        | Rollback was a success! Happy Helming!
    - run: helm history web
      rule: 0f9e67
      output: |
        | REVISION	UPDATED                 	STATUS    	CHART        	APP VERSION	DESCRIPTION
        | 1       	Sat Jan  2 06:28:06 2027	superseded	greeter-0.1.0	1.28       	Install complete
        | 2       	Sat Jan  2 06:28:22 2027	superseded	greeter-0.1.0	1.28       	Upgrade complete
        > 3       	Sat Jan  2 06:28:31 2027	deployed  	greeter-0.1.0	1.28       	Rollback to 1
  keep-values:
    - run: helm upgrade web ./files/greeter --reuse-values --set replicaCount=3
      rule: 95b1e1
      output: |
        | Release "web" has been upgraded. Happy Helming!
        | NAME: web
        | LAST DEPLOYED: Sat Jan  2 06:28:37 2027
        | NAMESPACE: helm
        | STATUS: deployed
        > REVISION: 4
        | DESCRIPTION: Upgrade complete
        | TEST SUITE: None
  uninstall:
    - run: helm uninstall test
      output: |
        | release "test" uninstalled
    - run: helm list
      output: |
        | NAME	NAMESPACE	REVISION	UPDATED                          	STATUS  	CHART        	APP VERSION
        | web 	helm     	4       	2027-01-02 06:28:37.988 +0000 UTC	deployed	greeter-0.1.0	1.28
  own:
    - run: helm upgrade --install day ./files/mine
      output: |
        | Release "day" does not exist. Installing it now.
        | NAME: day
        | LAST DEPLOYED: Sat Jan  2 06:28:51 2027
        | NAMESPACE: helm
        | STATUS: deployed
        | REVISION: 1
        | DESCRIPTION: Install complete
        | TEST SUITE: None
    - run: helm upgrade --install night ./files/mine -f files/night.yaml
      output: |
        | Release "night" does not exist. Installing it now.
        | NAME: night
        | LAST DEPLOYED: Sat Jan  2 06:28:54 2027
        | NAMESPACE: helm
        | STATUS: deployed
        | REVISION: 1
        | DESCRIPTION: Install complete
        | TEST SUITE: None
