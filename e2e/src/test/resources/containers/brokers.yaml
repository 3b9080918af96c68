# A master and its slave, which register their pods' addresses. The ConfigMap "nodes" has the lists of the chart's notes,
# and the Secret "key" has the secret of the policy's key "brokers".
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: broker}
spec:
  replicas: 2
  serviceName: broker
  podManagementPolicy: Parallel
  selector:
    matchLabels: {app: broker}
  template:
    metadata:
      labels: {app: broker}
    spec:
      securityContext: {fsGroup: 3000}
      containers:
        - name: broker
          image: apache/rocketmq:5.5.0
          envFrom:
            - configMapRef: {name: nodes}
            - secretRef: {name: key}
          env:
            - name: POD_ADDRESS
              valueFrom: {fieldRef: {fieldPath: status.podIP}}
            - name: JAVA_OPT_EXT
              value: -Xms512m -Xmx512m -Xmn128m -XX:TieredStopAtLevel=1
          command:
            - sh
            - -ec
            - |
              cat > /tmp/broker.conf << END
              brokerName=broker-a
              brokerIP1=$POD_ADDRESS
              brokerIP2=$POD_ADDRESS
              enableControllerMode=true
              controllerAddr=$CONTROLLER_ADDR
              allAckInSyncStateSet=true
              autoCreateTopicEnable=false
              timerWheelEnable=false
              storePathRootDir=/store
              mappedFileSizeCommitLog=67108864
              innerClientAuthenticationCredentials={"accessKey":"brokers","secretKey":"$SECRET"}
              authenticationMetadataProvider=org.apache.rocketmq.auth.authentication.provider.LocalAuthenticationMetadataProvider
              END
              exec sh mqbroker -c /tmp/broker.conf
          readinessProbe:
            tcpSocket: {port: 10911}
            periodSeconds: 2
          resources:
            requests: {cpu: 200m}
          volumeMounts: [{name: store, mountPath: /store}]
  volumeClaimTemplates:
    - metadata: {name: store}
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 1Gi}
---
# The test starts its applications in this pod.
apiVersion: v1
kind: Pod
metadata: {name: applications}
spec:
  terminationGracePeriodSeconds: 1
  containers:
    - name: applications
      image: localhost/application:main
      command: [sleep, infinity]
      resources:
        requests: {cpu: 200m}
