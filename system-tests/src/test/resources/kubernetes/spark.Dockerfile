# SPDX-License-Identifier: Apache-2.0
#
# A substitute for Spark's image, which cannot be pulled in the rig.

FROM apache/zeppelin:0.12.1
ADD spark.tar /opt/spark/
COPY executor.sh /opt/
ENTRYPOINT ["tini", "--", "sh", "/opt/executor.sh"]
