# shellcheck shell=bash disable=SC2154 # .ci/run sources this file, and sets the variables
# What the classes of tests/cluster need besides a cluster with the images: the one that .ci/run has started, or one of kind.

# Gives the images a second tag to upgrade to, and exports the commands that pause and resume the API server.
prepare_operations() {
  local images image tag
  images=$("${beside_docker[@]}" docker buildx bake --progress quiet --print control-plane daprd |
    python3 -c 'import json, sys; print(*(target["tags"][0] for target in json.load(sys.stdin)["target"].values()))')
  tag=${images##*:}
  export INLAY_NEXT_TAG=$tag-next

  local kill=kill server node
  if [ -d "$work/cluster" ]; then
    for image in $images; do
      quietly ctr -a "$work/cluster/run/containerd.sock" -n k8s.io images tag --force "$image" "$image-next"
    done
    server=$(cat "$work/cluster/run/kube-apiserver.pid")
  else
    node=$(kubectl get nodes -l node-role.kubernetes.io/control-plane -o jsonpath='{.items[*].spec.providerID}')
    [[ $node = kind://* && $node != *' '* ]] || {
      echo "The API server on '$node' cannot be paused (expected: a cluster of kind with one control plane node, or no KUBECONFIG)." >&2
      return 1
    }
    for image in $images; do
      docker tag "$image" "$image-next"
      quietly images/load.sh "$image-next"
    done
    kill="docker exec ${node##*/} kill"
    server=$(docker exec "${node##*/}" pidof kube-apiserver)
  fi
  export API_SERVER_PAUSE="$kill -STOP $server" API_SERVER_RESUME="$kill -CONT $server"
}

# Empties the volumes whose claims are gone, and offers them again. Unlike kind, the cluster of .ci/run has no provisioner.
release_volumes() {
  [ -d "$work/cluster" ] || return 0
  local volumes volume
  volumes=$("${beside_cluster[@]}" kubectl get persistentvolumes -o jsonpath='{.items[?(@.status.phase=="Released")].metadata.name}')
  for volume in $volumes; do
    find "$work/cluster/volumes/${volume#volume-}" -mindepth 1 -delete
    quietly "${beside_cluster[@]}" kubectl patch persistentvolume "$volume" -p '{"spec": {"claimRef": null}}'
  done
}
