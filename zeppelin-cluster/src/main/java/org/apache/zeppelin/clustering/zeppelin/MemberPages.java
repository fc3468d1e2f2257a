// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin;

import java.util.List;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.web.Notices;
import org.apache.zeppelin.clustering.zeppelin.browsers.Browsers;
import org.apache.zeppelin.clustering.zeppelin.browsers.IdleNotices;
import org.apache.zeppelin.clustering.zeppelin.browsers.ParagraphNotices;
import org.apache.zeppelin.clustering.zeppelin.browsers.Subscriptions;
import org.apache.zeppelin.clustering.zeppelin.pages.PageLinks;
import org.apache.zeppelin.clustering.zeppelin.release.Websockets;
import org.apache.zeppelin.clustering.zeppelin.release.ZeppelinRelease;
import org.apache.zeppelin.clustering.zeppelin.services.ClusterServices;
import org.apache.zeppelin.socket.NotebookServer;

/** Creates, starts and closes the classes for the pages that are open on this server. */
@TouchesZeppelin("put the module together from what Zeppelin has made")
final class MemberPages {
  private final ClusterServices services;
  final Subscriptions subscriptions;
  final PageLinks links;
  final Browsers browsers;
  final ParagraphNotices paragraphNotices;
  final IdleNotices idleNotices;

  MemberPages(
      ClusterServices services,
      ZeppelinRelease zeppelin,
      Gateways gateways,
      MemberInterpreters interpreters) {
    this.services = services;
    this.subscriptions =
        new Subscriptions(
            gateways.rights,
            gateways.logins::userAndRoles,
            gateways.logins::knownUserAndRoles,
            gateways.access::permissionsKnown,
            interpreters::notebookServer);
    this.links =
        new PageLinks(
            () -> state(services),
            () ->
                interpreters
                    .notebookServer()
                    .map(NotebookServer::getConnectionManager)
                    .map(Websockets::all)
                    .orElse(List.of()),
            new Websockets(),
            services.config().get(Settings.PAGE_BACKLOG_MAX_BYTES),
            Runtime.getRuntime().maxMemory());
    this.browsers =
        new Browsers(
            zeppelin,
            gateways.logins::accepted,
            interpreters::notebookServer,
            subscriptions,
            () -> gateways.notices.current().map(Notices.Notice::text),
            links,
            gateways.audit.messages());
    this.paragraphNotices = new ParagraphNotices(subscriptions);
    this.idleNotices = new IdleNotices(interpreters.idle().records(), subscriptions);
  }

  void start() {
    links.start();
    services.servers().addDrainListener(drain -> links.stateChanged());
    idleNotices.start();
  }

  private static PageLinks.State state(ClusterServices services) {
    if (services.servers().session().isEmpty()) {
      return PageLinks.State.CUT;
    }
    return services.unready().isPresent() ? PageLinks.State.LEAVING : PageLinks.State.READY;
  }

  void close() {
    links.close();
  }
}
