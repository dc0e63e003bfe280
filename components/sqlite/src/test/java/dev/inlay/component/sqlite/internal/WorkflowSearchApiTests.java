package dev.inlay.component.sqlite.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inlay.RuntimeOptions;
import dev.inlay.component.ComponentManifest;
import dev.inlay.component.ResourceSource;
import dev.inlay.internal.app.AppHealth;
import dev.inlay.internal.boot.ManagedRuntime;
import dev.inlay.internal.boot.RuntimeBuilder;
import dev.inlay.internal.network.api.ApiOptions;
import dev.inlay.internal.network.api.http.HttpApiServer;
import dev.inlay.internal.workflow.LazyWorkflows;
import dev.inlay.internal.workflow.WorkflowEngine;
import dev.inlay.protocol.internal.workflow.CreateInstanceRequest;
import dev.inlay.protocol.internal.workflow.WorkflowResponse;
import dev.inlay.testkit.internal.component.Calls;
import io.netty.handler.codec.http.HttpMethod;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reactor.netty.http.client.HttpClient;
import reactor.netty.resources.LoopResources;

/** The routes that search workflows, with two workflows in a file that wait for ever. */
class WorkflowSearchApiTests {

    @TempDir
    Path folder;

    private final LoopResources loops = LoopResources.create("api", 1, true);

    @SuppressWarnings("NullAway.Init")
    private ManagedRuntime runtime;

    @SuppressWarnings("NullAway.Init")
    private HttpApiServer api;

    @BeforeEach
    void startTwoWorkflows() {
        Map<String, String> metadata =
                Map.of("connectionString", folder.resolve("state.db").toString(), "actorStateStore", "true");
        runtime = new RuntimeBuilder(RuntimeOptions.of("my_shop").withHostAddress("127.0.0.1"))
                .component(ComponentManifest.of("store", "state.sqlite", "v1", metadata, ResourceSource.of("the test")))
                .build();
        ApiOptions options =
                new ApiOptions(List.of("127.0.0.1"), 0, 0, null, "", null, null, "", 4 << 20, 4 << 10, false);
        api = HttpApiServer.builder(runtime.api(() -> {}), options, loops).build();
        Calls.await(runtime.start()
                .then(runtime.startInbound(AppHealth.alwaysHealthy()))
                .then(api.start()));
        WorkflowEngine engine = runtime.client(LazyWorkflows.class).engine();
        engine.workers()
                .connect()
                .subscribe(item -> engine.workers()
                        .reply(WorkflowResponse.newBuilder()
                                .setInstanceId(item.getWorkflowRequest().getInstanceId())
                                .setCompletionToken(item.getCompletionToken())
                                .build()));
        for (String id : List.of("first", "second")) {
            Calls.result(engine.client()
                    .start(CreateInstanceRequest.newBuilder()
                            .setName("Order")
                            .setInstanceId(id)
                            .putTags("city", id.equals("first") ? "Zürich" : "Bern")
                            .build()));
        }
        await().atMost(Calls.TIMEOUT).until(() -> get("?status=RUNNING").matches(".*second.*first.*"));
    }

    @AfterEach
    void stop() {
        Calls.await(api.stop(Duration.ZERO).then(runtime.stop()));
        loops.dispose();
    }

    private String send(HttpMethod verb, String rest) {
        return Calls.result(HttpClient.newConnection()
                .remoteAddress(() -> api.addresses().get(0))
                .request(verb)
                .uri("/v1.0-alpha1/workflows" + rest)
                .responseSingle((response, body) -> body.asString(StandardCharsets.UTF_8)
                        .map(text -> response.status().code() + " " + text)));
    }

    private String get(String query) {
        return send(HttpMethod.GET, query);
    }

    private void execute(String sql) throws SQLException {
        try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + folder.resolve("state.db"));
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    @Test
    void workflows_are_filtered_and_paged_and_invalid_parameters_are_named() {
        assertThat(get("?name=Order&status=running,STALLED&tag=city=Z%C3%BCrich&createdAfter=2020-01-01T00:00:00+01:00"
                                + "&createdBefore=&limit=&pageToken=")
                        .replaceAll("\\d{4}-[\\dT:.-]+Z", "TIME"))
                .isEqualTo("200 {\"instances\":[{\"instanceId\":\"first\",\"name\":\"Order\",\"version\":\"\","
                        + "\"status\":\"RUNNING\",\"createdAt\":\"TIME\",\"updatedAt\":\"TIME\","
                        + "\"tags\":{\"city\":\"Zürich\"}}]}");
        assertThat(get("?createdBefore=2020-01-01T00:00:00Z")).isEqualTo("200 {\"instances\":[]}");
        String token = get("?limit=1").replaceFirst(".*second.*\"nextPageToken\":\"(.*)\"}", "$1");
        assertThat(get("?limit=1&pageToken=" + token)).contains("first").doesNotContain("second", "nextPageToken");

        for (String parameter : List.of("status", "tag", "createdAfter", "createdBefore", "limit", "pageToken")) {
            assertThat(get("?" + parameter + "=x")).startsWith("400 ").contains(parameter, "expected: ");
        }
    }

    @Test
    void the_index_is_rebuilt_and_without_its_table_the_store_is_scanned() throws SQLException {
        String all = get("");
        execute("delete from state_workflows");
        assertThat(get("")).isEqualTo("200 {\"instances\":[]}");

        assertThat(send(HttpMethod.POST, "/reindex")).isEqualTo("200 {\"indexed\":2}");
        assertThat(get("")).isEqualTo(all);
        assertThat(get("?tag=city=Bern")).contains("second");

        execute("drop table state_workflows");
        assertThat(get("")).isEqualTo(all);
        assertThat(send(HttpMethod.POST, "/reindex")).startsWith("500 ").contains("no such table: state_workflows");
    }
}
