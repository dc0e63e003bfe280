package dev.inlay.component.redis;

import static dev.inlay.component.redis.TestRuntimes.LIMIT;
import static dev.inlay.component.redis.TestRuntimes.manifest;
import static dev.inlay.component.redis.TestRuntimes.ok;
import static dev.inlay.component.redis.TestRuntimes.options;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inlay.InlayRuntime;
import dev.inlay.InlayRuntimes;
import dev.inlay.job.JobClient;
import dev.inlay.job.JobOptions;
import dev.inlay.testkit.redis.EmbeddedRedis;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;

@Tag("slow")
class SecondInstanceTests {

    private static InlayRuntimes.Builder builder(EmbeddedRedis redis, String appId) {
        return InlayRuntimes.builder(options(appId))
                .defaultActorStore("statestore")
                .component(manifest("statestore", "state.redis", Map.of("redisHost", redis.address())));
    }

    private static InlayRuntime start(TestRuntimes runtimes, InlayRuntimes.Builder builder, String actorType) {
        return runtimes.start(builder, actorType, request -> Mono.just(ok("")));
    }

    /** One test, because each case takes seconds. */
    @Test
    void instancesWithActorsOrJobsNoticeEachOtherAndOthersWriteNothing() throws IOException {
        try (EmbeddedRedis redis = EmbeddedRedis.start();
                TestRuntimes runtimes = new TestRuntimes()) {
            List<InlayRuntime> unconcerned = List.of(
                    start(runtimes, builder(redis, "plain"), ""),
                    start(runtimes, builder(redis, "plain"), ""),
                    start(runtimes, builder(redis, "isolated").withoutSecondInstanceProbe(), "Cart"));
            InlayRuntime scheduling = start(runtimes, builder(redis, "jobs"), "");
            scheduling
                    .client(JobClient.class)
                    .schedule("report", JobOptions.after(Duration.ofDays(1)))
                    .block(LIMIT);
            List<InlayRuntime> concerned = List.of(
                    scheduling,
                    start(runtimes, builder(redis, "jobs"), ""),
                    start(runtimes, builder(redis, "actors"), "Cart"),
                    start(runtimes, builder(redis, "actors"), "Cart"));

            await().atMost(LIMIT).untilAsserted(() -> assertThat(concerned)
                    .allSatisfy(runtime -> assertThat(runtime.secondInstanceWarning())
                            .contains("'" + runtime.app().appId() + "'", "'statestore'", "inlay.cluster.store")));

            assertThat(unconcerned).allMatch(runtime -> runtime.secondInstanceWarning() == null);
            assertThat(redis.commands().keys("*")).noneMatch(key -> key.contains("plain") || key.contains("isolated"));
        }
    }
}
