// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.cli.client;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermission;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.zeppelin.clustering.files.SavedText;
import org.apache.zeppelin.clustering.hooks.TokenUser;

/**
 * How the client logs in to Zeppelin: with a name and a password, with a cookie that another login
 * service has issued, with an API token, or not at all. Immutable.
 */
public final class Login {

  private static final String COOKIE = "cookie:";
  private static final Pattern TOKEN_AND_PROXY =
      Pattern.compile(
          "(" + TokenUser.PREFIX + "\\w+)\\s*\\n(?i:(cookie)|authorization): *([ -~]+)");
  private static final Set<PosixFilePermission> OWNER =
      EnumSet.of(
          PosixFilePermission.OWNER_READ,
          PosixFilePermission.OWNER_WRITE,
          PosixFilePermission.OWNER_EXECUTE);

  private final String user;
  private final String password;
  private final String cookie;
  private final String token;
  private final String authorization;

  private Login(String user, String password, String cookie, String token) {
    this(user, password, cookie, token, "Bearer " + token);
  }

  private Login(String user, String password, String cookie, String token, String authorization) {
    this.authorization = authorization;
    this.user = user;
    this.password = password;
    this.cookie = cookie;
    this.token = token;
  }

  /** For a Zeppelin without logins. */
  public static Login none() {
    return new Login("", "", "", "");
  }

  /**
   * Reads a file with the line {@code user:password}, an API token, or {@code Cookie: name=value}.
   * The header Cookie or Authorization for a proxy can follow a token.
   *
   * @throws CommandException if the file is missing or has another format, or if other users can
   *     read it
   */
  public static Login read(Path file) throws CommandException {
    try {
      requirePrivate(file);
      return parse(file, SavedText.read(file).strip());
    } catch (NoSuchFileException e) {
      throw new CommandException(ExitStatus.USAGE, "--login " + file + ": there is no such file");
    } catch (IOException e) {
      throw new CommandException(
          ExitStatus.USAGE, "--login " + file + ": the file cannot be read: " + e.getMessage());
    }
  }

  private static void requirePrivate(Path file) throws IOException, CommandException {
    PosixFileAttributeView view = Files.getFileAttributeView(file, PosixFileAttributeView.class);
    if (view != null && !OWNER.containsAll(view.readAttributes().permissions())) {
      throw new CommandException(
          ExitStatus.USAGE,
          "--login " + file + ": other users can access this file: run 'chmod 600 " + file + "'");
    }
  }

  private static Login parse(Path file, String line) throws CommandException {
    if (line.matches(TokenUser.PREFIX + "\\w+")) {
      return new Login("", "", "", line);
    }
    Matcher both = TOKEN_AND_PROXY.matcher(line);
    if (both.matches()) {
      return both.group(2) == null
          ? new Login("", "", "", both.group(1), both.group(3))
          : new Login("", "", both.group(3), both.group(1));
    }
    int colon = line.indexOf(':');
    if (colon <= 0 || line.lines().count() != 1) {
      throw new CommandException(
          ExitStatus.USAGE,
          "--login "
              + file
              + ": the file must contain one line, user:password, an API token or Cookie: name=value");
    }
    if (line.toLowerCase(Locale.ROOT).startsWith(COOKIE + " ")) {
      return new Login("", "", line.substring(COOKIE.length()).strip(), "");
    }
    return new Login(line.substring(0, colon), line.substring(colon + 1), "", "");
  }

  /** Empty if the client does not log in with a password. */
  String user() {
    return user;
  }

  String password() {
    return password;
  }

  /** The content of the HTTP header {@code Cookie}; empty if there is none. */
  String cookie() {
    return cookie;
  }

  /** The API token; empty if there is none. */
  String token() {
    return token;
  }

  /** The content of the HTTP header {@code Authorization}, if there is a token. */
  String authorization() {
    return authorization;
  }
}
