// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import java.util.LinkedHashMap;
import java.util.Map;

/** What notes ordinarily do with files, in a home that has some, and in /data and /archive. */
final class FileOperations {

  /** The server's user runs this in its home, on a plain Zeppelin. */
  static final String SEED =
      String.join(
          "\n",
          "set -e; mkdir raw events monthly done repo tool /data/in /data/table",
          "echo monday >orders.csv; echo old >stock.csv; echo x >gone.csv; echo 1 >prices.csv",
          "for n in 1 2 3; do echo 10 | tee raw/$n.csv events/old-$n {monthly,/data/table}/$n.csv; done",
          "echo 5 >/data/in/first.csv; ln -s raw latest; touch many-{1..2000}",
          "sqlite3 shop.db 'create table sales(amount); insert into sales values (1)'",
          "git config --global user.name Ann; git config --global user.email ann@example.com",
          "git -C repo init -q -b main; echo one >repo/a; python -m venv venv",
          "cd tool; mkdir greet-1.dist-info; echo 'def main(): print(\"hello\")' >greet.py",
          "printf '[console_scripts]\\ngreet=greet:main\\n' >greet-1.dist-info/entry_points.txt",
          "printf 'Metadata-Version: 2.1\\nName: greet\\nVersion: 1\\n' >greet-1.dist-info/METADATA",
          "printf 'Wheel-Version: 1.0\\nRoot-Is-Purelib: true\\n' >greet-1.dist-info/WHEEL",
          "touch greet-1.dist-info/RECORD; python -m zipfile -c greet-1-py3-none-any.whl *");

  /** Prints type, mode, group and content of each file, except for those with times in them. */
  static final String LISTING =
      String.join(
              "\n",
              "files() { find /home/zeppelin /data /archive -mindepth 1 \\( -name __pycache__ -o -name .cache",
              "  -o -name .ssh -o -name .zeppelin-login -o -name .ipython -o -name '*.tgz' -o -name '*.zip'",
              "  -o -path '*/.git/index' -o -name 'many-*' \\) -prune -o \"$@\"; }",
              "{ files -printf '%p %y %m %G %l\\n'; files -type f -exec sha256sum {} +; } |",
              "  sed -E 's/part-0+-[0-9a-f-]{36}/part/' | sort")
          .replace("\n  -o", " -o");

  /** With bubblewrap, these fail, and change nothing. docs/security.md names them so. */
  static final Map<String, String> NOT_WITH_BUBBLEWRAP =
      Map.of("ssh", "`ssh`", "chgrp", "`chgrp`", "rename between folders", "`os.rename`");

  private static final String DATES =
      "export GIT_{AUTHOR,COMMITTER}_DATE=2020-01-01T00:00:00Z; cd repo; ";
  private static final String PIP = " install -q --no-index --disable-pip-version-check ";
  private static final String WHEEL = "tool/greet-1-py3-none-any.whl";
  private static final String TOTAL =
      "print(sum(int(open(f).read()) for f in glob.glob('events/*')))";

  private final Map<String, String> code = new LinkedHashMap<>();

  private FileOperations() {}

  /** The paragraphs by their names, in the order in which they run. */
  static Map<String, String> all() {
    FileOperations all = new FileOperations();
    all.shell();
    all.python();
    all.programs();
    all.spark();
    return all.code;
  }

  private void shell() {
    sh("places", "pwd; echo ~; realpath raw orders.csv; stat -c %F raw orders.csv latest");
    sh("list", "ls | grep -v many-; ls many-* | wc -l; ls /data /reference");
    sh("find", "find raw latest/ /data -type f | sort");
    sh("tar", "tar czf raw.tgz raw; tar tzf raw.tgz | sort");
    sh("untar", "mkdir unpacked; tar xzf raw.tgz -C unpacked; cat unpacked/raw/*");
    sh("copy", "cp -r raw copy; cp -a raw /data/copy; cat copy/* /data/copy/*");
    sh("archive", "mv orders.csv done/; echo tuesday >/home/zeppelin/orders.csv; cat done/*");
    sh("remove", "rm gone.csv; test ! -e /home/zeppelin/gone.csv");
    sh("edit in place", "sed -i s/old/new/ stock.csv; cat /home/zeppelin/stock.csv");
    sh(
        "relative and absolute",
        "echo 2 >p.new; mv p.new prices.csv; cat /home/zeppelin/prices.csv");
    sh("new by absolute path", "echo a >/home/zeppelin/new.csv; cat new.csv ~/new.csv");
    sh("append and truncate", "echo b >>new.csv; truncate -s 3 new.csv; wc -c new.csv");
    sh(
        "links",
        "ln new.csv hard.csv; ln -sfn copy latest; echo c >>hard.csv; cat new.csv latest/1*");
    sh("modes", "chmod 600 new.csv; touch -d 2020-01-01 new.csv; stat -c '%a %y %U' new.csv");
    sh("rename a folder", "mv unpacked moved; rm -r moved/raw; rmdir moved");
    sh("move between folders", "mv /data/in/first.csv /archive; mv copy /archive; ls /archive");
    sh("sizes", "du -sb --apparent-size raw/1.csv; grep -rl 10 raw | sort");
    sh("temporary", "f=$(mktemp); echo t >$f; mv $f t.csv; echo s >/dev/shm/s; cat /dev/shm/s");
    sh("pipe", "mkfifo pipe; echo through >pipe & cat pipe; rm pipe");
    sh("lock", "flock new.csv echo locked");
    sh("script", "printf '#!/bin/sh\\necho ran' >run.sh; chmod +x run.sh; ./run.sh");
    sh("reference", "cat /reference/rates.csv; cp /reference/rates.csv .");
    sh("system", "id -un; getent hosts localhost; head -c 4 /dev/zero | wc -c");
    sh("chgrp", "chgrp 1001 t.csv; stat -c %g t.csv; chgrp 1000 t.csv");
    sh("ssh", "ssh -G example 2>/dev/null | grep '^port '");
  }

  private void python() {
    py("python's places", "print(os.getcwd(), pathlib.Path.home(), os.path.islink('events'))");
    py("glob", TOTAL);
    py(
        "rewrite a table",
        "shutil.rmtree('events', ignore_errors=True); os.makedirs('events', exist_ok=True)",
        "for n in range(3): _ = pathlib.Path(f'events/new-{n}').write_text('10')",
        TOTAL);
    py("walk", "print(sorted(f for _, _, files in os.walk('/data') for f in files))");
    py("copytree", "print(shutil.copytree('raw', '/data/tree'), sorted(os.listdir('/data/tree')))");
    py(
        "zip",
        "print(sorted(zipfile.ZipFile(shutil.make_archive('raw', 'zip', 'raw')).namelist()))");
    py("replace", "pathlib.Path('s.new').write_text('next'); os.replace('s.new', 'stock.csv')");
    py("rename in the home", "os.rename('raw/3.csv', 'done/3.csv')");
    py(
        "rename between folders",
        "os.rename('/data/tree', '/archive/tree'); os.rename('/archive/tree', '/data/tree')");
    py("move", "print(shutil.move('/data/copy', '/archive/second'))");
    py(
        "module",
        "pathlib.Path('mine.py').write_text('x = 7')",
        "print(runpy.run_path('mine.py')['x'])");
    py(
        "sqlite",
        "db = sqlite3.connect('shop.db'); db.execute('insert into sales values (2)'); db.commit()",
        "print(db.execute('select sum(amount) from sales').fetchall()); db.close()");
  }

  private void programs() {
    sh("write-ahead log", "sqlite3 shop.db 'pragma journal_mode=wal; delete from sales; vacuum'");
    sh("git's settings", "git config --global core.abbrev 9; cat /home/zeppelin/.gitconfig");
    sh("commit", DATES + "git add a; git commit -q -m first; git log --oneline");
    sh("branch", DATES + "git checkout -q -b next; git mv a b; git commit -q -m second; ls");
    sh("clone", DATES + "git clone -q . /data/clone; git -C /data/clone log --oneline");
    sh(
        "pip --user",
        "python -m pip" + PIP + "--user --break-system-packages " + WHEEL + " 2>/dev/null");
    sh("its command", "~/.local/bin/greet; /home/zeppelin/.local/bin/greet");
    sh("environment", ". venv/bin/activate; which python; pip" + PIP + WHEEL + "; greet");
  }

  private void spark() {
    String overwrite = "spark.range(4).coalesce(1).write.mode(\"overwrite\").csv(\"%s\")";
    scala("spark reads", "println(spark.read.csv(\"monthly\", \"/data/table\").count)");
    scala("spark overwrites in the home", String.format(overwrite, "/home/zeppelin/monthly"));
    scala("spark overwrites a table", String.format(overwrite, "/data/table"));
    scala("spark reads again", "println(spark.read.csv(\"monthly\", \"/data/table\").count)");
    scala("java's home", "println(sys.props(\"user.home\") + sys.props(\"user.dir\"))");
  }

  private void sh(String name, String line) {
    code.put(name, "%sh\nset -e; " + line);
  }

  private void py(String name, String... lines) {
    String imports = "import glob, os, pathlib, runpy, shutil, sqlite3, zipfile\n";
    code.put(name, "%python\n" + imports + String.join("\n", lines));
  }

  private void scala(String name, String line) {
    code.put(name, "%spark\n" + line);
  }
}
