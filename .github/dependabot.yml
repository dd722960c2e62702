version: 2
updates:
  - package-ecosystem: maven
    directory: /
    schedule:
      interval: weekly
    groups:
      # These must agree with each other. Test an update with LeaderFailoverTest too.
      kubernetes:
        patterns: ["io.fabric8:*", "io.javaoperatorsdk:*"]
      others:
        patterns: ["*"]
        exclude-patterns: ["io.fabric8:*", "io.javaoperatorsdk:*"]
        update-types: [minor, patch]
    # pom.xml gives the reason beside each version.
    ignore:
      - dependency-name: "io.fabric8:*"
        update-types: ["version-update:semver-major"]
      - dependency-name: "io.javaoperatorsdk:*"
        versions: ["[5.3.0,5.3.2]"]
      - dependency-name: "com.networknt:json-schema-validator"
        update-types: ["version-update:semver-major"]

  - package-ecosystem: github-actions
    directories: [/, /.github/actions/*]
    schedule:
      interval: weekly
    groups:
      actions:
        patterns: ["*"]

  # Programs that tests run. No release file contains them.
  - package-ecosystem: npm
    directories: [/e2e/src/test/resources/*]
    schedule:
      interval: monthly
    groups:
      test-programs:
        patterns: ["*"]

  # Security updates only: each module pins one tested release of a tool, with that release's dependencies.
  - package-ecosystem: gomod
    directories: [/devtools/tools/*]
    schedule:
      interval: monthly
    open-pull-requests-limit: 0

# Terraform is left out: tests and demos run the examples with the provider versions that their locks name.
