# Holdpoint takes the version from this file, and the checksums from the registry.

provider "registry.opentofu.org/hashicorp/random" {
  version     = "3.9.0"
  constraints = "~> 3.0"
}
