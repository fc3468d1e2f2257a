// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.servers;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import org.apache.zeppelin.clustering.metadata.Format;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.NoteTree;
import org.apache.zeppelin.clustering.metadata.state.MetadataState;
import org.apache.zeppelin.clustering.metadata.wire.Entry;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.metadata.wire.Session;

/** An immutable snapshot of the {@link FakeCluster}. */
final class FakeView implements MetadataView {

  private final long index;
  private final TreeMap<String, Entry> entries;
  private final Map<String, Session> sessions;
  private final Format format;

  FakeView(
      long index, Format format, TreeMap<String, Entry> entries, Map<String, Session> sessions) {
    this.index = index;
    this.format = format;
    this.entries = entries;
    this.sessions = sessions;
  }

  @Override
  public long index() {
    return index;
  }

  @Override
  public NoteTree notes() {
    return MetadataState.empty().notes();
  }

  @Override
  public Format format() {
    return format;
  }

  @Override
  public Optional<Entry> get(String key) {
    return Optional.ofNullable(entries.get(key));
  }

  @Override
  public <T> Optional<T> read(String key, Function<Entry, T> reader) {
    return get(key).map(reader);
  }

  @Override
  public List<Entry> list(String prefix) {
    return new ArrayList<>(entries.subMap(prefix, prefix + Character.MAX_VALUE).values());
  }

  @Override
  public Map<String, Long> versions(String prefix) {
    Map<String, Long> versions = new TreeMap<>();
    list(prefix).forEach(e -> versions.put(e.getKey().substring(prefix.length()), e.getVersion()));
    return versions;
  }

  @Override
  public Set<String> changedSince(MetadataView earlier, String prefix) {
    Map<String, Long> now = versions(prefix);
    Map<String, Long> then = earlier == null ? Map.of() : earlier.versions(prefix);
    Set<String> changed = new HashSet<>(now.keySet());
    changed.addAll(then.keySet());
    changed.removeIf(name -> Objects.equals(now.get(name), then.get(name)));
    return changed;
  }

  @Override
  public int processes(String manager) {
    return processes(process -> process.getManager().equals(manager));
  }

  @Override
  public int processes(String manager, String user) {
    return processes(
        process -> process.getManager().equals(manager) && process.getUserName().equals(user));
  }

  private int processes(Predicate<ProcessEntry> which) {
    return (int)
        entries.values().stream()
            .map(Entry::getValue)
            .filter(EntryValue::isSetProcess)
            .map(EntryValue::getProcess)
            .filter(which)
            .count();
  }

  @Override
  public Optional<Session> session(String id) {
    return Optional.ofNullable(sessions.get(id));
  }

  @Override
  public List<Session> sessions() {
    return new ArrayList<>(sessions.values());
  }
}
