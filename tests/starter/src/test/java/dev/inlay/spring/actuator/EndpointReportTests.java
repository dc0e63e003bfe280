package dev.inlay.spring.actuator;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.AdditionalAnswers.delegatesTo;
import static org.mockito.Mockito.doReturn;
import static org.mockito.Mockito.mock;

import com.jayway.jsonpath.DocumentContext;
import com.jayway.jsonpath.JsonPath;
import dev.inlay.InlayRuntime;
import dev.inlay.actor.Actor;
import dev.inlay.actor.ActorClient;
import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.actor.RawActorClient;
import dev.inlay.internal.boot.ManagedRuntime;
import dev.inlay.internal.job.client.RawJobClient;
import dev.inlay.internal.placement.ActorLocation;
import dev.inlay.internal.pubsub.RawTopicClient;
import dev.inlay.internal.pubsub.Subscription;
import dev.inlay.internal.pubsub.SubscriptionStatus;
import dev.inlay.job.JobClient;
import dev.inlay.job.JobOptions;
import dev.inlay.peer.PeerAddress;
import dev.inlay.pubsub.Topic;
import dev.inlay.spring.internal.actor.InlayActorAutoConfiguration;
import dev.inlay.spring.internal.actuator.InlayEndpoint;
import dev.inlay.spring.internal.method.InlayMethodAutoConfiguration;
import dev.inlay.spring.internal.runtime.InlayAutoConfiguration;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.AutoConfigurationPackage;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.test.scheduler.VirtualTimeScheduler;

/** What the endpoint reports. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class EndpointReportTests {

    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final Instant LATER = Instant.parse("2100-01-01T00:00:00Z");

    @Actor("Door")
    public interface Door {
        Mono<String> knock();
    }

    @Actor("Door")
    public static class DoorActor implements Door {

        @Override
        public Mono<String> knock() {
            return Mono.just("open");
        }
    }

    @AutoConfigurationPackage
    @ImportAutoConfiguration({
        InlayAutoConfiguration.class,
        InlayActorAutoConfiguration.class,
        InlayMethodAutoConfiguration.class
    })
    static class Application {

        @Topic(name = "orders", deadLetterTopic = "failed-orders")
        void ordered(String order) {}
    }

    private final ConfigurableApplicationContext application = new SpringApplicationBuilder(Application.class)
            .web(WebApplicationType.NONE)
            .registerShutdownHook(false)
            .run("--spring.application.name=shop", "--spring.main.banner-mode=off");
    private final InlayRuntime runtime = application.getBean(InlayRuntime.class);

    @AfterAll
    void stop() {
        application.close();
    }

    @Test
    void itShowsActorsSubscriptionsAndTheNextJobsWithoutTheirData() {
        runtime.client(ActorClient.class).proxy(Door.class, "s3cret-id").knock().block(LIMIT);
        JobClient jobs = runtime.client(JobClient.class);
        Flux.range(0, 120)
                .flatMap(
                        n -> jobs.schedule("job-" + n + "x".repeat(300), JobOptions.at(LATER.plusSeconds(n)), "s3cret"))
                .blockLast(LIMIT);
        VirtualTimeScheduler clock = VirtualTimeScheduler.create();
        clock.advanceTimeTo(LATER.plusSeconds(109));

        DocumentContext report =
                json(new InlayEndpoint(runtime, TimeSource.of(clock)).report().block(LIMIT));

        assertThat(report.<List<Object>>read("actors.items"))
                .containsExactly(Map.of("type", "Door", "active", 1, "stuck", 0));
        assertThat(report.<Map<String, Object>>read("subscriptions.items[0]"))
                .containsAllEntriesOf(
                        Map.of("pubsub", "pubsub", "topic", "orders", "deadLetterTopic", "failed-orders"));
        assertThat(report.<Map<String, Object>>read("jobs")).containsAllEntriesOf(Map.of("total", 120, "due", 110));
        assertThat(report.<List<String>>read("jobs.items[*].nextTime"))
                .hasSize(100)
                .startsWith(LATER.toString())
                .isSorted();
        assertThat(report.<String>read("jobs.items[0].name"))
                .startsWith("job-0x")
                .hasSize(257);
        assertThat(report.jsonString()).doesNotContain("s3cret");
    }

    @Test
    void aLargePlacementTableIsCutAndBeginsWithThisInstance() {
        Map<ActorLocation, Set<String>> table = new HashMap<>();
        for (int port = 1; port <= 150; port++) {
            table.put(
                    new ActorLocation(new PeerAddress("127.0.0.1", port), "shop", port == 99), Set.of("Cart", "Door"));
        }
        RawActorClient actors = mock(RawActorClient.class, delegatesTo(runtime.client(RawActorClient.class)));
        doReturn(table).when(actors).members();
        ManagedRuntime member = mock(ManagedRuntime.class, delegatesTo(runtime));
        doReturn(actors).when(member).client(RawActorClient.class);

        DocumentContext report =
                json(new InlayEndpoint(member, TimeSource.system()).report().block(LIMIT));

        assertThat(report.<Integer>read("members.total")).isEqualTo(150);
        assertThat(report.<List<Object>>read("members.items"))
                .hasSize(100)
                .startsWith(Map.of("appId", "shop", "address", "127.0.0.1:99", "self", true, "actorTypes", 2));
    }

    @Test
    void aSubscriptionHasTheCountsOfItsBrokerButNotItsMetadata() {
        Subscription orders = new Subscription(
                "kafka", "orders", List.of(), "failed", Map.of("token", "s3cret"), Subscription.Type.DECLARATIVE);
        RawTopicClient topics = mock(RawTopicClient.class);
        doReturn(Mono.just(List.of(new SubscriptionStatus(orders, 3L, 1L))))
                .when(topics)
                .subscriptions();
        ManagedRuntime counting = mock(ManagedRuntime.class, delegatesTo(runtime));
        doReturn(topics).when(counting).client(RawTopicClient.class);

        DocumentContext report =
                json(new InlayEndpoint(counting, TimeSource.system()).report().block(LIMIT));

        assertThat(report.<List<Object>>read("subscriptions.items"))
                .containsExactly(Map.of(
                        "pubsub",
                        "kafka",
                        "topic",
                        "orders",
                        "waiting",
                        3,
                        "deadLetterTopic",
                        "failed",
                        "deadLetters",
                        1));
    }

    @Test
    void aBrokerAndASchedulerThatDoNotRespondOnlyAffectTheirSections() {
        RawJobClient jobs = mock(RawJobClient.class);
        doReturn(Flux.never()).when(jobs).list();
        RawTopicClient topics = mock(RawTopicClient.class);
        doReturn(Mono.never()).when(topics).subscriptions();
        ManagedRuntime cutOff = mock(ManagedRuntime.class, delegatesTo(runtime));
        doReturn(jobs).when(cutOff).client(RawJobClient.class);
        doReturn(topics).when(cutOff).client(RawTopicClient.class);
        VirtualTimeScheduler clock = VirtualTimeScheduler.create();

        CompletableFuture<Map<String, Object>> reply =
                new InlayEndpoint(cutOff, TimeSource.of(clock)).report().toFuture();
        clock.advanceTimeBy(Duration.ofSeconds(5));

        assertThat(reply).isDone();
        DocumentContext report = json(reply.join());
        assertThat(report.<Object>read("jobs")).isEqualTo(Map.of("error", "UNAVAILABLE"));
        assertThat(report.<Map<String, Object>>read("subscriptions.items[0]"))
                .containsKey("topic")
                .doesNotContainKey("waiting");
        assertThat(report.<Integer>read("members.total")).isOne();
    }

    private static DocumentContext json(@Nullable Object report) {
        return JsonPath.parse(new String(JsonCodec.standard().encode(report), UTF_8));
    }
}
