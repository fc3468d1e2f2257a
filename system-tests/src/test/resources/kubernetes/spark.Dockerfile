# SPDX-License-Identifier: Apache-2.0
#
# A substitute for Spark's image, which cannot be pulled in the rig.

FROM apache/zeppelin:0.12.1
ADD spark.tar /opt/spark/
COPY executor.sh /opt/
# Hadoop needs a name for the user.
RUN echo spark:x:1000:0::/opt/spark:/bin/sh >>/etc/passwd
ENTRYPOINT ["tini", "--", "sh", "/opt/executor.sh"]
