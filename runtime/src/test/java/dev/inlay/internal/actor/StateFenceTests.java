package dev.inlay.internal.actor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.state.StateValue;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The rules, applied to one value instead of a store. */
class StateFenceTests {

    private final StateFence first = new StateFence("first");
    private final StateFence second = new StateFence("second");
    private @Nullable StateValue stored;
    private boolean isServer;

    private void claim(StateFence fence) {
        stored = fence.newName();
        fence.claimed(stored, isServer);
    }

    private boolean change(StateFence fence) {
        StateFence.Attempt attempt = fence.begin(false);
        boolean isExecuted = execute(attempt);
        if (isExecuted) {
            fence.succeeded(attempt);
        }
        return isExecuted;
    }

    /** What a store does. */
    private boolean execute(StateFence.Attempt attempt) {
        if (stored == null || !Arrays.equals(stored.bytes(), attempt.expected().bytes())) {
            return false;
        }
        stored = attempt.replacement() == null ? stored : attempt.replacement();
        return true;
    }

    @Test
    void anActivationKeepsItsNameWhileAllGoesWell() {
        claim(first);
        StateValue name = stored;
        assertThat(change(first)).isTrue();
        assertThat(change(first)).isTrue();
        assertThat(stored).isSameAs(name);
    }

    @Test
    void anActivationCannotWriteAfterAServerHasLostOneOfItsChanges() {
        isServer = true;
        claim(first);
        for (int i = 0; i < 8; i++) {
            change(first);
        }
        StateValue onStandby = stored;
        assertThat(change(first)).isTrue();

        stored = onStandby;

        assertThat(change(first)).isFalse();
        assertThat(first.isKept(stored, first.lastChange())).isFalse();
    }

    @Test
    void concurrentChangesDoNotLookLikeALoss() {
        isServer = true;
        claim(first);
        long before = first.lastChange();
        StateFence.Attempt slow = first.begin(false);
        change(first);
        assertThat(execute(slow)).isFalse();
        StateValue read = stored;
        change(first);

        assertThat(first.isKept(read, before)).isTrue();
        assertThat(change(first)).isTrue();
    }

    @Test
    void anActivationCannotWriteAfterAnotherOneHasClaimedThePlace() {
        claim(first);
        claim(second);
        assertThat(change(first)).isFalse();
        assertThat(first.isKept(stored, first.lastChange())).isFalse();
        assertThat(change(second)).isTrue();
    }

    @Test
    void aChangeThatIsExecutedLateIsRejectedAfterItsRepetition() {
        claim(first);
        StateFence.Attempt late = first.begin(false);
        first.uncertain();
        assertThat(first.isUncertain()).isTrue();
        assertThat(change(first)).isTrue();
        assertThat(first.isUncertain()).isFalse();
        assertThat(execute(late)).isFalse();
    }

    @Test
    void anActivationFindsItsNewNameIfTheReplyToItsRepetitionWasLost() {
        claim(first);
        first.begin(false);
        first.uncertain();
        assertThat(execute(first.begin(false))).isTrue();
        assertThat(change(first)).as("expects the old name").isFalse();
        assertThat(first.isKept(stored, first.lastChange())).isTrue();
        assertThat(change(first)).isTrue();
    }
}
