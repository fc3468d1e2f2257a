// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.config;

import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.Set;

/**
 * The usual spellings and mistakes of a value. Which kind of value a setting has follows from its
 * key and its default, as a reader would guess it, and not from its declared type.
 */
public final class Spellings {

  private static final Map<String, List<String>> CHOICES =
      Map.of(
          "zeppelin.cluster.notes.storage", List.of("own", "shared"),
          "zeppelin.cluster.notes.remote.copy", List.of("true", "false"),
          "zeppelin.cluster.interpreter.tls", List.of("require", "off"),
          "zeppelin.cluster.placement.policy",
              List.of("least-loaded", "spread", "pack", "local-first"),
          "zeppelin.cluster.runs.webhook.outcomes", List.of("succeeded", "missed"),
          "zeppelin.cluster.runs.webhook.triggers", List.of("browser", "rest"));

  /** A value other than the default, as {@link Config#text} shows it. */
  public final String meant;

  /** Each must be understood. */
  public final List<String> right;

  /** Each must be refused. */
  public final List<String> wrong;

  /**
   * @param right separated by bars; @ stands for the text
   */
  private Spellings(Object meant, Object text, String right, String wrong) {
    this.meant = meant.toString();
    this.right =
        List.of(
            (right + "|" + right.replaceFirst("\\|.*", "").replaceFirst(".+", "  $0 "))
                .replace("@", text.toString())
                .split("\\|"));
    this.wrong =
        wrong.isEmpty() ? List.of() : List.of(wrong.replace("@", text.toString()).split("\\|"));
  }

  /**
   * @param home the base of the setting's relative paths
   */
  public static Spellings of(Setting<?> setting, Random random, Path home) {
    String key = setting.key();
    Object otherwise = Config.DEFAULTS.get(setting);
    long n = 11 + 2 * random.nextInt(12);
    String never = "|-@|@,5|1,000|0x@|@e|ten|@ # comment|@ apples|99999999999999999999";
    if (key.endsWith(".ms")) {
      long ms = n * 3_600_000;
      return new Spellings(
          ms,
          n,
          ms
              + "|+"
              + ms
              + "|\""
              + ms
              + "\"|"
              + ms
              + "ms|"
              + (double) ms
              + "|"
              + (ms / 1_000)
              + "s|"
              + (n * 60)
              + "m|"
              + (n * 60)
              + " min|@h|@H|@ hours|'@h'|\u201c@h\u201d|@\u00a0h|"
              + (n - 1)
              + "h60m|"
              + (n - 1)
              + ".5h 30min",
          "@M|@MB|@%|h|@h@h|1.500s|0.5|0.0001s|@:30|@y" + never);
    }
    if (key.endsWith(".bytes") || key.endsWith(".mb")) {
      long bare = key.endsWith(".mb") ? n : n << 20;
      return new Spellings(
          bare,
          n,
          bare
              + "|"
              + bare
              + ".0|@M|@m|@MB|@ MB|@Mi|@MiB|\"@mb\"|"
              + (n << 10)
              + "k|"
              + (n << 20)
              + " bytes",
          "@s|@ms|@%|@Mbit|M|1.500GB|0.1B" + never);
    }
    if (key.endsWith(".days")) {
      return new Spellings(n, n, "@|@d|@ days|" + (n * 24) + "h", "@h|@m|@MB" + never);
    }
    if (key.endsWith(".percent")) {
      return new Spellings(n, n, "@|@%|@ %", "0.@|@s" + never);
    }
    if (otherwise instanceof Integer) {
      return new Spellings(
          n * 1_000 + 1, n, "@001|+@001|@_001|@ 001|'@001'|0@001", "@.001|@,001|@k|@s|@%" + never);
    }
    if (otherwise instanceof Boolean) {
      boolean value = !(Boolean) otherwise;
      return new Spellings(
          value,
          value,
          value ? "@|TRUE|True|yes|ON|1|\"@\"" : "@|FALSE|False|no|OFF|0|'@'",
          "ture|flase|2|enabled|@,|@ # comment");
    }
    if (otherwise instanceof Double || key.contains("threshold")) {
      long percent = n + 30;
      return new Spellings(
          "0." + percent,
          percent,
          "0.@|.@|0.@0|@%|@ %|\"0.@\"",
          "0,@|-0.@|NaN|Infinity|half|0.@ # comment" + (key.contains("weight") ? "" : "|@|1@%"));
    }
    if (CHOICES.containsKey(key)) {
      String choice = CHOICES.get(key).get(random.nextInt(CHOICES.get(key).size()));
      return new Spellings(
          choice,
          choice,
          "@|\"@\"|"
              + choice.toUpperCase(Locale.ROOT).replace('-', '_')
              + (otherwise instanceof Set ? "|@,|@, @" : ""),
          "@s|@,other|@ # comment" + (CHOICES.get(key).contains("true") ? "" : "|true"));
    }
    return ofText(key, n, home);
  }

  private static Spellings ofText(String key, long n, Path home) {
    String stray = "\"@\"|'@'|@\"|\u201c@\u201d|\u201e@\u201c|@ # comment|@\u00a0|\u200b@|\ufeff@";
    String noFolder = "data|.@|~@|$HOME@|/$USER@|host:@|file://@|@/*|@:r|@ /b|@;/b|@:/b|" + stray;
    if (key.endsWith(".interpreter.home")) {
      return new Spellings("/home" + n, "/home" + n, "@|@/", "@,/b|@:ro|@ b|" + noFolder);
    }
    if (key.endsWith(".interpreter.folders")) {
      return new Spellings(
          "/b:ro,/my data" + n,
          "/my data" + n,
          "@,/b:ro|/b/:RO, @/|@:rw,/b:ro,",
          "@,b|@,none|@,@:ro|@,\"/b\"|" + noFolder);
    }
    if (key.endsWith(".working.dir")) {
      String folder = "/my data" + n;
      return new Spellings(
          folder,
          folder,
          "@|@/",
          "data|.@|~@|$HOME@|/$USER@|host:@|file://@|none|@,/b|@/*|" + stray);
    }
    if (key.matches(".*\\.(file|dir)|.*\\.tls\\..*")) {
      Path file = home.resolve("my data" + n);
      return new Spellings(
          file,
          "my data" + n,
          "@|@/|" + file,
          "~/@|~ann/@|$HOME/@|${HOME}/@|/home/$USER/@|/@-$HOSTNAME|/@_$(hostname)|/@-`hostname`/a|/{{ host }}/@|%h/@|ZEPPELIN_HOME/@|"
              + "%HOME%\\@|C:\\@|conf\\@|s3://bucket/@|file:///@|host:/@|none|true|Disabled|/@,/b|/@:/b|/@,|/@;|/@/*|"
              + stray);
    }
    switch (key.substring(key.lastIndexOf('.') + 1)) {
      case "addr":
        return new Spellings(
            "a:" + n + ",b.org:" + n,
            n,
            "a:@,b.org:@|a:@, b.org:@|a:@,b.org:@,|,a:@,,b.org:@|A:@,B.Org:@|a:@ b.org:@|a:@;b.org:@|\"a:@,b.org:@\"|"
                + "a:@,b.org.:@|a:0@,b.org:@|a:@,\u00a0b.org:@|\u201ca:@,b.org:@\u201d",
            "a|a:@,b|a:@,A:@|a:@,a.:@|a\u2013b:@|::1:@|http://a:@|a:@/|a:0|a:70000|[a:@]|a:@ # comment|,");
      case "server":
        return new Spellings(
            "[fd00::a]:" + n,
            n,
            "[fd00::a]:@|[FD00::A]:@|'[fd00::a]:@'|[fd00:0:0:0:0:0:0:000a]:@",
            "a|http://a:@|a:@,b:@|fd00::a:@");
      case "owner":
        return new Spellings(
            "data/pods" + n, "pods" + n, "data/@|\"data/@\"", "@|data/|/@|a/b/@|data/@ # comment");
      case "bind":
        return new Spellings("10.0.0." + n, "10.0.0." + n, "@|\"@\"", "@:6000|@/24|*|http://@|@,@");
      case "labels":
        return new Spellings(
            "big,gpu" + n,
            "gpu" + n,
            "big,@|@, big|big,@,",
            "big @|big;@|[big,@]|big,\"@\"|big\u2013@|" + stray);
      case "role":
        return n % 4 == 1
            ? new Spellings("ops " + n, "ops " + n, "@", "@,admin|" + stray)
            : new Spellings("cn=ops,dc=x", "cn=ops,dc=x", "@", stray);
      case "url":
        return new Spellings(
            "https://git.invalid/a" + n,
            "git.invalid/a" + n,
            "https://@|HTTPS://@",
            "@|htps://@|https:/@|git clone https://@|\"https://@\"|~/a.git|none");
      case "base":
        return new Spellings(
            "https://z.invalid/a" + n,
            "z.invalid/a" + n,
            "https://@|\"https://@\"",
            "@|htps://@|https://ann:secret@|https://@?a=b|https://@/#/|none");
      case "name":
      case "at":
      case "code":
        // Any text is a name or code. PropertyCheckTest has the times.
        return new Spellings("text" + n, "text" + n, "@", "");
      default:
        return new Spellings("text" + n, "text" + n, "@", stray);
    }
  }
}
