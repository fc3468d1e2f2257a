// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.javax;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyInt;
import static org.mockito.ArgumentMatchers.anyLong;
import static org.mockito.Mockito.RETURNS_MOCKS;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.ws.rs.container.ContainerRequestContext;
import javax.ws.rs.container.ContainerRequestFilter;
import javax.ws.rs.core.MediaType;
import javax.ws.rs.core.Response;
import org.apache.zeppelin.clustering.hooks.Cluster;
import org.apache.zeppelin.clustering.hooks.ClusterRest;
import org.apache.zeppelin.clustering.hooks.TestHooks;
import org.apache.zeppelin.clustering.web.NoteRequests;
import org.apache.zeppelin.rest.NotebookRestApi;
import org.apache.zeppelin.service.AuthenticationService;
import org.glassfish.jersey.process.Inflector;
import org.glassfish.jersey.server.ApplicationHandler;
import org.glassfish.jersey.server.ResourceConfig;
import org.glassfish.jersey.server.ServerProperties;
import org.glassfish.jersey.server.model.Resource;
import org.junit.Before;
import org.junit.Rule;
import org.junit.Test;

/** The filter in Jersey, with Zeppelin's routes and some that a later release could have. */
public class RestFilterTest {

  private static final List<String> UNCHECKED =
      List.of("newverb/{noteId}", "newverb", "search/{noteId}", "job/all/of/{noteId}");

  @Rule public final TestHooks hooks = new TestHooks();

  private final ClusterRest rest = mock(ClusterRest.class);
  private final List<String> known = new ArrayList<>(List.of("", "{noteId}/newverb"));
  private int executed;
  private RestDispatcher jersey;

  @Before
  public void start() throws IOException {
    Cluster cluster = mock(Cluster.class, RETURNS_MOCKS);
    when(cluster.rest()).thenReturn(rest);
    when(rest.body(any(), anyLong(), any())).thenReturn(new byte[0]);
    when(rest.sentStatus(anyInt())).then(call -> call.getArgument(0));
    when(rest.supports(any())).then(call -> NoteRequests.supports(call.getArgument(0)));
    when(rest.answersFor("POST", "session")).thenReturn(true);
    when(rest.answerFor(any(), any())).then(call -> execute());
    when(rest.answer(any(), any(), any(), any(), any())).then(call -> execute());
    hooks.call(cluster);

    Resource.from(NotebookRestApi.class).getChildResources().forEach(r -> known.add(r.getPath()));
    Resource.Builder notebook = Resource.builder("/notebook");
    known.forEach(path -> serve(path.isEmpty() ? notebook : notebook.addChildResource(path)));
    UNCHECKED.forEach(path -> serve(notebook.addChildResource(path)));
    AuthenticationService logins = mock(AuthenticationService.class);
    ResourceConfig application =
        new ResourceConfig()
            .property(ServerProperties.WADL_FEATURE_DISABLE, true)
            .registerResources(notebook.build())
            .register(new RestFilter(() -> logins));
    jersey = new RestDispatcher(new ApplicationHandler(application), () -> logins);
  }

  private void serve(Resource.Builder route) {
    // Jersey needs the type arguments, which a lambda lacks.
    route
        .addMethod("POST")
        .handledBy(
            new Inflector<ContainerRequestContext, Response>() {
              @Override
              public Response apply(ContainerRequestContext request) {
                return Response.status(execute().status()).build();
              }
            });
  }

  private ClusterRest.Answer execute() {
    executed++;
    return new ClusterRest.Answer(200, "{}");
  }

  private void assertPost(int status, String route, String type) {
    executed = 0;
    String path = route.replaceAll("\\{\\w+}", "1");
    byte[] body = "{}".getBytes(StandardCharsets.UTF_8);
    ClusterRest.Call call = new ClusterRest.Call("ann", "POST", path, body, type, null);
    assertEquals(route, status, jersey.dispatch(call).status());
    assertEquals(route, status == 200 ? 1 : 0, executed);
  }

  @Test
  public void onlyRoutesWhoseNoteTheModuleFindsAreExecuted() {
    assertTrue(known.toString(), known.contains("job/{noteId}"));
    known.forEach(route -> assertPost(200, "notebook/" + route, null));
    assertPost(404, "notebook/no/such/route", null);
    UNCHECKED.forEach(route -> assertPost(403, "notebook/" + route, null));
  }

  @Test
  public void zeppelinsFilterOfContentTypesAlsoGuardsTheCallsOfTheModule() {
    List<String> routes = List.of("cluster/tokens", "session");
    routes.forEach(route -> assertPost(200, route, MediaType.TEXT_PLAIN));
    ContainerRequestFilter onlyJson =
        request -> {
          if (!MediaType.APPLICATION_JSON_TYPE.equals(request.getMediaType())) {
            request.abortWith(Response.status(415).build());
          }
        };
    when(rest.contentTypeFilter()).thenReturn(Optional.of(onlyJson));
    for (String route : routes) {
      assertPost(200, route, MediaType.APPLICATION_JSON);
      assertPost(200, route, null);
      assertPost(415, route, MediaType.TEXT_PLAIN);
    }
  }
}
