package dev.inlay.spring.topic;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.annotation.JsonAlias;
import dev.inlay.InlayRuntime;
import dev.inlay.binding.Binding;
import dev.inlay.binding.BindingEvent;
import dev.inlay.internal.binding.BindingRegistry;
import dev.inlay.internal.delivery.HandBackException;
import dev.inlay.internal.pubsub.RawTopicClient;
import dev.inlay.internal.pubsub.SubscriptionStatus;
import dev.inlay.pubsub.PublishClient;
import dev.inlay.pubsub.Topic;
import dev.inlay.spring.apps.ApplicationLauncher;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/** Three versions of an application on one file, of which the second renames a field and the third adds an alias. */
@Tag("slow")
class ChangedListenerTests {

    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final List<String> TOPICS = List.of("single", "batch", "endpoint");
    private static final List<Integer> AMOUNTS = new CopyOnWriteArrayList<>();

    record Paid(int amount) {}

    record Renamed(int cents) {}

    record Aliased(@JsonAlias("amount") int cents) {}

    @EnableAutoConfiguration
    @RestController
    static class First {

        @Topic(name = "single")
        void single(Paid paid) {}

        @Topic(name = "batch", maxEvents = 10)
        void batch(List<Paid> all) {}

        @PostMapping("/paid")
        @Topic(name = "endpoint")
        void endpoint(@RequestBody Paid paid) {}

        @Binding("queue")
        void queued(Paid paid) {}
    }

    @EnableAutoConfiguration
    @RestController
    static class Second {

        @Topic(name = "single")
        void single(Renamed paid) {
            AMOUNTS.add(paid.cents());
        }

        @Topic(name = "batch", maxEvents = 10)
        void batch(List<Renamed> all) {
            all.forEach(this::single);
        }

        @PostMapping("/paid")
        @Topic(name = "endpoint")
        void endpoint(@RequestBody Renamed paid) {
            single(paid);
        }

        @Binding("queue")
        void queued(Renamed paid) {
            single(paid);
        }
    }

    @EnableAutoConfiguration
    @RestController
    static class Third {

        @Topic(name = "single")
        void single(Aliased paid) {
            AMOUNTS.add(paid.cents());
        }

        @Topic(name = "batch", maxEvents = 10)
        void batch(List<Aliased> all) {
            all.forEach(this::single);
        }

        @PostMapping("/paid")
        @Topic(name = "endpoint")
        void endpoint(@RequestBody Aliased paid) {
            single(paid);
        }

        @Binding("queue")
        void queued(Aliased paid) {
            single(paid);
        }
    }

    @TempDir
    Path folder;

    private ConfigurableApplicationContext start(ApplicationLauncher launcher, Class<?> version) {
        return launcher.start(
                version,
                "books",
                WebApplicationType.SERVLET,
                "--inlay.state.path=" + launcher.stateFile("books"),
                "--inlay.components.queue.type=bindings.cron",
                "--inlay.components.queue.metadata.schedule=@every 1000h");
    }

    private static void enqueue(InlayRuntime runtime) {
        runtime.client(BindingRegistry.class)
                .deliver("queue", new BindingEvent("{\"amount\":500}".getBytes(UTF_8), Map.of()))
                .block(LIMIT);
    }

    private static void awaitDeadLetters(InlayRuntime runtime, long count) {
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(runtime.client(RawTopicClient.class)
                                .subscriptions()
                                .block(LIMIT))
                        .extracting(SubscriptionStatus::deadLetters)
                        .containsExactly(count, count, count));
    }

    @Test
    void eventsThatAListenerWouldMisreadOrCannotReadAreKeptUntilItCan() {
        try (ApplicationLauncher launcher = new ApplicationLauncher(folder)) {
            start(launcher, First.class).close();

            try (ConfigurableApplicationContext second = start(launcher, Second.class)) {
                InlayRuntime runtime = second.getBean(InlayRuntime.class);
                for (String topic : TOPICS) {
                    runtime.client(PublishClient.class).blocking().publish("pubsub", topic, new Paid(500));
                    runtime.client(PublishClient.class).blocking().publish("pubsub", topic, Map.of("cents", "many"));
                }
                awaitDeadLetters(runtime, 2);
                assertThatThrownBy(() -> enqueue(runtime))
                        .isInstanceOf(HandBackException.class)
                        .hasMessageContaining("@JsonAlias(\"amount\")");
                assertThat(AMOUNTS).isEmpty();
            }

            InlayRuntime runtime = start(launcher, Third.class).getBean(InlayRuntime.class);
            enqueue(runtime);
            // Each replay requeues the dead letters of the other topics, and the next replay must still find them all.
            TOPICS.forEach(topic ->
                    runtime.client(RawTopicClient.class).replay("pubsub", topic).block(LIMIT));

            await().atMost(LIMIT).untilAsserted(() -> assertThat(AMOUNTS).containsExactly(500, 500, 500, 500));
            awaitDeadLetters(runtime, 1);
        }
    }
}
