package dev.inlay.spring.topic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.inlay.message.MessageHeaders;
import dev.inlay.pubsub.CloudEvent;
import dev.inlay.pubsub.DropEventException;
import dev.inlay.pubsub.PublishClient;
import dev.inlay.pubsub.PublishOptions;
import dev.inlay.pubsub.Topic;
import dev.inlay.spring.internal.method.InvalidBeanMethodException;
import dev.inlay.spring.test.TestEvents;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.annotation.Order;
import org.springframework.web.bind.annotation.PostMapping;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Methods of beans get the events of their topics, in an application without a web server. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class TopicMethodTests {

    private static final BlockingQueue<String> CALLS = new LinkedBlockingQueue<>();

    private final ConfigurableApplicationContext context = start(Listener.class, Failing.class, Routes.class);
    private final TestEvents events = context.getBean(TestEvents.class);
    private final ConfigurableApplicationContext withoutMethods = start();

    @SpringBootConfiguration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class Application {}

    record Tea(String name, int amount) {}

    static class Listener {

        private final ObservationRegistry observations;

        Listener(ObservationRegistry observations) {
            this.observations = observations;
        }

        @Topic(name = "${tea.topic}")
        void ordered(List<Tea> teas) {
            Observation delivery = observations.getCurrentObservation();
            CALLS.add(teas + " " + Schedulers.isInNonBlockingThread() + " "
                    + (delivery == null ? "" : delivery.getContext().getName()));
        }

        @Topic(name = "delivered")
        Mono<Void> delivered(CloudEvent<Tea> event, MessageHeaders headers) {
            return Mono.fromRunnable(() -> CALLS.add(event.type() + " " + event.source() + " " + event.data() + " "
                    + event.extensions().get("topic") + " " + headers.first("pubsubName")));
        }

        @Topic(name = "many", maxEvents = 10, maxWaitMillis = 0)
        void many(List<CloudEvent<Tea>> events) {
            CALLS.add(events.size() + " " + events.get(0).data());
        }

        @Topic(name = "stream", maxEvents = 10, maxWaitMillis = 0)
        Flux<Tea> stream(Flux<Tea> events) {
            return events.doOnNext(tea -> CALLS.add(tea.name()));
        }
    }

    static class Failing {

        @Topic(name = "failing", deadLetterTopic = "rejected", dropOn = IOException.class)
        void fail(Tea tea) throws IOException {
            CALLS.add(tea.name());
            if (tea.name().equals("cold")) {
                throw new IOException("too cold");
            }
            throw new IllegalStateException("no cup");
        }

        @Topic(name = "dropping", dropOn = IOException.class)
        void drop(Tea tea) throws IOException {
            CALLS.add(tea.name());
            switch (tea.name()) {
                case "cold" -> throw new IOException("too cold");
                case "old" -> throw new DropEventException("too old");
                default -> throw new IllegalStateException("no cup");
            }
        }
    }

    static class Routes {

        @Topic(name = "orders")
        void others() {
            CALLS.add("others");
        }

        @Topic(name = "orders", match = "event.data.amount > 1")
        void many() {
            CALLS.add("many");
        }

        @Topic(name = "orders", match = "event.type == \"gift\"")
        @Order(0)
        void many(CloudEvent<Tea> event) {
            CALLS.add(event.type());
        }

        @Topic(name = "orders", match = "event.data.amount > 100")
        @Order(1)
        void tooMany() {
            CALLS.add("too many");
        }
    }

    static class Twice {

        @Topic(name = "orders")
        void first() {}

        @Topic(name = "orders")
        void second() {}
    }

    static class InvalidMatch {

        @Topic(name = "orders", match = "event.type = 1")
        void first() {}
    }

    static class TwoParameters {

        @Topic(name = "orders")
        void add(int a, int b) {}
    }

    static class EndpointWithList {

        @PostMapping("/orders")
        @Topic(name = "orders", maxEvents = 5)
        void add(List<Tea> teas) {}
    }

    static class NoList {

        @Topic(name = "orders", maxEvents = 5)
        void add(Tea tea) {}
    }

    @AfterEach
    void clear() {
        events.clear();
        withoutMethods.getBean(TestEvents.class).clear();
        CALLS.clear();
    }

    @AfterAll
    void close() {
        withoutMethods.close();
        context.close();
    }

    private static ConfigurableApplicationContext start(Class<?>... beans) {
        return new SpringApplicationBuilder(Application.class)
                .sources(beans)
                .web(WebApplicationType.NONE)
                .run("--spring.application.name=shop", "--tea.topic=tea");
    }

    private static @Nullable String nextCall() throws InterruptedException {
        return CALLS.poll(20, TimeUnit.SECONDS);
    }

    @Test
    void aMethodGetsWhatIsPublishedAndMayBlock() throws Exception {
        PublishClient publish = context.getBean(PublishClient.class);

        publish.blocking().publish("pubsub", "tea", List.of(new Tea("green", 2)));

        assertThat(nextCall()).isEqualTo("[Tea[name=green, amount=2]] false inlay.pubsub.delivery");
    }

    @Test
    void aMethodCanTakeTheWholeEventAndReturnAPublisher() throws Exception {
        events.deliver(
                "pubsub",
                "delivered",
                new Tea("black", 1),
                PublishOptions.DEFAULT.withMetadata("cloudevent.type", "express"));

        assertThat(nextCall()).isEqualTo("express shop Tea[name=black, amount=1] delivered pubsub");
    }

    @Test
    void aMethodCanTakeSeveralEventsAtATime() throws Exception {
        events.deliver("pubsub", "many", new Tea("green", 1));
        events.deliver("pubsub", "stream", new Tea("black", 1));

        assertThat(nextCall()).isEqualTo("1 Tea[name=green, amount=1]");
        assertThat(nextCall()).isEqualTo("black");
    }

    @Test
    void anExceptionDecidesWhetherTheEventComesAgain() {
        assertThatExceptionOfType(IllegalStateException.class)
                .isThrownBy(() -> events.deliver("pubsub", "dropping", new Tea("hot", 1)))
                .withMessage("no cup");
        events.deliver("pubsub", "dropping", new Tea("cold", 1));
        events.deliver("pubsub", "dropping", new Tea("old", 1));

        assertThat(CALLS).containsExactly("hot", "cold", "old");
    }

    @Test
    void eventsThatAreNotAcceptedGoToTheDeadLetterTopic() {
        events.deliver("pubsub", "failing", new Tea("hot", 1));
        events.deliver("pubsub", "failing", new Tea("cold", 2));
        events.deliver("pubsub", "failing", "no tea");

        assertThat(events.published("pubsub", "rejected", String.class))
                .containsExactly("{\"name\":\"hot\",\"amount\":1}", "{\"name\":\"cold\",\"amount\":2}", "no tea");
        assertThat(CALLS).containsExactly("hot", "cold");
    }

    @Test
    void anExpressionSelectsTheMethod() {
        for (int amount : new int[] {1, 7, 200}) {
            events.deliver("pubsub", "orders", new Tea("green", amount));
        }

        events.deliver(
                "pubsub",
                "orders",
                new Tea("green", 200),
                PublishOptions.DEFAULT.withMetadata("cloudevent.type", "gift"));

        assertThat(CALLS).containsExactly("others", "many", "too many", "gift");
    }

    @Test
    void aTestSeesWhatIsPublished() {
        TestEvents events = withoutMethods.getBean(TestEvents.class);

        withoutMethods.getBean(PublishClient.class).blocking().publish("pubsub", "tea", new Tea("green", 2));

        assertThat(events.published("pubsub", "tea", Tea.class)).containsExactly(new Tea("green", 2));
        assertThat(events.publishedEvents("pubsub", "tea", Tea.class))
                .extracting(CloudEvent::source)
                .containsExactly("shop");
        assertThat(events.published("pubsub", "coffee", Tea.class)).isEmpty();
    }

    @Test
    void anEventThatNoMethodIsForCannotBeDelivered() {
        TestEvents events = withoutMethods.getBean(TestEvents.class);

        assertThatIllegalArgumentException()
                .isThrownBy(() -> events.deliver("pubsub", "tea", 1))
                .withMessageContaining("not subscribed to the topic 'tea'")
                .withMessageContaining("@Topic");
    }

    @ParameterizedTest
    @ValueSource(classes = {Twice.class, InvalidMatch.class, TwoParameters.class, NoList.class, EndpointWithList.class})
    void invalidMethodsAreRejectedAtTheStart(Class<?> bean) {
        assertThatExceptionOfType(InvalidBeanMethodException.class)
                .isThrownBy(() -> start(bean).close())
                .withMessageStartingWith("the method " + bean.getSimpleName() + ".")
                .withMessageContaining("expected: ");
    }
}
