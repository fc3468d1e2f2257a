// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.release;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import org.apache.lucene.document.Document;
import org.apache.lucene.document.Field;
import org.apache.lucene.document.TextField;
import org.apache.lucene.index.ConcurrentMergeScheduler;
import org.apache.lucene.index.DirectoryReader;
import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.index.IndexWriterConfig;
import org.apache.lucene.index.IndexableField;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.index.Term;
import org.apache.lucene.index.TermsEnum;
import org.apache.lucene.index.TieredMergePolicy;
import org.apache.lucene.search.PrefixQuery;
import org.apache.lucene.util.BytesRef;
import org.apache.zeppelin.clustering.heap.HeapRoom;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.notebook.Paragraph;
import org.apache.zeppelin.search.SearchService;
import org.slf4j.LoggerFactory;

/**
 * Writes to Zeppelin's Lucene index as Zeppelin does, but commits several writes together. Zeppelin
 * commits each paragraph and each removal, which creates and flushes several files. Thread-safe.
 */
@TouchesZeppelin(IndexWrites.PURPOSE)
public final class IndexWrites {

  static final String PURPOSE = "commit several changes of the search index together";

  private static final String INDEX = "org.apache.zeppelin.search.LuceneSearch";
  private static final String STRING = "java.lang.String";
  private static final String PARAGRAPH = "org.apache.zeppelin.notebook.Paragraph";

  /** What a hit has of a huge text. Lucene's highlighter reads no further. */
  private static final int SHOWN_CHARS = 50 * 1024;

  /** Lets a search find words and phrases at the border of two parts. */
  private static final int OVERLAP_CHARS = 1024;

  static final NamedMember ID = new NamedMember(PURPOSE, INDEX, "formatId", STRING, PARAGRAPH);
  static final NamedMember DOCUMENT =
      new NamedMember(PURPOSE, INDEX, "newDocument", STRING, STRING, PARAGRAPH);
  static final NamedMember WRITER = NamedMember.field(PURPOSE, INDEX, "indexWriter");

  private final Executor later;
  private final AtomicBoolean scheduled = new AtomicBoolean();

  /** The notes whose entries a failure of the index would lose. */
  private final Set<String> uncommitted = new HashSet<>();

  /** Null until the first write. */
  private volatile SearchService written;

  /**
   * @param later runs a task a moment later, and never interrupts it: that would close the index
   */
  public IndexWrites(Executor later) {
    this.later = later;
  }

  /**
   * Reads and writes the text in one step, so that a slow thread cannot replace a newer text.
   *
   * @param paragraph null for the name of the note
   */
  public synchronized void update(
      SearchService index, String noteId, String noteName, Paragraph paragraph) throws IOException {
    written = index;
    uncommitted.add(noteId);
    try {
      String id = (String) ID.call(null, noteId, paragraph);
      Document document = (Document) DOCUMENT.call(index, id, noteName, paragraph);
      write((IndexWriter) WRITER.read(index), id, document);
    } catch (InvocationTargetException e) {
      throw new IOException("Note " + noteId + " was not indexed", e.getCause());
    }
    commitLater();
  }

  /** Deletes the entries of a note and of its paragraphs. */
  public synchronized void remove(SearchService index, String noteId) throws IOException {
    written = index;
    uncommitted.add(noteId);
    IndexWriter writer = (IndexWriter) WRITER.read(index);
    writer.deleteDocuments(new Term("id", noteId));
    writer.deleteDocuments(new PrefixQuery(new Term("id", noteId + "/")));
    commitLater();
  }

  private void commitLater() {
    if (!scheduled.getAndSet(true)) {
      later.execute(
          () -> {
            scheduled.set(false);
            commit();
          });
    }
  }

  /**
   * Lucene holds all words of an entry in memory, and closes the index if the heap runs out. So a
   * huge text gets further entries with the same id, one for each part. All store only its start. A
   * query with {@code AND} or {@code NOT} applies to each part separately.
   */
  private static void write(IndexWriter writer, String id, Document document) throws IOException {
    int most = (int) Math.min(HeapRoom.OWN.maxCopiedBytes(), Integer.MAX_VALUE);
    Map<String, String> huge = new HashMap<>();
    for (IndexableField field : document.getFields()) {
      String text = field.stringValue();
      if (text != null && text.length() > most) {
        huge.put(field.name(), text);
        ((Field) field).setStringValue(text.substring(0, SHOWN_CHARS));
      }
    }
    writer.updateDocument(new Term("id", id), document);
    for (Map.Entry<String, String> field : huge.entrySet()) {
      String text = field.getValue();
      for (int from = 0, to = 0; to < text.length(); from = to - OVERLAP_CHARS) {
        to = from + Math.min(most, text.length() - from);
        List<IndexableField> entry = new ArrayList<>(document.getFields());
        entry.add(new TextField(field.getKey(), text.substring(from, to), Field.Store.NO));
        writer.addDocument(entry);
      }
    }
  }

  /**
   * Opens the index again if Lucene has closed it after a failed write, as on a full disk.
   *
   * @return the notes that must be indexed again
   */
  public synchronized Set<String> reopen() throws IOException {
    IndexWriter writer = written == null ? null : (IndexWriter) WRITER.read(written);
    if (writer == null || writer.getTragicException() == null) {
      return Set.of();
    }
    WRITER.write(written, new IndexWriter(writer.getDirectory(), new IndexWriterConfig()));
    return Set.copyOf(uncommitted);
  }

  /** Deletes all entries of these notes. Returns the ids of those that had some. */
  public synchronized Set<String> delete(SearchService index, Predicate<String> noteIds)
      throws IOException {
    written = index;
    Set<String> found = new HashSet<>();
    IndexWriter writer = (IndexWriter) WRITER.read(index);
    try (DirectoryReader reader = DirectoryReader.open(writer)) {
      for (LeafReaderContext part : reader.leaves()) {
        TermsEnum ids = part.reader().terms("id").iterator();
        for (BytesRef id = ids.next(); id != null; id = ids.next()) {
          String noteId = id.utf8ToString().split("/", 2)[0];
          if (noteIds.test(noteId)) {
            found.add(noteId);
            writer.deleteDocuments(new Term("id", id.utf8ToString()));
          }
        }
      }
    }
    return found;
  }

  /** False for another kind of index, which a later Zeppelin can have. */
  public static boolean isLucene(SearchService index) {
    return index != null && index.getClass().getName().equals(INDEX);
  }

  /** Lucene only marks an entry as deleted. This rewrites the files that have such entries. */
  public static void dropDeleted(SearchService index) throws IOException {
    IndexWriter writer = (IndexWriter) WRITER.read(index);
    ConcurrentMergeScheduler merges =
        (ConcurrentMergeScheduler) writer.getConfig().getMergeScheduler();
    // A merge that is running keeps the entries that were deleted since its start.
    merges.sync();
    ((TieredMergePolicy) writer.getConfig().getMergePolicy()).setForceMergeDeletesPctAllowed(0);
    writer.forceMergeDeletes();
    // That call skips the files of merges that Lucene has begun by itself.
    merges.sync();
    writer.commit();
  }

  /** Call this before a search. Zeppelin's stop also commits. */
  public synchronized void commit() {
    SearchService index = written;
    if (index == null) {
      return;
    }
    try {
      IndexWriter writer = (IndexWriter) WRITER.read(index);
      if (writer.isOpen() && writer.hasUncommittedChanges()) {
        writer.commit();
        uncommitted.clear();
      }
    } catch (IOException | RuntimeException e) {
      // No static logger: the command "verify" reads the constants above, and has no SLF4J.
      LoggerFactory.getLogger(IndexWrites.class).warn("Search index not committed", e);
    }
  }
}
