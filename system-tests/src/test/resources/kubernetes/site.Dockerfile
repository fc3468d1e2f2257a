# SPDX-License-Identifier: Apache-2.0
#
# The image of a site that has changed Zeppelin's template for interpreter pods: they get a label,
# and the property "limit" of their setting as the limit of their memory.

FROM ours
USER root
RUN sed -i -e 's/^  labels:$/&\n    team: of-the-site/' \
  -e 's/^    args:$/  {% if limit is defined %}\n    resources: {limits: {memory: {{limit}} } }\n  {% endif %}\n&/' \
  /opt/zeppelin/k8s/interpreter/*.yaml
USER 1000
