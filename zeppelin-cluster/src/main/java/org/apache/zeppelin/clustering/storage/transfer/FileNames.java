// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.text.Normalizer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Names the file of a note so that a plain Zeppelin lists it, opens it and finds its revisions.
 *
 * <p>Zeppelin takes the path of a note from the URI of its file, which fails for some characters. A
 * name with one of them gets a substitute: a readable form and a hash of the name, such as {@code
 * C(plus)(plus)~f1deb75fa21d} for {@code C++}. So different paths get different files. All other
 * names stay as they are.
 */
public enum FileNames {

  /** For a Zeppelin that lists the URI as it is: {@code %23} for {@code #}, without revisions. */
  URI_AS_IS("%#"),

  /**
   * For one that decodes the URI like a form: a space for {@code +}, and the note does not open.
   */
  URI_DECODED("%+"),

  /** For any Zeppelin. */
  PORTABLE("%#+");

  private static final int MAX_NAME_BYTES = 255;

  /** When Zeppelin shows a revision, Git adds up to 26 bytes for a temporary file. */
  private static final int MAX_FILE_BYTES = MAX_NAME_BYTES - 26;

  /** Linux allows 4,096 bytes, including the directory. */
  private static final int MAX_PATH_BYTES = 3_200;

  private static final int HASH_CHARS = 12;
  private static final int DELETE = 0x7f;

  private static final Map<Character, String> WORDS =
      Map.of(
          '%', "(percent)",
          '#', "(hash)",
          '+', "(plus)",
          '\\', "(backslash)",
          '.', "(dot)",
          ':', "(colon)");

  /** An empty name, one that Git refuses, or one that looks like a substitute. */
  private static final Pattern RESERVED =
      Pattern.compile("(?s)|(?i:git~1)[ .]*|.*~[0-9a-f]{" + HASH_CHARS + "}");

  /** Zeppelin would take the file for a URL. */
  private static final Pattern SCHEME =
      Pattern.compile(
          "(?i)(file|tmp|res|ram|zip|[ejpstw]ar|t?gz|t?bz2|ejb3|(http|webdav)\\d?s?|s?ftps?|hdfs):");

  private static final Pattern ACCENTS = Pattern.compile("\\p{M}");

  private final String unreadable;

  FileNames(String unreadable) {
    this.unreadable = unreadable + "\\";
  }

  /** Returns the file of a note, relative to the directory, for the locale of this JVM. */
  String of(String noteId, String path) {
    return of(noteId, path, NoteFiles.ASCII_ONLY);
  }

  /**
   * @param ascii true if the name must not depend on the locale
   */
  String of(String noteId, String path, boolean ascii) {
    String end = "_" + noteId + NoteFiles.SUFFIX;
    int maxFileBytes = MAX_FILE_BYTES - end.length();
    String[] parts = path.substring(path.startsWith("/") ? 1 : 0).split("/", -1);
    List<String> names = new ArrayList<>();
    for (int i = 0; i < parts.length; i++) {
      String part = parts[i];
      boolean folder = i < parts.length - 1;
      int maxBytes = folder ? MAX_NAME_BYTES : maxFileBytes;
      String readable = readable(part, ascii, i == 0 && SCHEME.matcher(part).lookingAt());
      boolean stays =
          readable.equals(part)
              && bytes(part) <= maxBytes
              && !RESERVED.matcher(part).matches()
              && !(folder && part.endsWith(NoteFiles.SUFFIX));
      names.add(stays ? part : substitute(readable, part, maxBytes));
    }
    String name = String.join("/", names);
    if (bytes(name) > MAX_PATH_BYTES) {
      name = substitute(String.join(" ", names), path, maxFileBytes);
    }
    return name + end;
  }

  private String readable(String part, boolean ascii, boolean scheme) {
    StringBuilder name = new StringBuilder();
    for (int c : part.codePoints().toArray()) {
      if (unreadable.indexOf(c) >= 0 || (c == '.' && name.length() == 0) || (c == ':' && scheme)) {
        name.append(WORDS.get((char) c));
      } else if (c < ' ' || c == DELETE || Character.getType(c) == Character.SURROGATE) {
        name.append('_');
      } else if (ascii && c > DELETE) {
        String parts = Normalizer.normalize(Character.toString(c), Normalizer.Form.NFD);
        String letter = ACCENTS.matcher(parts).replaceAll("");
        name.append(letter.matches("[A-Za-z]") ? letter : "_");
      } else {
        name.appendCodePoint(c);
      }
    }
    return name.toString();
  }

  private static String substitute(String readable, String name, int maxBytes) {
    String end = "~" + NoteFiles.sum(name.getBytes(UTF_8)).substring(0, HASH_CHARS);
    String start = readable;
    while (bytes(start) + end.length() > maxBytes) {
      start = start.substring(0, start.offsetByCodePoints(start.length(), -1));
    }
    return start + end;
  }

  private static int bytes(String text) {
    return text.getBytes(UTF_8).length;
  }
}
