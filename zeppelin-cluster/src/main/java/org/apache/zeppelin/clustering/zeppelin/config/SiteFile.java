// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.config;

import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.apache.zeppelin.clustering.config.Settings;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.InputSource;
import org.xml.sax.SAXException;
import org.xml.sax.SAXParseException;
import org.xml.sax.helpers.DefaultHandler;

/** Finds what Zeppelin ignores without a word when it reads zeppelin-site.xml. */
final class SiteFile {

  private SiteFile() {}

  /** Returns sentences without the final full stop. */
  static List<String> problems(Path conf) {
    Path site = conf.resolve("zeppelin-site.xml");
    List<String> problems = new ArrayList<>();
    Map<String, String> last = new HashMap<>();
    for (Map.Entry<String, String> property : properties(site, problems)) {
      String before = last.put(property.getKey(), property.getValue());
      if (before != null && !before.equals(property.getValue())) {
        problems.add(
            site + " has " + property.getKey() + " twice, with different values. Keep one");
      }
    }
    if ("".equals(last.get(Settings.NOTES_COPY_DIR.key()))) {
      problems.add(
          "Zeppelin ignores the empty "
              + Settings.NOTES_COPY_DIR
              + " in "
              + site
              + ". Remove it, and use install.sh --set "
              + Settings.NOTES_COPY_DIR
              + "=");
    }
    Path template = conf.resolve("zeppelin-cluster-site.xml");
    if (isChanged(template)) {
      problems.add(
          "Nothing reads " + template + ". Copy its settings to " + site + ", and remove it");
    }
    return problems;
  }

  /** A mere copy of the template misleads nobody. */
  private static boolean isChanged(Path template) {
    List<String> problems = new ArrayList<>();
    return properties(template, problems).stream()
            .anyMatch(
                each ->
                    !Settings.meaning(each.getKey(), each.getValue())
                        .equals(Settings.meaning(each.getKey(), "")))
        || !problems.isEmpty();
  }

  /** The module's properties, in their order. */
  private static List<Map.Entry<String, String>> properties(Path file, List<String> problems) {
    List<Map.Entry<String, String>> found = new ArrayList<>();
    if (!Files.exists(file)) {
      return found;
    }
    try {
      DocumentBuilder parser = DocumentBuilderFactory.newDefaultInstance().newDocumentBuilder();
      parser.setErrorHandler(new DefaultHandler());
      // Zeppelin reads this file of the administrator itself. A check must fetch nothing.
      parser.setEntityResolver((id, address) -> new InputSource(Reader.nullReader()));
      NodeList entries = parser.parse(file.toFile()).getDocumentElement().getChildNodes();
      for (int i = 0; i < entries.getLength(); i++) {
        if (!(entries.item(i) instanceof Element)) {
          continue;
        }
        Element property = (Element) entries.item(i);
        if (count(property, "name") != 1
            || count(property, "value") != 1
            || count(property, "property") > 0) {
          problems.add(
              "Zeppelin cannot read all of the entry '"
                  + text(property, "name")
                  + "' in "
                  + file
                  + ". Give each setting its own <property> with one <name> and one <value>");
        } else if (text(property, "name").startsWith("zeppelin.cluster.")) {
          found.add(Map.entry(text(property, "name"), text(property, "value")));
        }
      }
    } catch (SAXParseException e) {
      // The parser's message can have a part of a password.
      problems.add(
          "Zeppelin ignores all of "
              + file
              + ", because line "
              + e.getLineNumber()
              + " is not valid XML. Correct it; in values, write & as &amp; and < as &lt;");
    } catch (IOException | SAXException | ParserConfigurationException e) {
      problems.add(
          "Zeppelin ignores all of "
              + file
              + ", because it cannot be read. Correct its permissions and its encoding");
    }
    return found;
  }

  private static String text(Element property, String tag) {
    NodeList children = property.getElementsByTagName(tag);
    return children.getLength() == 0 ? "" : children.item(0).getTextContent().trim();
  }

  private static int count(Element property, String tag) {
    return property.getElementsByTagName(tag).getLength();
  }
}
