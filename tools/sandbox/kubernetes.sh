# Starts a Kubernetes of one node in the sandbox, with Services, DNS and volumes.
# shellcheck shell=bash

NODE_ADDRESS=10.244.0.1
POD_RANGE=10.244.0.0/22 # as in etc/pods.conflist
SERVICE_RANGE=10.96.0.0/16
API_SERVICE=10.96.0.1

start_kubernetes() {
  local as_admin=--kubeconfig=$HOME/.kube/config
  # Without a hardware address of its own, the bridge would take that of some pod.
  ip link add pods address 02:00:00:00:00:01 up type bridge
  ip address add "$NODE_ADDRESS/${POD_RANGE#*/}" dev pods
  ip route add "$SERVICE_RANGE" dev pods
  if ((RAFTNS_DNS_CACHE > 0)); then
    export DNS_CACHE=$RAFTNS_DNS_CACHE
  else
    sed -i /DNS_CACHE/d /run/config/Corefile
  fi
  echo "maxOpenFiles: $(ulimit -Hn)" >> /run/config/kubelet.yaml # root may lack the right to raise it

  start_api_server
  serve kube-controller-manager "$as_admin" --leader-elect=false --secure-port=0 --root-ca-file=/run/config/api.crt \
    --flex-volume-plugin-dir=/run/volume-plugins
  serve kube-scheduler "$as_admin" --leader-elect=false --secure-port=0
  serve kubelet "$as_admin" --config=/run/config/kubelet.yaml "--node-ip=$NODE_ADDRESS" "--cluster-dns=$NODE_ADDRESS"
  serve kube-proxy "$as_admin" --proxy-mode=iptables "--cluster-cidr=$POD_RANGE" --oom-score-adj=0 \
    --conntrack-{max-per-core,tcp-timeout-established,tcp-timeout-close-wait}=0
  serve coredns -conf /run/config/Corefile
  describe_volumes | kubectl create --filename - > /dev/null
  await 'the kubelet' kubectl wait --for=condition=Ready --timeout=5s node/node
}

start_api_server() {
  local key=/run/config/api.key certificate=/run/config/api.crt token
  token=$(openssl rand -hex 16)
  echo "$token,admin,admin,system:masters" > /run/config/tokens.csv
  openssl req -x509 -newkey rsa:2048 -noenc -subj /CN=kubernetes -keyout "$key" -out "$certificate" \
    -addext "subjectAltName=IP:$NODE_ADDRESS,IP:$API_SERVICE" 2> /run/sandbox/logs/openssl.log
  mkdir ~/.kube
  cat > ~/.kube/config << END
apiVersion: v1
kind: Config
current-context: sandbox
contexts: [{name: sandbox, context: {cluster: sandbox, user: admin}}]
users: [{name: admin, user: {token: "$token"}}]
clusters:
  - name: sandbox
    cluster: {server: "https://$NODE_ADDRESS:6443", certificate-authority-data: $(base64 -w 0 "$certificate")}
END
  serve etcd --data-dir /run/etcd
  serve kube-apiserver --etcd-servers=http://127.0.0.1:2379 "--advertise-address=$NODE_ADDRESS" \
    "--service-cluster-ip-range=$SERVICE_RANGE" --kubelet-preferred-address-types=InternalIP \
    --authorization-mode=RBAC --token-auth-file=/run/config/tokens.csv --service-account-issuer=sandbox \
    "--tls-cert-file=$certificate" --{tls-private,service-account,service-account-signing}-key-file="$key"
  await 'the API server' kubectl get --raw /readyz
}

# Each volume serves one claim. They are of the type "local", because "hostPath" would ignore a pod's fsGroup.
describe_volumes() {
  local number
  cat /run/config/storage-class.yaml
  for number in {1..99}; do
    mkdir -p "/var/lib/volumes/$number/lost+found"
    sed "s/NUMBER/$number/" /run/config/volume.yaml
  done
}
