package dev.inlay.spring.topic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import dev.inlay.InlayRuntime;
import dev.inlay.internal.pubsub.RawPublishClient;
import dev.inlay.internal.pubsub.Subscription;
import dev.inlay.pubsub.PublishClient;
import dev.inlay.pubsub.Topic;
import dev.inlay.spring.internal.method.InlayMethodAutoConfiguration;
import dev.inlay.spring.test.TestEvents;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/** Properties set the retries, the back-off and the concurrency of listeners. */
@ExtendWith(OutputCaptureExtension.class)
class ListenerPropertiesTests {

    private static final Duration LIMIT = Duration.ofSeconds(20);

    private static final String RESILIENCY = """
            apiVersion: dapr.io/v1alpha1
            kind: Resiliency
            metadata: {name: events}
            spec:
              policies:
                retries:
                  once: {policy: constant, duration: 1ms, maxRetries: 1}
              targets:
                components:
                  pubsub:
                    inbound: {retry: once}
            """;

    @SpringBootConfiguration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class Application {}

    static class Listeners {

        final List<String> calls = new CopyOnWriteArrayList<>();
        final AtomicInteger started = new AtomicInteger();
        final Sinks.Empty<Void> finish = Sinks.empty();

        @Topic(name = "orders.placed", deadLetterTopic = "rejected", metadata = "redeliveryMultiplier=${factor:3}")
        void placed(String order) {
            fail(order);
        }

        @Topic(id = "${id:bulk-visits}", name = "visits", maxEvents = 5, maxWaitMillis = 0)
        void visited(List<String> visits) {
            fail(visits.get(0));
        }

        @Topic(name = "payments", deadLetterTopic = "rejected")
        void paid(String payment) {
            fail(payment);
        }

        @Topic(name = "reports")
        Mono<Void> report() {
            started.incrementAndGet();
            return finish.asMono();
        }

        private void fail(String call) {
            calls.add(call);
            throw new IllegalStateException("not now");
        }
    }

    static class Parcels {

        final List<String> handled = new CopyOnWriteArrayList<>();

        @Topic(name = "parcels")
        void sent(String parcel) {
            if (parcel.equals("poison") && handled.isEmpty()) {
                throw new IllegalStateException("not now");
            }
            handled.add(parcel);
        }
    }

    @Test
    @Tag("slow")
    void eventsThatAreRetriedDoNotUseUpTheConcurrency() {
        try (ConfigurableApplicationContext context = new SpringApplicationBuilder(Application.class, Parcels.class)
                .web(WebApplicationType.NONE)
                .run(
                        "--spring.application.name=shop",
                        "--inlay.pubsub.listener.concurrency=2",
                        "--inlay.pubsub.listener.retry.max-attempts=1000000",
                        "--inlay.pubsub.listener.retry.max-interval=500ms")) {
            for (String parcel : List.of("poison", "poison", "good")) {
                context.getBean(PublishClient.class).blocking().publish("pubsub", "parcels", parcel);
            }

            await().atMost(LIMIT)
                    .untilAsserted(() -> assertThat(context.getBean(Parcels.class).handled)
                            .containsExactly("good", "poison", "poison"));
        }
    }

    private static ConfigurableApplicationContext start(String... arguments) {
        return new SpringApplicationBuilder(Application.class, Listeners.class)
                .web(WebApplicationType.NONE)
                .properties("spring.application.name=shop")
                .run(arguments);
    }

    @Test
    void aListenerHasItsOwnSettingsBeforeThoseOfAllAndOfTheManifest(@TempDir Path folder, CapturedOutput log)
            throws IOException {
        Files.writeString(folder.resolve("resiliency.yaml"), RESILIENCY);
        try (ConfigurableApplicationContext context = start(
                "--inlay.resources-paths=" + folder,
                "--inlay.pubsub.listener.retry.initial-interval=2ms",
                "--inlay.pubsub.listener.retry.multiplier=1",
                "--inlay.pubsub.listeners[orders.placed].retry.max-attempts=4",
                "--inlay.pubsub.listeners[orders.placed].retry.max-interval=7ms",
                "--inlay.pubsub.listeners.bulkvisits.retry.max-attempts=3",
                "--inlay.pubsub.listeners.reports.concurrency=3")) {
            TestEvents events = context.getBean(TestEvents.class);
            Listeners listeners = context.getBean(Listeners.class);

            events.deliver("pubsub", "orders.placed", "order");
            events.deliver("pubsub", "payments", "payment");
            assertThatExceptionOfType(IllegalStateException.class)
                    .isThrownBy(() -> events.deliver("pubsub", "visits", "visit"));

            assertThat(listeners.calls.stream().collect(Collectors.groupingBy(call -> call, Collectors.counting())))
                    .isEqualTo(Map.of("order", 4L, "payment", 2L, "visit", 3L));
            assertThat(events.published("pubsub", "rejected", String.class)).containsExactly("order", "payment");
            assertThat(log.getOut().lines().filter(line -> line.contains("topic[pubsub, orders.placed] failed")))
                    .map(line -> line.substring(line.lastIndexOf(' ') + 1))
                    .containsExactly("2ms", "6ms", "7ms");

            for (int i = 0; i < 5; i++) {
                context.getBean(PublishClient.class).blocking().publish("pubsub", "reports", i);
            }
            await().atMost(LIMIT).until(() -> listeners.started.get() == 3);
            listeners.finish.tryEmitEmpty();
            await().atMost(LIMIT).until(() -> listeners.started.get() == 5);
        }
    }

    @Test
    void withoutPropertiesTheFirstFailureMakesADeadLetter(CapturedOutput log) {
        try (ConfigurableApplicationContext context = start("--inlay.pubsub.listeners.paymnets.concurrency=2")) {
            context.getBean(TestEvents.class).deliver("pubsub", "payments", "payment");

            assertThat(context.getBean(Listeners.class).calls).containsExactly("payment");
            assertThat(context.getBean(InlayRuntime.class)
                            .client(RawPublishClient.class)
                            .subscriptions())
                    .map(Subscription::metadata)
                    .containsOnly(Map.of(), Map.of("redeliveryMultiplier", "3"));
            // A test may load only some of the listeners.
            assertThat(log).contains("inlay.pubsub.listeners.paymnets has no effect");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            inlay.pubsub.listeners.paymnets.concurrency=2      | only these listeners: [bulk-visits, orders.placed, payments, reports]
            inlay.pubsub.listeners.orders.placed.concurrency=2 | needs brackets: inlay.pubsub.listeners[orders.placed].concurrency
            inlay.pubsub.listeners.a.b.c.retry.max-attempts=2  | needs brackets: inlay.pubsub.listeners[a.b.c].retry.max-attempts
            inlay.pubsub.listeners.reports.retry.attempts=2    | were left unbound
            inlay.pubsub.listener.max-attempts=2               | inlay.pubsub.listener.max-attempts
            inlay.pubsub.listener.concurrency=0                | It must be at least 1.
            inlay.pubsub.listener.retry.max-attempts=-1        | It must be at least 1.
            inlay.pubsub.listener.retry.max-interval=0         | It must be at least 1ms.
            factor=none                                        | 'redeliveryMultiplier' of the subscription has 'none'
            """)
    void aMistakeStopsTheStart(String property, String message) {
        new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(InlayMethodAutoConfiguration.class))
                .withBean(Listeners.class)
                .withPropertyValues(property)
                .run(context -> assertThat(context).getFailure().hasStackTraceContaining(message));
    }
}
