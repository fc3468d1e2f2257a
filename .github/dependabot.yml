# SPDX-License-Identifier: Apache-2.0
#
# After an update of Byte Buddy, run dev/make-patch.sh. After one of Ratis, update the libraries in
# docs/security.md. Dependabot does not read conf/oidc-libraries.xml.
version: 2
updates:
  - package-ecosystem: maven
    directory: /
    schedule:
      interval: monthly
    ignore:
      # The module is compiled against the oldest supported Zeppelin, and uses its logging.
      - dependency-name: "org.apache.zeppelin:*"
      - dependency-name: "org.slf4j:*"
  - package-ecosystem: npm
    directories:
      - /dev/lint
      - /system-tests/src/test/js
    schedule:
      interval: monthly
  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
