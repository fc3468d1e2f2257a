// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage.transfer;

import java.io.FilterInputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.channels.AsynchronousCloseException;
import java.nio.channels.spi.AbstractInterruptibleChannel;

/**
 * Kills a process if a thread is interrupted while it reads the output or writes the input. JGit's
 * timeout is an interrupt, which the pipes of a plain process ignore.
 */
final class InterruptibleProcess extends Process {

  private final Process process;
  private final Guard guard = new Guard();

  /** A read or write that can block. */
  private interface Transfer {
    int run() throws IOException;
  }

  /** Java closes such a channel when a thread is interrupted between begin and end. */
  private final class Guard extends AbstractInterruptibleChannel {
    private int run(Transfer transfer) throws IOException {
      try {
        begin();
        try {
          return transfer.run();
        } finally {
          end(true);
        }
      } catch (AsynchronousCloseException e) {
        throw new InterruptedIOException("The connection was interrupted");
      }
    }

    @Override
    protected void implCloseChannel() {
      // Process.destroy also closes the streams, and would wait for a blocked write.
      process.toHandle().destroyForcibly();
    }
  }

  InterruptibleProcess(Process process) {
    this.process = process;
  }

  @Override
  public InputStream getInputStream() {
    return new FilterInputStream(process.getInputStream()) {
      @Override
      public int read() throws IOException {
        return guard.run(in::read);
      }

      @Override
      public int read(byte[] bytes, int offset, int length) throws IOException {
        return guard.run(() -> in.read(bytes, offset, length));
      }
    };
  }

  @Override
  public OutputStream getOutputStream() {
    return new FilterOutputStream(process.getOutputStream()) {
      @Override
      public void write(int value) throws IOException {
        write(new byte[] {(byte) value}, 0, 1);
      }

      @Override
      public void write(byte[] bytes, int offset, int length) throws IOException {
        guard.run(
            () -> {
              out.write(bytes, offset, length);
              return length;
            });
      }

      @Override
      public void flush() throws IOException {
        guard.run(
            () -> {
              out.flush();
              return 0;
            });
      }
    };
  }

  @Override
  public InputStream getErrorStream() {
    return process.getErrorStream();
  }

  @Override
  public int waitFor() throws InterruptedException {
    return process.waitFor();
  }

  @Override
  public int exitValue() {
    return process.exitValue();
  }

  @Override
  public void destroy() {
    process.destroy();
  }
}
