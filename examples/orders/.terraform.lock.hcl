# Holdpoint takes the version from this file, and the checksums from the registry.

provider "registry.opentofu.org/cyrilgdn/postgresql" {
  version     = "1.26.0"
  constraints = "~> 1.26"
}
