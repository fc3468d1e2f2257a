// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.login;

import java.io.NotSerializableException;
import java.io.ObjectOutputStream;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;
import org.apache.shiro.session.mgt.SimpleSession;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.wire.LoginEntry;

/** A copy of a shared session, made for one access. Used by one thread. */
final class SharedSession extends SimpleSession {

  private static final long serialVersionUID = 1L;

  private final transient Config settings;
  private final transient LongSupplier wallClockMillis;
  private final String key;
  private final long version;
  private final transient LoginEntry login;
  private final transient Map<Object, Object> read;

  /**
   * @param attributes those of the entry, and those that only this server has
   */
  SharedSession(
      Config settings,
      LongSupplier wallClockMillis,
      String id,
      Row<LoginEntry> entry,
      Map<Object, Object> attributes) {
    this.settings = settings;
    this.wallClockMillis = wallClockMillis;
    this.key = entry.id();
    this.version = entry.version();
    this.login = entry.value();
    this.read = attributes;
    SessionForm.fill(this, id, login, new HashMap<>(attributes));
  }

  /** True if no user was logged in when the copy was made. */
  boolean wasBegun() {
    return SessionForm.isBegun(login);
  }

  /** True if the copy is of a sealed entry, and at most its last access was changed. */
  boolean isSealedAndUnchanged() {
    return login.isTicketOnly()
        && getTimeout() == login.getTimeoutMillis()
        && read.equals(getAttributes());
  }

  /** Key of the copied entry. */
  String key() {
    return key;
  }

  /** Version of the copied entry. */
  long version() {
    return version;
  }

  /** True if the last access must be written to the metadata. */
  boolean isToBeWritten() {
    long written = login.getLastAccessMillis();
    return IdleTime.isToBeWritten(getLastAccessTime().getTime(), written, getTimeout(), settings);
  }

  @Override
  protected boolean isTimedOut() {
    return isExpired()
        || IdleTime.isOver(
            wallClockMillis.getAsLong(), getLastAccessTime().getTime(), getTimeout(), settings);
  }

  /** Prevents serialization, which Shiro's class allows. */
  private void writeObject(ObjectOutputStream out) throws NotSerializableException {
    throw new NotSerializableException(SharedSession.class.getName());
  }

  /** Copies of the same session are equal. */
  @Override
  public boolean equals(Object other) {
    return super.equals(other);
  }

  @Override
  public int hashCode() {
    return super.hashCode();
  }
}
