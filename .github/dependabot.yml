version: 2
updates:
  - package-ecosystem: maven
    directory: /
    schedule:
      interval: weekly
    groups:
      patches:
        update-types: [patch]
    ignore:
      # Applications get these libraries through the starters, and each starter stays on its generation of Spring Boot.
      - dependency-name: '*'
        update-types: ['version-update:semver-major']
      # Decision 0003 says why these stay on their lines.
      - dependency-name: 'io.grpc:*'
        update-types: ['version-update:semver-minor']
      - dependency-name: 'io.fabric8:*'
        update-types: ['version-update:semver-minor']
      - dependency-name: 'net.jqwik:*'
        update-types: ['version-update:semver-minor']

  # Not tests/sdk, which pins the versions of Dapr's SDKs that must keep working.
  - package-ecosystem: npm
    directory: /site
    schedule:
      interval: monthly
    groups:
      site:
        patterns: ['*']

  - package-ecosystem: docker
    directory: /images
    schedule:
      interval: monthly

  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
    groups:
      actions:
        patterns: ['*']
