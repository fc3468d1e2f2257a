# shellcheck shell=bash
# SPDX-License-Identifier: Apache-2.0

# In cluster mode, this JVM ends after the submission.
export SPARK_SUBMIT_OPTS='-XX:TieredStopAtLevel=1 -XX:+UseSerialGC'
