// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin;

import java.util.List;
import java.util.Optional;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.web.Notices;
import org.apache.zeppelin.clustering.zeppelin.browsers.Browsers;
import org.apache.zeppelin.clustering.zeppelin.browsers.ParagraphNotices;
import org.apache.zeppelin.clustering.zeppelin.browsers.Subscriptions;
import org.apache.zeppelin.clustering.zeppelin.pages.PageLinks;
import org.apache.zeppelin.clustering.zeppelin.release.Websockets;
import org.apache.zeppelin.clustering.zeppelin.release.ZeppelinRelease;
import org.apache.zeppelin.clustering.zeppelin.services.ClusterServices;
import org.apache.zeppelin.interpreter.InterpreterSettingManager;
import org.apache.zeppelin.socket.NotebookServer;

/** Creates, starts and closes the classes for the pages that are open on this server. */
@TouchesZeppelin("put the module together from what Zeppelin has made")
final class MemberPages {
  private final ClusterServices services;
  private final InterpreterSettingManager manager;
  final Subscriptions subscriptions;
  final PageLinks links;
  final Browsers browsers;
  final ParagraphNotices paragraphNotices;

  MemberPages(
      ClusterServices services,
      ZeppelinRelease zeppelin,
      Gateways gateways,
      InterpreterSettingManager manager) {
    this.services = services;
    this.manager = manager;
    this.subscriptions =
        new Subscriptions(
            gateways.rights,
            gateways.logins::userAndRoles,
            gateways.logins::knownUserAndRoles,
            gateways.access::permissionsKnown,
            this::server);
    this.links =
        new PageLinks(
            () -> state(services),
            () ->
                server()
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
            this::server,
            subscriptions,
            () -> gateways.notices.current().map(Notices.Notice::text),
            links,
            gateways.audit.messages());
    this.paragraphNotices = new ParagraphNotices(subscriptions);
  }

  void start() {
    links.start();
    services.servers().addDrainListener(drain -> links.stateChanged());
  }

  private static PageLinks.State state(ClusterServices services) {
    if (services.servers().session().isEmpty()) {
      return PageLinks.State.CUT;
    }
    return services.unready().isPresent() ? PageLinks.State.LEAVING : PageLinks.State.READY;
  }

  /**
   * The interpreter settings have a reference to Zeppelin's websocket server, because it also
   * listens to processes.
   */
  Optional<NotebookServer> server() {
    return Optional.ofNullable(manager.getRemoteInterpreterProcessListener())
        .filter(NotebookServer.class::isInstance)
        .map(NotebookServer.class::cast);
  }

  void close() {
    links.close();
  }
}
