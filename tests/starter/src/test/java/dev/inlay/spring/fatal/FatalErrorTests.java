package dev.inlay.spring.fatal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import dev.inlay.actor.Actor;
import dev.inlay.actor.ActorClient;
import dev.inlay.actor.ActorContext;
import dev.inlay.actor.ActorKey;
import dev.inlay.actor.ActorMethodException;
import dev.inlay.actor.ActorState;
import dev.inlay.actor.OnActivate;
import dev.inlay.actor.OnDeactivate;
import dev.inlay.actor.Reminder;
import dev.inlay.actor.Schedule;
import dev.inlay.actor.Timer;
import dev.inlay.codec.TypeRef;
import dev.inlay.job.Job;
import dev.inlay.job.JobClient;
import dev.inlay.job.JobOptions;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.pubsub.PublishClient;
import dev.inlay.pubsub.Topic;
import dev.inlay.scheduler.FailurePolicy;
import dev.inlay.spring.internal.serving.HandlerAppChannel;
import dev.inlay.state.StateClient;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.io.buffer.DataBuffer;
import org.springframework.http.server.reactive.HttpHandler;
import org.springframework.web.reactive.function.client.WebClient;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.netty.DisposableServer;
import reactor.netty.http.server.HttpServer;

/** Errors that Reactor takes for fatal fail the call of the application's code, like any exception. */
class FatalErrorTests {

    private static final Duration LIMIT = Duration.ofSeconds(20);

    /** How often the application has passed each place. */
    private static final Map<String, Integer> PASSES = new ConcurrentHashMap<>();

    private static ConfigurableApplicationContext application;
    private static DisposableServer server;

    private static <T> T missingClass(String place) {
        PASSES.merge(place, 1, Integer::sum);
        throw new NoClassDefFoundError("com/example/Missing");
    }

    private static <T> Mono<T> later(String place) {
        return Mono.delay(Duration.ofMillis(1)).flatMap(any -> missingClass(place));
    }

    @SuppressWarnings("InfiniteRecursion")
    private static int overflow(int depth) {
        return overflow(depth + 1) + 1;
    }

    /** Its serializer fails. */
    record Unwritable() {

        @JsonValue
        String text() {
            return missingClass("serializer");
        }
    }

    /** Its deserializer fails. */
    record Unreadable(int number) {

        @JsonCreator
        static Unreadable of(String place) {
            return missingClass(place);
        }
    }

    /** Its class cannot be initialized. */
    static final class Broken {
        static final int NUMBER = Integer.parseInt("none");

        private Broken() {}
    }

    @Actor("Fragile")
    static class FragileActor {

        private final ActorState<Integer> count;
        private final ActorContext context;
        private final StateClient state;

        FragileActor(ActorState<Integer> count, ActorContext context, StateClient state) {
            this.count = count;
            this.context = context;
            this.state = state;
            failOnce("constructor");
        }

        private void failOnce(String place) {
            if (context.id().equals(place) && !PASSES.containsKey(place)) {
                missingClass(place);
            }
        }

        @OnActivate
        void activate() {
            failOnce("activation");
        }

        public int count() {
            return count.get().orElse(0);
        }

        public int plain() {
            count.set(1);
            return overflow(0);
        }

        public int initializer() {
            count.set(1);
            return Broken.NUMBER;
        }

        public Mono<Integer> assembly() {
            count.set(1);
            return Mono.just(overflow(0));
        }

        public Flux<Integer> operator() {
            count.set(1);
            return Flux.range(0, 2).map(FatalErrorTests::overflow);
        }

        public Mono<Integer> delayed() {
            count.set(1);
            return later("delayed");
        }

        public Mono<Integer> afterStore() {
            count.set(1);
            return state.immediately().save("key", 1).then(Mono.fromCallable(() -> overflow(0)));
        }

        public Mono<Integer> afterRequest() {
            count.set(1);
            return application
                    .getBean(WebClient.Builder.class)
                    .build()
                    .get()
                    .uri("http://127.0.0.1:" + server.port())
                    .retrieve()
                    .bodyToMono(Integer.class)
                    .flatMap(depth -> Mono.just(overflow(depth)));
        }

        public Unwritable result() {
            count.set(1);
            return new Unwritable();
        }

        public void argument(Unreadable argument) {}

        public void wakeUp() {
            context.createReminder("reminder", Schedule.after(Duration.ofMillis(1)));
            context.createTimer("timer", Schedule.every(Duration.ofMillis(10)));
        }

        @Reminder
        void reminder() {
            missingClass("reminder");
        }

        @Timer
        Mono<Void> timer() {
            return PASSES.getOrDefault("timer", 0) < 2 ? later("timer") : Mono.empty();
        }
    }

    @Actor(value = "Brief", idleTimeout = "1ms")
    static class BriefActor {

        public int count() {
            return 0;
        }

        @OnDeactivate
        void deactivate() {
            missingClass("deactivation");
        }
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class Application {

        @Job("plain")
        void plainJob() {
            missingClass("plain job");
        }

        @Job("reactive")
        Mono<Void> reactiveJob() {
            return later("reactive job");
        }

        @Job("data")
        void dataJob(Unreadable data) {}

        @Topic(name = "plain", deadLetterTopic = "dead")
        void plainEvent() {
            overflow(0);
        }

        @Topic(name = "reactive", deadLetterTopic = "dead")
        Mono<Void> reactiveEvent() {
            return later("reactive event");
        }

        @Topic(name = "data", deadLetterTopic = "dead")
        void dataEvent(Unreadable data) {}

        @Topic(name = "dead")
        void deadLetter(String topic) {
            PASSES.put("dead letter of " + topic, 1);
        }
    }

    @BeforeAll
    static void start() {
        server = HttpServer.create()
                .host("127.0.0.1")
                .port(0)
                .handle((request, response) ->
                        response.header("content-type", "application/json").sendByteArray(Mono.just(new byte[] {'0'})))
                .bindNow();
        application = new SpringApplicationBuilder(Application.class)
                .web(WebApplicationType.NONE)
                .run("--spring.main.banner-mode=off", "--spring.application.name=fragile");
    }

    @AfterAll
    static void stop() {
        // First, because the application ends the server's event loops, and Netty 4.2 may then leave the socket open
        // for ever.
        server.disposeNow(Duration.ofMinutes(1));
        application.close();
    }

    private static Integer call(String type, String id, String method) {
        return application
                .getBean(ActorClient.class)
                .invoke(new ActorKey(type, id), method, "argument", Integer.class)
                .block(LIMIT);
    }

    private static void awaitPasses(String place, int count) {
        await().pollInterval(Duration.ofMillis(5)).atMost(LIMIT).until(() -> PASSES.getOrDefault(place, 0) >= count);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "plain",
                "initializer",
                "assembly",
                "operator",
                "delayed",
                "afterStore",
                "afterRequest",
                "result",
                "argument"
            })
    void aCallFailsAndChangesNothing(String method) {
        assertThatThrownBy(() -> call("Fragile", method, method))
                .isInstanceOfSatisfying(
                        ActorMethodException.class,
                        failure -> assertThat(failure.errorCode())
                                .isIn("StackOverflowError", "NoClassDefFoundError", "ExceptionInInitializerError"));

        assertThat(call("Fragile", method, "count")).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"constructor", "activation"})
    void anActivationFailsAndTheNextCallRetriesIt(String place) {
        assertThatThrownBy(() -> call("Fragile", place, "count"))
                .isInstanceOf(ActorMethodException.class)
                .hasMessageContaining("java.lang.NoClassDefFoundError: com/example/Missing");

        assertThat(call("Fragile", place, "count")).isZero();
    }

    @Test
    void remindersAndTimersEndTheirTurns() {
        call("Fragile", "woken", "wakeUp");

        awaitPasses("reminder", 1);
        awaitPasses("timer", 2);
        assertThat(call("Fragile", "woken", "count")).isZero();
    }

    @Test
    void aDeactivationEnds() {
        call("Brief", "1", "count");
        awaitPasses("deactivation", 1);

        assertThat(call("Brief", "1", "count")).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"plain", "reactive", "data", "handler"})
    void aJobIsRetried(String name) {
        JobClient jobs = application.getBean(JobClient.class);
        jobs.handle("handler", new TypeRef<String>() {}, FatalErrorTests::later);
        JobOptions once =
                JobOptions.after(Duration.ZERO).withFailurePolicy(new FailurePolicy.Constant(Duration.ofMillis(1), 1));

        jobs.blocking().schedule(name, once, name + " job");

        awaitPasses(name + " job", 2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"plain", "reactive", "data"})
    void anEventBecomesADeadLetter(String topic) {
        application.getBean(PublishClient.class).blocking().publish("pubsub", topic, topic);

        awaitPasses("dead letter of " + topic, 1);
    }

    @Test
    void aClientSignalsTheErrorOfASerializer() {
        assertThat(application
                        .getBean(StateClient.class)
                        .save("key", new Unwritable())
                        .toFuture())
                .failsWithin(LIMIT)
                .withThrowableThat()
                .withMessageContaining("com/example/Missing");
    }

    private static InvokeResponse invoke(HttpHandler endpoint) {
        return Objects.requireNonNull(new HandlerAppChannel(endpoint)
                .invoke(new InvokeRequest("fragile", "GET", "any"))
                .block(LIMIT));
    }

    @Test
    void anEndpointInTheProcessRespondsWithAnError() {
        assertThat(invoke((request, response) -> missingClass("endpoint")).status())
                .isEqualTo(500);
        assertThat(invoke((request, response) -> later("endpoint")).status()).isEqualTo(500);
    }

    @Test
    void theStreamOfAnEndpointFails() {
        InvokeResponse streamed = invoke((request, response) -> response.writeWith(Flux.concat(
                Mono.just(response.bufferFactory().wrap(new byte[1])), FatalErrorTests.<DataBuffer>later("stream"))));

        assertThat(streamed.body().toBytes(100).toFuture())
                .failsWithin(LIMIT)
                .withThrowableThat()
                .isNotInstanceOf(TimeoutException.class);
    }
}
