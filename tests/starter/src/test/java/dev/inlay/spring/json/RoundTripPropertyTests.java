package dev.inlay.spring.json;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.inlay.InlayRuntime;
import dev.inlay.actor.Actor;
import dev.inlay.actor.ActorClient;
import dev.inlay.actor.ActorKey;
import dev.inlay.codec.CodecException;
import dev.inlay.codec.JsonCodec;
import dev.inlay.codec.TypeRef;
import dev.inlay.codec.TypedValue;
import dev.inlay.internal.actor.RawActorClient;
import dev.inlay.job.Job;
import dev.inlay.job.JobClient;
import dev.inlay.job.JobOptions;
import dev.inlay.pubsub.PublishClient;
import dev.inlay.pubsub.Topic;
import dev.inlay.spring.json.Payment.Card;
import dev.inlay.spring.json.Payment.Page;
import dev.inlay.spring.json.Payment.Voucher;
import dev.inlay.state.BlockingStateClient;
import dev.inlay.state.StateClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.PropertyDefaults;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.WithNull;
import net.jqwik.api.lifecycle.AfterContainer;
import net.jqwik.api.lifecycle.BeforeContainer;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;

/** Values arrive as they were sent, with the mapper of the application: Jackson 2, or Jackson 3 on Spring Boot 4. */
@PropertyDefaults(tries = 15)
class RoundTripPropertyTests {

    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final TypeRef<List<Payment>> LIST = new TypeRef<>() {};
    private static final TypeRef<Page<Payment>> PAGE = new TypeRef<>() {};

    private static ConfigurableApplicationContext context;

    private final BlockingStateClient state = context.getBean(StateClient.class).blocking();
    private final Inbox inbox = context.getBean(Inbox.class);
    private final ActorKey actor = new ActorKey("Till", UUID.randomUUID().toString());
    private final Till till = context.getBean(ActorClient.class).proxy(Till.class, actor);

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class Application {}

    static class Inbox {

        private final BlockingQueue<Object> received = new LinkedBlockingQueue<>();

        void add(Object value) {
            received.add(value);
        }

        @Nullable Object take() throws InterruptedException {
            return received.poll(LIMIT.toSeconds(), TimeUnit.SECONDS);
        }

        @Job("list")
        void listJob(List<Payment> payments) {
            add(payments);
        }

        @Job("page")
        void pageJob(Page<Payment> payments) {
            add(payments);
        }

        @Topic(name = "list")
        void listEvent(List<Payment> payments) {
            add(payments);
        }

        @Topic(name = "page")
        void pageEvent(Page<Payment> payments) {
            add(payments);
        }
    }

    @Actor("Till")
    interface Till {
        Collection<Payment> values(Map<String, Payment> payments);

        List<Page<Payment>> pages(List<Payment> first, Page<Payment> second);

        Page<Payment> keep(Page<Payment> payments);

        byte @Nullable [] second(String first, byte @Nullable [] second);

        void later(Page<Payment> payments);

        void laterBytes(byte[] bytes);

        void laterAsMaps();
    }

    @BeforeContainer
    static void start() {
        context = new SpringApplicationBuilder(Application.class, Inbox.class)
                .web(WebApplicationType.NONE)
                .run("--spring.application.name=shop", "--spring.main.banner-mode=off", "--inlay.isolated=true");
    }

    @AfterContainer
    static void stop() {
        context.close();
    }

    @Provide
    Arbitrary<List<Payment>> payments() {
        Arbitrary<Payment> payment = Arbitraries.oneOf(
                Arbitraries.longs().map(Card::new),
                Arbitraries.strings().ofMaxLength(8).map(Voucher::new));
        return payment.list().ofMaxSize(4);
    }

    @Property(seed = "1")
    void argumentsResultsAndStateOfActors(@ForAll("payments") List<Payment> payments) {
        Page<Payment> page = new Page<>(payments);

        assertThat(till.pages(payments, page)).containsExactly(page, page);
        assertThat(till.keep(page)).isEqualTo(page);
        payments.forEach(
                payment -> assertThat(till.values(Map.of("one", payment))).containsExactly(payment));
        RawActorClient raw = context.getBean(InlayRuntime.class).client(RawActorClient.class);
        byte[] stored = raw.getState(actor, "state").block(LIMIT).value().bytes();
        assertThat(context.getBean(JsonCodec.class).<Page<Payment>>decode(stored, PAGE.type()))
                .isEqualTo(page);
    }

    @Property(seed = "1")
    void bytesAmongSeveralArguments(@ForAll @WithNull byte[] bytes) {
        assertThat(till.second("first", bytes)).isEqualTo(bytes);
    }

    @Example
    void noBytesAreNotNull() {
        assertThat(till.second("first", new byte[0])).isEmpty();
        assertThat(till.second("first", null)).isNull();
    }

    @Property(seed = "1")
    void dataOfRemindersAndTimers(@ForAll("payments") List<Payment> payments, @ForAll byte[] bytes)
            throws InterruptedException {
        // Another actor for each try, whose previous reminder cannot be still in progress.
        Till till = context.getBean(ActorClient.class)
                .proxy(Till.class, UUID.randomUUID().toString());

        till.later(new Page<>(payments));
        assertThat(inbox.take()).isEqualTo(new Page<>(payments));
        till.laterBytes(bytes);
        assertThat(inbox.take()).isEqualTo(bytes);
    }

    @Example
    void theDataOfAReminderNeedNotHaveTheTypeOfItsParameter() throws InterruptedException {
        till.laterAsMaps();

        assertThat(inbox.take()).isEqualTo(List.of(new Card(3)));
    }

    @Property(seed = "1")
    void dataOfJobs(@ForAll("payments") List<Payment> payments) throws InterruptedException {
        JobClient jobs = context.getBean(JobClient.class);

        jobs.blocking().schedule("list", JobOptions.after(Duration.ZERO), payments);
        assertThat(inbox.take()).isEqualTo(payments);
        jobs.blocking().schedule("page", JobOptions.after(Duration.ZERO), new TypedValue<>(new Page<>(payments), PAGE));
        assertThat(inbox.take()).isEqualTo(new Page<>(payments));
        jobs.blocking().schedule("later", JobOptions.after(Duration.ofDays(1)), payments);
        assertThat(jobs.blocking().get("later").data(LIST)).isEqualTo(payments);
    }

    @Property(seed = "1")
    void events(@ForAll("payments") List<Payment> payments) throws InterruptedException {
        PublishClient events = context.getBean(PublishClient.class);

        events.blocking().publish("pubsub", "list", payments);
        assertThat(inbox.take()).isEqualTo(payments);
        events.blocking().publish("pubsub", "page", new TypedValue<>(new Page<>(payments), PAGE));
        assertThat(inbox.take()).isEqualTo(new Page<>(payments));
    }

    record Receipt(int number, List<Payment> payments, Optional<Payment> tip) {}

    @Property(seed = "1")
    void state(@ForAll("payments") List<Payment> payments) {
        Optional<Payment> tip = payments.stream().findFirst();

        state.save("list", payments);
        state.save("page", new TypedValue<>(new Page<>(payments), PAGE));
        state.save("mixed", new Receipt(7, payments, tip));

        assertThat(state.get("list", LIST)).contains(payments);
        assertThat(state.get("page", PAGE)).contains(new Page<>(payments));
        assertThat(state.get("mixed", Receipt.class)).contains(new Receipt(7, payments, tip));
    }

    interface Line<T> {}

    record Discount<T>(T reason, int cents) implements Line<T> {}

    @Example
    void theDeclaredTypeDoesNotHideThePropertiesOfASubclass() {
        Line<Payment> line = new Discount<>(new Card(1), 5);
        String json = "{\"reason\":{\"@type\":\"card\",\"cents\":1},\"cents\":5}";

        assertThat(written(new TypedValue<>(line, new TypeRef<Line<Payment>>() {})))
                .isEqualTo(json);
        assertThat(written(new TypedValue<>(List.of(line), new TypeRef<List<Line<Payment>>>() {})))
                .isEqualTo("[" + json + "]");
    }

    @Example
    void aListThatContainsItselfIsRejected() {
        List<Object> list = new ArrayList<>();
        list.add(list);
        list.add(list);

        assertThatExceptionOfType(CodecException.class)
                .isThrownBy(() -> state.save("cycle", list))
                .withMessageContaining("contains itself");
    }

    private static String written(Object value) {
        return new String(TypedValue.encode(value, context.getBean(JsonCodec.class)), UTF_8);
    }
}
