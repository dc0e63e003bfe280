#!/usr/bin/env bash
# Prints the names of the images that docker buildx bake builds.
# usage: image_names.sh [TARGET...]
set -euo pipefail
docker buildx bake --progress quiet --print "$@" |
  python3 -c 'import json, sys; print(*(target["tags"][0] for target in json.load(sys.stdin)["target"].values()))'
