# A cluster for the steps kubernetes and operations. A test pauses the API server, and with leader election these two would then exit.
kind: Cluster
apiVersion: kind.x-k8s.io/v1alpha4
nodes:
  - role: control-plane
    # The default of kind 0.30, whose kubeadm configuration has the form that this patch expects.
    image: kindest/node:v1.34.0
kubeadmConfigPatches:
  - |
    kind: ClusterConfiguration
    controllerManager:
      extraArgs:
        leader-elect: "false"
    scheduler:
      extraArgs:
        leader-elect: "false"
