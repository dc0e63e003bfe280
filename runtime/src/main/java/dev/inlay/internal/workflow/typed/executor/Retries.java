package dev.inlay.internal.workflow.typed.executor;

import dev.inlay.internal.workflow.typed.history.Journal;
import java.util.LinkedHashSet;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** What the calls of activities in one run know together about their retries. Only for the code of the workflow. */
final class Retries {

    /** The first attempts stay in the history, where they show what has gone wrong. */
    private static final int MAX_APPENDED_BYTES = 64 << 10;

    private final Journal journal;
    private final ExecutorVersion version;

    /** Those that count as stalled by now. */
    final Set<ActivityCall> stalled = new LinkedHashSet<>();

    private long bytes;

    Retries(Journal journal, ExecutorVersion version) {
        this.journal = journal;
        this.version = version;
    }

    void add(long bytesOfAttempt) {
        bytes += bytesOfAttempt;
    }

    /** The history has a retry that has overwritten another task. */
    void replayOverwriting() {
        bytes += MAX_APPENDED_BYTES;
    }

    boolean canOverwrite() {
        return version.overwritesRetries();
    }

    /** Decides whether the next task of a call overwrites this one. A suspension may have stored its result already. */
    boolean overwrites(int taskId) {
        return canOverwrite() && bytes >= MAX_APPENDED_BYTES && journal.events().hasFreshResult(taskId);
    }

    /** Why the workflow is shown as stalled, although it goes on; null if it is not. */
    @Nullable String stall() {
        return stalled.isEmpty()
                ? null
                : stalled.stream()
                        .map(ActivityCall::stall)
                        .filter(Objects::nonNull)
                        .findFirst()
                        .orElse(null);
    }
}
