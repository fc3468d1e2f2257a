// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.sample;

import java.io.IOException;
import java.util.Iterator;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.SparkSession;
import org.apache.spark.sql.api.java.UDF1;
import org.apache.spark.sql.streaming.StreamingQuery;
import org.apache.spark.sql.streaming.Trigger;
import org.apache.spark.sql.types.DataTypes;
import org.apache.zeppelin.interpreter.Interpreter;
import org.apache.zeppelin.interpreter.InterpreterContext;
import org.apache.zeppelin.interpreter.InterpreterException;
import org.apache.zeppelin.interpreter.InterpreterResult;

/**
 * Interpreter for tests with Spark. It executes each line of a paragraph as SQL in the Spark
 * session of its process, and prints each row when it is available. The SQL function {@code
 * pause(millis)} delays a query. The line {@code stream NAME} starts a streaming query, and {@code
 * stop} ends all.
 */
public final class SparkSample extends Interpreter {

  private SparkSession spark;

  public SparkSample(Properties properties) {
    super(properties);
  }

  @Override
  public void open() {
    // The master and all other options come from spark-submit.
    spark = SparkSession.builder().getOrCreate();
    spark.udf().register("pause", (UDF1<Long, Long>) SparkSample::pause, DataTypes.LongType);
  }

  private static Long pause(Long millis) throws InterruptedException {
    TimeUnit.MILLISECONDS.sleep(millis);
    return millis;
  }

  @Override
  public InterpreterResult interpret(String paragraph, InterpreterContext context)
      throws InterpreterException {
    spark.sparkContext().setJobGroup(context.getParagraphId(), "", true);
    try {
      for (String statement : paragraph.trim().split("\n")) {
        if (controlsStreams(statement)) {
          continue;
        }
        Iterator<Row> rows = spark.sql(statement).toLocalIterator();
        while (rows.hasNext()) {
          context.out.write(rows.next().mkString("\t") + "\n");
          context.out.flush();
        }
      }
      return new InterpreterResult(InterpreterResult.Code.SUCCESS);
    } catch (IOException | TimeoutException e) {
      throw new InterpreterException(e);
    }
  }

  private boolean controlsStreams(String line) throws TimeoutException {
    if (line.startsWith("stream ")) {
      spark
          .readStream()
          .format("rate")
          .load()
          .writeStream()
          .queryName(line.substring("stream ".length()))
          .format("noop")
          .trigger(Trigger.ProcessingTime(1, TimeUnit.HOURS))
          .start();
    } else if (line.equals("stop")) {
      for (StreamingQuery query : spark.streams().active()) {
        query.stop();
      }
    } else {
      return false;
    }
    return true;
  }

  @Override
  public void cancel(InterpreterContext context) {
    spark.sparkContext().cancelJobGroup(context.getParagraphId());
  }

  @Override
  public int getProgress(InterpreterContext context) {
    return 0;
  }

  @Override
  public FormType getFormType() {
    return FormType.SIMPLE;
  }

  @Override
  public void close() {
    if (spark != null) {
      spark.stop();
    }
  }
}
