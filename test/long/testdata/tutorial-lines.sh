kubectl create deployment shop --image=nginx --replicas=2
kubectl expose deployment shop --port=80
kubectl run tool --image=busybox --labels=team=ops --env=MODE=test -- sleep 9999
kubectl create secret generic login --from-literal=user=kim --from-literal=password='p@ss w$rd'
kubectl rollout status deployment/shop
kubectl wait pod/tool --for=condition=Ready

source <(kubectl completion bash); alias k=kubectl; complete -o default -F __start_kubectl k
k get deploy -o name; complete -p k

export do="--dry-run=client -o yaml"; kubectl create configmap a --from-literal=x=1 $do | tee a.yaml; wc -l a.yaml

alias names='f() { kubectl get "$1" -o name | cut -d/ -f2; }; f'
names svc

diff <(kubectl create ns a --dry-run=client -o yaml) <(kubectl create ns b --dry-run=client -o yaml)

kubectl apply -f <(kubectl create configmap b --dry-run=client -o json) && kubectl delete cm b --wait >/dev/null

kubectl create -f - --dry-run=server -o name <<< '{"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "c"}}'

export NAME=d; envsubst <<'END' | kubectl apply --dry-run=client -f -
apiVersion: v1
kind: Secret
metadata: {name: "${NAME}"}
END

cat <<END | kubectl create --dry-run=client -o jsonpath='{.data.key}' -f - | base64 --decode
apiVersion: v1
kind: Secret
metadata:
  name: e
data:
  key: $(printf '%080d' 7 | base64 -w0)
END

kubectl get secret login -o json | jq -r '.data | map_values(@base64d) | to_entries[] | "\(.key)=\(.value)"'

kubectl get pods -o json | jq -r '.items[] | [.metadata.name, .spec.nodeName, .status.podIP] | @tsv' | column -t

kubectl get deploy shop -o json | jq -e --arg n 3 '.spec.replicas == ($n | tonumber)'

kubectl get pods -o jsonpath='{..image}' | tr -s '[[:space:]]' '\n' | sort | uniq --count | sort -rn

kubectl get nodes -o name | paste -sd, -

kubectl get pods --no-headers | awk '/^shop/ {print $1}' | xargs -I{} kubectl exec {} -- hostname

kubectl get pods -o name | xargs --max-args=1 -P 3 kubectl get -o jsonpath='{.metadata.name}{"\n"}' | sort

kubectl get pods -l none=x -o name | xargs -r kubectl delete; echo $?

kubectl get pods -l team=ops --no-headers | awk '{system("kubectl exec " $1 " -- printenv MODE")}'

mapfile -t pods < <(kubectl get pods -o name); echo "${#pods[@]} ${pods[-1]#*/}"

declare -A node; while read -r name on; do node[$name]=$on; done < <(kubectl get pods --no-headers -o custom-columns=:metadata.name,:spec.nodeName)
echo "${node[tool]}"

kubectl create deployment f --image=nginx --dry-run=client -o yaml > f.yaml; sed -i.bak -e 's/replicas: 1/replicas: 3/' -e '/image:/a\        tty: true' f.yaml
diff -y --suppress-common-lines -W 60 f.yaml.bak f.yaml

kubectl describe svc shop | grep --color=never -E -A1 '^(Type|Port):'; kubectl get svc shop -o yaml | grep -oP 'clusterIP: \K.*'

kubectl get pod tool -o jsonpath='{.spec.containers[0].image}' | sed 's/.*/\U&/'

kubectl get pods -w -o name > seen & until grep -qs tool seen; do sleep 0.1; done; kill %%; wait; cat seen

timeout 1 kubectl logs -f tool; echo $?

mkdir -p a/b; pushd a/b > /dev/null; kubectl get ns default -o name > n; popd > /dev/null; grep -r --include=n default

echo 'echo "$MODE" $(hostname)' | kubectl exec -i tool -- sh

set -o pipefail; kubectl get pod none | jq .; echo "${PIPESTATUS[@]}"

kubectl patch deployment shop --dry-run=server -o jsonpath='{.spec.replicas}' \
  -p "$(jq -cn --argjson n 5 '{spec: {replicas: $n}}')"
