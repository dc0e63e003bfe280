# shellcheck shell=bash disable=SC2154 # .ci/run sources this file, and sets the variables
# What the classes of tests/kubernetes need besides a cluster with the images: the one that .ci/run has started, or one of kind.

# Gives the images a second tag to upgrade to, and exports the commands that pause and resume the API server.
prepare_operations() {
  local images image tag
  images=$("${beside_docker[@]}" .ci/image_names.sh control-plane daprd)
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
    # The shell's own kill, because the node may have no such program.
    kill="docker exec ${node##*/} sh -c 'kill \$0 \$1'"
    server=$(docker exec "${node##*/}" pidof kube-apiserver)
  fi
  export API_SERVER_PAUSE="$kill -STOP $server" API_SERVER_RESUME="$kill -CONT $server"
}

# Prints the short hash of the newest release, with which ReleaseUpgradeTests begins.
newest_release() {
  tail -n 1 tests/releases/releases.txt | cut -c 1-8
}

unpack_release() {
  mkdir "$work/release"
  git archive "$(newest_release)" | tar -x -C "$work/release"
}

# Beside an engine of .ci/run nothing can be downloaded, so this fetches the Maven and the libraries of the release before the engine starts.
fetch_for_release_images() {
  # The Dockerfile of the release builds with Java 17, and the engine makes that image from the JDK of the machine.
  install openjdk-17-jdk-headless
  prepare unpack_release
  # Its training of class archives fails on Java 25.
  quietly env -C "$work/release" \
    ./mvnw -B package -Dmaven.test.skip -Dtraining.skip=true -pl control-plane,sidecar,order-service,client-service -am
}

# Builds the images of the release, and gives them to the cluster.
load_release_images() {
  local images with_tag=("${beside_docker[@]}" env "TAG=release-$(newest_release)")
  prepare unpack_release
  quietly "${with_tag[@]}" env -C "$work/release" docker buildx bake --load
  images=$("${with_tag[@]}" .ci/image_names.sh)
  # shellcheck disable=SC2086 # a list of names
  if [ -d "$work/cluster" ]; then import_images $images; else quietly images/load.sh $images; fi
}
