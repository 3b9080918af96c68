# Runs a master and its slave for clients outside Kubernetes. Each pod moves its outer address to its own IP.
# docs/operations/kubernetes.md has the commands, under "Brokers whose pods change their address".
# For another broker name, replace broker-a everywhere, and choose other node ports.
# Whoever reaches those ports can use the brokers, so turn on RocketMQ's ACL or limit who reaches them.
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: broker-a}
spec:
  replicas: 2
  serviceName: broker-a
  podManagementPolicy: Parallel
  selector:
    matchLabels: {app: broker-a}
  template:
    metadata:
      labels: {app: broker-a}
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 3000
        fsGroup: 3000
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      containers:
        # Kubernetes starts the containers in this order, so the broker does not wait for the other image.
        - name: broker
          image: apache/rocketmq:5.5.0
          env: &env
            - name: NAMESRV_ADDR
              value: raftns-0.mq.svc.cluster.local:9876;raftns-1.mq.svc.cluster.local:9876;raftns-2.mq.svc.cluster.local:9876
            - name: POD_IP
              valueFrom: {fieldRef: {fieldPath: status.podIP}}
          # The script mqbroker would not pass SIGTERM on to Java.
          command:
            - bash
            - -ec
            - |
              id=${HOSTNAME##*-} role=SLAVE
              [ "$id" != 0 ] || role=ASYNC_MASTER
              cat - /etc/broker/key.conf > /tmp/broker.conf << END
              brokerName=broker-a
              brokerId=$id
              brokerRole=$role
              brokerIP1=$POD_IP
              brokerIP2=$POD_IP
              storePathRootDir=/store
              autoCreateTopicEnable=false
              authenticationMetadataProvider=org.apache.rocketmq.auth.authentication.provider.LocalAuthenticationMetadataProvider
              END
              exec java -Xmx1g -XX:+UseG1GC -cp "$ROCKETMQ_HOME/conf:$ROCKETMQ_HOME/lib/*" \
                org.apache.rocketmq.broker.BrokerStartup -c /tmp/broker.conf
          readinessProbe:
            tcpSocket: {port: 10911}
            periodSeconds: 2
          resources:
            requests: {cpu: 250m, memory: 2Gi}
          securityContext: &restricted
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: store, mountPath: /store}
            - {name: broker-key, mountPath: /etc/broker, readOnly: true}

        # This container has no probe and never ends by itself, so the pod is ready also while raftns is down.
        - name: outer-address
          image: REGISTRY/raftns:0.8.0
          env: *env
          command:
            - bash
            - -c
            - |
              export NS_CREDENTIALS=/etc/addresses/tools.yml
              registered=$POD_IP:10911
              outer=OUTER_HOST:$((30011 + 10 * ${HOSTNAME##*-})) # the node port of this pod's Service
              move_address() {
                until ns address set --replace broker-a "$registered" "$outer"; do
                  # Exit code 4 means that a broker is live at the former address. If two pods have exchanged their
                  # addresses, this frees the outer address of the other.
                  [ $? != 4 ] || ns address remove broker-a "$registered"
                  sleep $((pause < 30 ? ++pause : pause))
                done
              }
              # Bash handles a signal at once only while it is in "wait".
              trap 'exit 0' TERM
              while true; do move_address; sleep 60; done & # This also restores a mapping that was removed.
              wait
          resources:
            requests: {cpu: 50m, memory: 128Mi}
          securityContext: *restricted
          volumeMounts:
            - {name: addresses-key, mountPath: /etc/addresses, readOnly: true}
      volumes:
        - name: broker-key
          secret: {secretName: broker-a-broker, defaultMode: 0440}
        # Without "optional", the broker would wait for this Secret too.
        - name: addresses-key
          secret: {secretName: broker-a-addresses, defaultMode: 0440, optional: true}
  volumeClaimTemplates:
    - metadata: {name: store}
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 8Gi}
---
apiVersion: v1
kind: Service
metadata: {name: broker-a-0-outer}
spec:
  type: NodePort
  publishNotReadyAddresses: true
  selector: {statefulset.kubernetes.io/pod-name: broker-a-0}
  ports:
    - {name: remoting, port: 10911, nodePort: 30011}
    - {name: vip, port: 10909, nodePort: 30009}
---
apiVersion: v1
kind: Service
metadata: {name: broker-a-1-outer}
spec:
  type: NodePort
  publishNotReadyAddresses: true
  selector: {statefulset.kubernetes.io/pod-name: broker-a-1}
  ports:
    - {name: remoting, port: 10911, nodePort: 30021}
    - {name: vip, port: 10909, nodePort: 30019}
