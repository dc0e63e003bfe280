package dev.inlay.component.redis.internal;

import static dev.inlay.component.redis.internal.TestRuntimes.LIMIT;
import static dev.inlay.component.redis.internal.TestRuntimes.manifest;
import static dev.inlay.component.redis.internal.TestRuntimes.ok;
import static dev.inlay.component.redis.internal.TestRuntimes.options;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inlay.actor.ActorClient;
import dev.inlay.actor.ActorKey;
import dev.inlay.internal.boot.ManagedRuntime;
import dev.inlay.internal.boot.RuntimeBuilder;
import dev.inlay.job.JobClient;
import dev.inlay.job.JobOptions;
import dev.inlay.job.ScheduledJob;
import dev.inlay.testkit.redis.EmbeddedRedis;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;

@Tag("slow")
class SecondInstanceTests {

    private static RuntimeBuilder builder(EmbeddedRedis redis, String appId) {
        return new RuntimeBuilder(options(appId))
                .defaultActorStore("statestore")
                .component(manifest("statestore", "state.redis", Map.of("redisHost", redis.address())));
    }

    private static ManagedRuntime start(TestRuntimes runtimes, RuntimeBuilder builder, String actorType) {
        return runtimes.start(builder, actorType, request -> Mono.just(ok("")));
    }

    /** One test, because each case takes seconds. */
    @Test
    void aSecondInstanceWithActorsOrJobsWaitsForTheFirstAndOthersWriteNothing() throws IOException {
        try (EmbeddedRedis redis = EmbeddedRedis.start();
                TestRuntimes runtimes = new TestRuntimes()) {
            List<ManagedRuntime> unconcerned = List.of(
                    start(runtimes, builder(redis, "plain"), ""),
                    start(runtimes, builder(redis, "plain"), ""),
                    start(runtimes, builder(redis, "isolated").withoutSecondInstanceProbe(), "Cart"));
            ManagedRuntime scheduling = start(runtimes, builder(redis, "jobs"), "");
            scheduling
                    .client(JobClient.class)
                    .schedule("report", JobOptions.after(Duration.ofDays(1)))
                    .block(LIMIT);
            ManagedRuntime hosting = start(runtimes, builder(redis, "actors"), "Cart");
            ActorKey cart = new ActorKey("Cart", "1");
            hosting.client(ActorClient.class)
                    .invoke(cart, "add", null, Void.class)
                    .block(LIMIT);
            ManagedRuntime nextScheduling = start(runtimes, builder(redis, "jobs"), "");
            ManagedRuntime nextHosting = start(runtimes, builder(redis, "actors"), "Cart");
            CompletableFuture<ScheduledJob> read =
                    nextScheduling.client(JobClient.class).get("report").toFuture();
            CompletableFuture<Void> call = nextHosting
                    .client(ActorClient.class)
                    .invoke(cart, "add", null, Void.class)
                    .toFuture();

            await().atMost(LIMIT)
                    .untilAsserted(() -> assertThat(List.of(nextScheduling, nextHosting))
                            .allSatisfy(runtime -> assertThat(runtime.secondInstanceWarning())
                                    .contains(
                                            "'" + runtime.app().appId() + "'", "'statestore'", "inlay.cluster.store")));
            assertThat(List.of(read, call)).noneMatch(CompletableFuture::isDone);

            runtimes.stop(scheduling);
            runtimes.stop(hosting);
            assertThat(read).succeedsWithin(LIMIT).isNotNull();
            assertThat(call).succeedsWithin(LIMIT);
            assertThat(unconcerned).allMatch(runtime -> runtime.secondInstanceWarning() == null);
            assertThat(redis.commands().keys("*")).noneMatch(key -> key.contains("plain") || key.contains("isolated"));
        }
    }
}
