// SPDX-License-Identifier: Apache-2.0
/**
 * Finds the folders that confined paragraphs reach. {@link ParagraphFolders} has the rule. {@link
 * ServerFiles} and {@link NamedPrograms} read its paths from the settings. {@link FolderDecision}
 * keeps a site with older notes from starting processes until an administrator has chosen its
 * folders, for which {@link FolderProposal} finds values.
 */
package org.apache.zeppelin.clustering.zeppelin.folders;
