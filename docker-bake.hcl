# docker buildx bake --load     builds all images for the Docker of this machine
# docker buildx bake --push     builds them and pushes them to REGISTRY
variable "REGISTRY" {
  default = "ghcr.io/inlay"
}

# If it is a version, with or without a v, the programs in the images have it, too.
variable "TAG" {
  default = "0.1.0-SNAPSHOT"
}

# What pom.xml accepts as its revision; empty for its default. Other tags, such as latest, then share one build with Compose.
function "revision" {
  params = [tag]
  result = tag == "0.1.0-SNAPSHOT" || can(regex("^v?[0-9].{63}|-$", tag)) ? "" : try(regex("^v?((?:0|[1-9][0-9]*)(?:[.](?:0|[1-9][0-9]*)){2}(?:-(?:0|[1-9][0-9]*|[0-9]*[A-Za-z-][0-9A-Za-z-]*)(?:[.](?:0|[1-9][0-9]*|[0-9]*[A-Za-z-][0-9A-Za-z-]*))*)?)$", tag)[0], "")
}

group "default" {
  targets = ["control-plane", "daprd", "order-service", "client-service"]
}

target "image" {
  name       = item
  matrix     = { item = ["control-plane", "daprd", "order-service", "client-service"] }
  dockerfile = "images/Dockerfile"
  target     = item
  args       = { REVISION = revision(TAG) }
  tags       = ["${REGISTRY}/${item}:${TAG}"]
}
