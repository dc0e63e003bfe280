package dev.inlay.formats;

import static dev.inlay.formats.LoadedStore.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.inlay.RuntimeOptions;
import dev.inlay.component.ComponentManifest;
import dev.inlay.component.ResourceSource;
import dev.inlay.component.redis.internal.RedisClusterStoreFactory;
import dev.inlay.component.redis.internal.RedisStateStoreFactory;
import dev.inlay.internal.app.AppHealth;
import dev.inlay.internal.boot.ManagedRuntime;
import dev.inlay.internal.boot.RuntimeBuilder;
import dev.inlay.internal.cluster.ClusterSettings;
import dev.inlay.internal.component.reload.ReloadListener;
import dev.inlay.internal.component.reload.ResourceChange;
import dev.inlay.internal.workflow.WorkflowOperations;
import dev.inlay.internal.workflow.Workflows;
import dev.inlay.internal.workflow.core.Refusal;
import dev.inlay.protocol.internal.workflow.EventRaisedEvent;
import dev.inlay.protocol.internal.workflow.ExecutionTerminatedEvent;
import dev.inlay.protocol.internal.workflow.RerunWorkflowFromEventRequest;
import dev.inlay.testkit.redis.EmbeddedRedis;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.publisher.Mono;

/** Two applications of a cluster call each other's workflows, with the identities of their certificates. */
class WorkflowAccessTests {

    private static final String DENIED = "WorkflowAccessPolicyDenied";

    private final Deque<AutoCloseable> started = new ArrayDeque<>();
    private final AtomicInteger ids = new AtomicInteger();
    private final Path folder;

    WorkflowAccessTests(@TempDir Path folder) {
        this.folder = folder;
    }

    @AfterEach
    void stop() throws Exception {
        while (!started.isEmpty()) {
            started.pop().close();
        }
    }

    @Test
    void anotherApplicationCanDoWhatThePoliciesInForceAllow() throws Exception {
        EmbeddedRedis redis = EmbeddedRedis.start();
        started.push(redis);
        // It must not keep out the results of the tasks that the shop has given to the warehouse.
        policy("shop", "[{callers: [{appID: nobody}], activities: [{name: '*'}]}]");
        WorkflowCalls shop = member("shop", redis);
        WorkflowCalls warehouse = member("warehouse", redis);
        assertThat(remote(shop)).isEqualTo("Pack(tea)@warehouse Pack(tea)@warehouse Charge(tea)@shop");

        policy("warehouse", "[{callers: [{appID: shop}], workflows: [{name: 'Sh*', operations: [schedule]}]}]");
        awaitOutput(shop, DENIED + " Pack(tea)@warehouse Charge(tea)@shop");

        policy("warehouse", "[{callers: [{appID: shop}], activities: [{name: Pack}]}]");
        awaitOutput(shop, "Pack(tea)@warehouse " + DENIED + " Charge(tea)@shop");

        Files.delete(folder.resolve("warehouse/policy.yaml"));
        awaitOutput(shop, "Pack(tea)@warehouse Pack(tea)@warehouse Charge(tea)@shop");

        checkClient(shop, warehouse);
    }

    private void checkClient(WorkflowCalls shop, WorkflowCalls warehouse) throws IOException {
        WorkflowOperations remote = shop.client().of("warehouse");
        remote.start(WorkflowCalls.request("Remote", "there", "tea")).block(LIMIT);
        assertThat(remote.await("there", Workflows::hasEnded).block(LIMIT))
                .isEqualTo(warehouse.await("there", Workflows::hasEnded));
        assertThat(shop.client().status("there").block(LIMIT)).isNull();
        assertThat(remote.status("unknown").block(LIMIT)).isNull();

        policy("warehouse", "[{callers: [{appID: shop}], workflows: [{name: Remote, operations: [purge]}]}]");
        await().atMost(LIMIT).untilAsserted(() -> assertDenied(remote.status("there")));
        assertDenied(remote.await("there", Workflows::hasEnded));
        assertDenied(remote.start(WorkflowCalls.request("Remote", "denied", "tea")));
        assertDenied(remote.raise("there", EventRaisedEvent.getDefaultInstance()));
        assertDenied(remote.terminate("there", ExecutionTerminatedEvent.getDefaultInstance()));
        assertDenied(remote.rerun(RerunWorkflowFromEventRequest.newBuilder()
                .setSourceInstanceID("there")
                .build()));
        assertThat(remote.awaitUnlessPurged("there", Workflows::hasEnded).block(LIMIT))
                .isNull();
        assertThat(remote.purge("there", false, false).block(LIMIT)).isEqualTo(1);
        assertThat(warehouse.client().status("there").block(LIMIT)).isNull();
    }

    private static void assertDenied(Mono<?> call) {
        assertThatThrownBy(() -> call.block(LIMIT)).matches(error -> Refusal.of(error) == Refusal.DENIED);
    }

    private String remote(WorkflowCalls shop) {
        String id = "remote" + ids.incrementAndGet();
        shop.start("Remote", id, "tea");
        return shop.output(id);
    }

    private void awaitOutput(WorkflowCalls shop, String output) {
        await().atMost(LIMIT).untilAsserted(() -> assertThat(remote(shop)).isEqualTo(output));
    }

    private void policy(String appId, String rules) throws IOException {
        Files.writeString(Files.createDirectories(folder.resolve(appId)).resolve("policy.yaml"), """
                apiVersion: dapr.io/v1alpha1
                kind: WorkflowAccessPolicy
                metadata: {name: policy}
                spec: {rules: %s}
                """.formatted(rules));
    }

    private WorkflowCalls member(String appId, EmbeddedRedis redis) throws IOException {
        ManagedRuntime runtime = new RuntimeBuilder(RuntimeOptions.of(appId)
                        .withHostAddress("127.0.0.1")
                        .withInternalListenAddress("127.0.0.1")
                        .withResourcesPaths(List.of(Files.createDirectories(folder.resolve(appId)))))
                .factories(List.of(new RedisStateStoreFactory(), new RedisClusterStoreFactory()))
                .component(inRedis(redis, "state.redis", Map.of("actorStateStore", "true")))
                .cluster(new ClusterSettings(inRedis(redis, "cluster.redis", Map.of()), LIMIT, null))
                .hotReload(new NoRestart(), Duration.ofMillis(50))
                .build();
        started.push(() -> runtime.stop().block(LIMIT));
        runtime.start().then(runtime.serve(null)).block(LIMIT);
        runtime.startInbound(AppHealth.alwaysHealthy()).block(LIMIT);
        new SampleWorker(appId).connect(runtime);
        return new WorkflowCalls(runtime);
    }

    private static ComponentManifest inRedis(EmbeddedRedis redis, String type, Map<String, String> more) {
        Map<String, String> metadata = new HashMap<>(more);
        metadata.putAll(Map.of("redisHost", redis.address(), "readTimeout", "60s"));
        return ComponentManifest.of(type.replace(".redis", ""), type, "v1", metadata, ResourceSource.of("test"))
                .withInitTimeout(LIMIT);
    }

    private static final class NoRestart implements ReloadListener {

        @Override
        public void restartNeeded(List<ResourceChange> changes) {
            throw new AssertionError(changes);
        }

        @Override
        public void componentFailed(Throwable failure) {
            throw new AssertionError(failure);
        }
    }
}
