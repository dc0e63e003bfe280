package dev.inlay.test.binding;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.binding.Binding;
import dev.inlay.binding.BindingCallException;
import dev.inlay.binding.BindingClient;
import dev.inlay.binding.BindingException;
import dev.inlay.binding.BindingResult;
import dev.inlay.message.MessageHeaders;
import dev.inlay.pubsub.DropEventException;
import dev.inlay.test.InlayTest;
import dev.inlay.test.TestBindings;
import dev.inlay.test.TestFaults;
import dev.inlay.test.TestTime;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Positive;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Import;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Methods with {@code @Binding} and output bindings in a test without servers. */
@InlayTest(
        startTime = "2030-01-07T08:00:00Z",
        properties = {
            "spring.main.web-application-type=none",
            "inlay.components.hourly.type=bindings.cron",
            "inlay.components.hourly.metadata.schedule=CRON_TZ=UTC 30 * * * *",
            "inlay.components.orders.type=bindings.cron",
            "inlay.components.orders.metadata.schedule=@every 100000h",
            "inlay.components.notes.type=bindings.cron",
            "inlay.components.notes.metadata.schedule=@every 100000h",
            "inlay.components.returns.type=bindings.cron",
            "inlay.components.returns.metadata.schedule=@every 100000h",
            "inlay.components.erp.type=bindings.http",
            "inlay.components.erp.metadata.url=http://127.0.0.1:1"
        })
class TestBindingsTests {

    private static final List<String> CALLS = new CopyOnWriteArrayList<>();

    @Autowired
    private TestBindings bindings;

    @Autowired
    private TestTime time;

    @Autowired
    private TestFaults faults;

    @Autowired
    private BindingClient client;

    @SpringBootConfiguration
    @EnableAutoConfiguration
    @Import(Listeners.class)
    static class Application {}

    record Order(@Positive int amount) {}

    record Listeners(BindingClient client, Clock clock) {

        @Binding("hourly")
        void tick() {
            CALLS.add(clock.instant().toString());
        }

        @Binding("orders")
        void order(MessageHeaders metadata, @Valid Order order) {
            BindingResult result =
                    client.blocking().invoke("erp", "post", order, Map.of("path", "/" + metadata.first("KEY")));
            CALLS.add(result.text() + " " + Schedulers.isInNonBlockingThread());
        }

        @Binding("returns")
        void returned(Order order) {
            CALLS.add("returned " + order.amount());
        }

        @Binding("notes")
        Mono<Void> note(String text) {
            return text.isEmpty()
                    ? Mono.error(new DropEventException("empty"))
                    : Mono.fromRunnable(() -> CALLS.add(text));
        }
    }

    @BeforeEach
    void clear() {
        CALLS.clear();
    }

    @RepeatedTest(2)
    void cronFollowsTheVirtualTimeOfEachTest() {
        time.advance(Duration.ofMinutes(100));

        assertThat(CALLS).containsExactly("2030-01-07T08:30:00Z", "2030-01-07T09:30:00Z");
    }

    @RepeatedTest(2)
    void aTestSendsEventsAndSeesAndAnswersItsOwnCalls() {
        bindings.deliver("orders", new Order(1), Map.of("key", "a"));
        bindings.respondWith("erp", "accepted");
        bindings.deliver("orders", "{\"amount\": 2}", Map.of("key", "b"));
        bindings.deliver("notes", "\"as it is\"");

        assertThat(CALLS).containsExactly(" false", "accepted false", "\"as it is\"");
        assertThat(bindings.sent("erp", Order.class)).containsExactly(new Order(1), new Order(2));
        assertThat(bindings.requests("erp").get(1).metadata()).containsEntry("path", "/b");
    }

    @Test
    void anEventThatCanNeverBeHandledIsAcknowledged() {
        bindings.deliver("orders", "no JSON");
        bindings.deliver("orders", new Order(0));
        bindings.deliver("notes", "");
        bindings.deliver("returns", "");

        assertThat(CALLS).isEmpty();
    }

    @Test
    void anEventFailsWithItsMethod() {
        faults.failNext("erp", 1);
        assertThatThrownBy(() -> bindings.deliver("orders", new Order(1))).hasMessageContaining("'erp' unavailable");
        assertThat(bindings.requests("erp")).isEmpty();

        bindings.respond("erp", request -> {
            throw BindingException.failed("conflict", Map.of("statusCode", "409"));
        });
        assertThatThrownBy(() -> bindings.deliver("orders", new Order(1)))
                .isInstanceOfSatisfying(BindingCallException.class, error -> assertThat(error.metadata())
                        .containsEntry("statusCode", "409"));
    }

    @Test
    void mistakesOfATestAreNamed() {
        assertThatThrownBy(() -> bindings.requests("epr")).hasMessageContaining("there is no binding 'epr'");
        assertThatThrownBy(() -> bindings.deliver("erp", "a")).hasMessageContaining("is an output binding");
        assertThatThrownBy(() -> client.blocking().invoke("erp", "send", "a"))
                .hasMessageContaining("does not support operation");
    }
}
