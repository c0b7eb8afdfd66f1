own-disk:
  values: { word: harbour }
  wrong:
    - { do: ['kubectl exec web-2 -- sh -c "echo harbour > index.html"'], meets: written, undo: [kubectl exec web-2 -- rm index.html] }
  first: [{ run: kubectl exec web-0 -- curl -sS web-2.web, until: Forbidden }]
  sees: [harbour, 403 Forbidden]
same-name:
  instead:
    - kubectl delete pod web-1
    - { run: kubectl exec web-0 -- curl -sS web-1.web, until: harbour }
down:
  wrong:
    - { do: [kubectl delete pod web-2], meets: size }
  sees: [www-web-2]
