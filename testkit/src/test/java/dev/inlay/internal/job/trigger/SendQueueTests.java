package dev.inlay.internal.job.trigger;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Any;
import dev.inlay.internal.job.model.Trigger;
import dev.inlay.testkit.internal.job.TestJobs;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class SendQueueTests {

    private static final int MIB = 1 << 20;

    private final SendBudget budget = new SendBudget(7 * MIB);

    /** The names of the triggers of each load. */
    private final List<String> loads = new ArrayList<>();

    /** A connection that is busy after each trigger, until its application has read it. */
    private final class Connection implements Outlet {

        private final SendQueue outbox = new SendQueue(
                this,
                budget,
                (triggers, result) -> {
                    loads.add(
                            triggers.stream().map(each -> each.job().getName()).collect(Collectors.joining("+")));
                    result.accept(Collections.nCopies(triggers.size(), Optional.of(Any.getDefaultInstance())));
                },
                (outlet, delivery, data) -> outlet.send(delivery, data.orElseThrow()));
        private boolean isReady = true;

        Connection(int dataBytes, String... names) {
            for (String name : names) {
                Trigger plain = TestJobs.trigger(name, TestJobs.ofApp("shop"), Instant.EPOCH);
                Trigger trigger = new Trigger(plain.key(), 1, plain.target(), plain.progress(), plain.job(), dataBytes);
                outbox.add(new TriggerDelivery(1, 1, trigger, Instant.EPOCH, Set.of()));
            }
            outbox.flush();
        }

        void read() {
            isReady = true;
            outbox.flush();
        }

        @Override
        public boolean isReady() {
            return isReady;
        }

        @Override
        public void send(TriggerDelivery delivery, Any data) {
            isReady = false;
        }

        @Override
        public void close() {}
    }

    @Test
    void aBatchEndsAtItsLimitOfBytes() {
        new Connection(50_000, "a", "b", "c").read();

        assertThat(loads).containsExactly("a+b", "c");
    }

    @Test
    void connectionsTakeTurnsWithinTheBudget() {
        Connection first = new Connection(3 * MIB, "a1", "a2");
        Connection second = new Connection(3 * MIB, "b1", "b2");
        Connection third = new Connection(3 * MIB, "c1", "c2");
        assertThat(loads).containsExactly("a1", "b1");

        List.of(first, second, third, first).forEach(Connection::read);

        assertThat(loads).containsExactly("a1", "b1", "c1", "a2", "b2", "c2");
    }

    @Test
    void aStalledConnectionDelaysNoSmallTriggersAndReturnsItsBytesWhenItEnds() {
        Connection stalled = new Connection(10 * MIB, "larger than the budget");
        Connection gone = new Connection(MIB, "gone");
        Connection waiting = new Connection(MIB, "large");
        new Connection(100, "small").read();
        waiting.read();
        assertThat(loads).containsExactly("larger than the budget", "small");

        gone.outbox.close();
        stalled.outbox.close();

        assertThat(loads).endsWith("small", "large");
    }

    @Test
    void aConnectionThatIsNotReadFor30SecondsIsReportedOnceUntilItIsReadAgain() {
        Connection connection = new Connection(3 * MIB, "a", "b");
        assertThat(warnings(connection, 0, 29)).isEmpty();
        assertThat(warnings(connection, 30, 100)).singleElement().asString().contains("shop", "30 s", "3072 KiB");

        connection.read();
        assertThat(warnings(connection, 101, 130)).isEmpty();
        assertThat(warnings(connection, 131, 131)).hasSize(1);

        connection.read();
        assertThat(warnings(connection, 132, 200)).isEmpty();
    }

    private static List<String> warnings(Connection connection, long firstSecond, long lastSecond) {
        List<String> warnings = new ArrayList<>();
        for (long second = firstSecond; second <= lastSecond; second++) {
            connection.outbox.checkStalled(TimeUnit.SECONDS.toNanos(second), warnings::add);
        }
        return warnings;
    }
}
