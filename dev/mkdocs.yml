# SPDX-License-Identifier: Apache-2.0
# The web site of the manual. dev/site.sh fills docs_dir, and builds it.
site_name: zeppelin-cluster
copyright: >-
  Apache License 2.0. zeppelin-cluster is not a project of the Apache Software Foundation, and is not
  endorsed by it.
docs_dir: ../target/site-sources
site_dir: ../target/site
use_directory_urls: false

theme:
  name: material
  # The site loads nothing from other hosts.
  font: false
  features: [content.code.copy, navigation.footer, search.highlight]

plugins:
  - search:
      # Also at dots and slashes, so that a part of the name of a setting or route finds it.
      separator: '[\s\-./=]+'

markdown_extensions:
  - pymdownx.highlight
  - pymdownx.magiclink
  - pymdownx.superfences
  - toc:
      permalink: true
      # Gives headings the same anchors as GitHub does.
      slugify: !!python/object/apply:pymdownx.slugs.slugify {kwds: {case: lower}}

# Each warning fails the build.
validation:
  links:
    not_found: warn
    anchors: warn
    absolute_links: warn
    unrecognized_links: warn

# Other pages link to these.
not_in_nav: |
  /docs/design/
  /docs/reference/
  /patches/

nav:
  - Overview: README.md
  - docs/limits.md
  - docs/first-cluster.md
  - docs/security.md
  - docs/backup.md
  - docs/operations.md
  - docs/writing-notes.md
  - Plan a cluster:
      - docs/performance.md
  - Install it:
      - docs/installation.md
      - docs/logins.md
      - docs/containers.md
  - Fit it to your site:
      - docs/interpreters.md
      - docs/hadoop.md
      - docs/copy.md
  - Upgrade it:
      - docs/upgrade.md
      - CHANGELOG.md
  - Repair it:
      - docs/troubleshooting.md
      - docs/disasters.md
  - Build pipelines:
      - docs/runs.md
      - docs/git.md
  - Find a name:
      - docs/settings.md
      - docs/command-line.md
      - docs/rest-api.md
      - docs/metrics.md
      - docs/audit.md
  - Contribute:
      - docs/architecture.md
      - CONTRIBUTING.md
      - SECURITY.md
