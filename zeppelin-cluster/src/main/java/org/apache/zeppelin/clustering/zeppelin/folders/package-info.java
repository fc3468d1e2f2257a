// SPDX-License-Identifier: Apache-2.0
/**
 * Finds the folders that confined paragraphs reach. {@link ParagraphFolders} has the rule. {@link
 * ServerFiles} and {@link NamedPrograms} read its paths from the settings. {@link FolderDecision}
 * keeps a site with older notes from starting processes until an administrator has chosen its
 * folders, for which {@link FolderProposal} finds values.
 *
 * <p>A confined process can also write devices, and its own folder in {@code logs/confined}. The
 * read-only programs are Zeppelin's, and those that the server's variables, the interpreter's
 * setting or Spark's {@code conf} name. {@code %conf} opens nothing, and cannot switch the
 * confinement off. Interpreters without local files, such as {@code %md}, get neither the home nor
 * the named or shared folders. Spark with a proxy user is confined.
 *
 * <p>A folder is refused if it has anything that the server keeps private or executes, such as a
 * part of its {@code PATH}, or is inside Zeppelin's own folder. A server with logins changes to
 * Zeppelin's folder at its start, because it loads classes from its working directory.
 */
package org.apache.zeppelin.clustering.zeppelin.folders;
