apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
authentication:
  anonymous: {enabled: true}
  webhook: {enabled: false}
authorization: {mode: AlwaysAllow}
clusterDomain: cluster.local
failSwapOn: false
volumePluginDir: /run/volume-plugins

# The kubelet sets no tunable, and is killed for memory like any other process.
protectKernelDefaults: true
oomScoreAdj: 0

# The machine's disk and memory are not the kubelet's to free.
imageGCHighThresholdPercent: 100
evictionHard: {imagefs.available: 0%, memory.available: 0%, nodefs.available: 0%, nodefs.inodesFree: 0%}
