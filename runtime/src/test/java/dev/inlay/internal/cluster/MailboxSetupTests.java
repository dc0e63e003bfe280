package dev.inlay.internal.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.internal.cluster.ClusterSettings.Calls;
import dev.inlay.time.TimeSource;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;

class MailboxSetupTests {

    @Test
    void aBrokenConnectionAtTheStartDoesNotSwitchTheMailboxOff() {
        AtomicInteger attempts = new AtomicInteger();
        Mono<Void> createTable = Mono.defer(() -> attempts.incrementAndGet() == 1
                ? Mono.error(new IllegalStateException("connection reset"))
                : Mono.empty());

        assertThat(MailboxSetup.possibleCalls(Calls.AUTO, createTable, TimeSource.system())
                        .block())
                .isEqualTo(Calls.AUTO);
    }
}
