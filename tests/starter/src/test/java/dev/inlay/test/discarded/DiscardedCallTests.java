package dev.inlay.test.discarded;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.pubsub.PublishClient;
import dev.inlay.spring.internal.runtime.InlayAutoConfiguration;
import dev.inlay.state.StateClient;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import reactor.core.publisher.Mono;

@ExtendWith(OutputCaptureExtension.class)
@SuppressWarnings({"CheckReturnValue", "ReturnValueIgnored"})
class DiscardedCallTests {

    static class Base {

        @Autowired
        StateClient state;

        void clear(List<String> keys) {
            keys.forEach(state::delete);
        }
    }

    static class Careless extends Base {

        void save() {
            state.save("cart", 1);
        }
    }

    record Announcer(PublishClient events) {

        void announce(List<Integer> orders) {
            orders.forEach(order -> events.publish("pubsub", "orders", order));
        }
    }

    record Careful(StateClient state) {

        Mono<Void> save(List<String> keys) {
            state.blocking().save("cart", 1);
            state.save("cart", 2).block();
            state.get("cart", Integer.class).subscribe();
            keys.forEach(state.blocking()::delete);
            Mono<Void> later = state.delete("cart");
            new StringBuilder().append(keys);
            return later;
        }
    }

    @Test
    void eachCallThatDoesNothingIsReportedWithItsLine(CapturedOutput log) {
        new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(InlayAutoConfiguration.class))
                .withPropertyValues("spring.application.name=shop", "inlay.isolated=true")
                .withUserConfiguration(Careless.class, Announcer.class, Careful.class)
                .run(context -> assertThat(context).hasNotFailed());

        assertThat(log.getAll().lines().filter(line -> line.contains("nobody subscribes")))
                .satisfiesExactly(
                        line -> assertThat(line).containsPattern("StateClient.delete in \\S+Base, line \\d+,"),
                        line -> assertThat(line).contains("StateClient.save", "Careless", "blocking()"),
                        line -> assertThat(line).contains("PublishClient.publish", "Announcer"));
    }
}
