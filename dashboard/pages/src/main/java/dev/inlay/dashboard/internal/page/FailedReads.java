package dev.inlay.dashboard.internal.page;

import dev.inlay.dashboard.internal.instance.RuntimeApiException;
import dev.inlay.internal.support.ErrorMessages;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import reactor.core.publisher.Mono;

/** The parts of one page that could not be read, and must not look as if they were empty. Thread-safe. */
final class FailedReads {

    /** Without an error code, they come from the router or from the API rules. */
    private static final Set<Integer> MISSING_ROUTES = Set.of(403, 404, 405);

    /** Dapr's sidecar takes an unknown route for a service invocation. */
    private static final Set<String> MISSING_FEATURES = Set.of("ERR_DIRECT_INVOKE", "ERR_STATE_STORE_NOT_SUPPORTED");

    private final String link;
    private final List<Problem> problems = new CopyOnWriteArrayList<>();

    /** @param link the page with details */
    FailedReads(String link) {
        this.link = link;
    }

    /**
     * Empty after an error.
     *
     * @param part in words, as {@code The reminders}
     */
    <T> Mono<T> attempt(String part, Mono<T> read) {
        return ifOffered(read)
                .doOnError(error -> problems.add(new Problem(part + " cannot be read", ErrorMessages.of(error), link)))
                .onErrorComplete();
    }

    List<Problem> problems() {
        return problems.stream().distinct().toList();
    }

    /** Empty if the feature is {@linkplain #isNotOffered not offered}. Any other error remains. */
    static <T> Mono<T> ifOffered(Mono<T> read) {
        return read.onErrorComplete(FailedReads::isNotOffered);
    }

    /** Whether the runtime or its scheduler lacks the feature, or does not offer it to the dashboard. Only then may a page fall back silently. */
    private static boolean isNotOffered(Throwable error) {
        return error instanceof ApplicationApi.MissingRouteException
                || (error instanceof RuntimeApiException refusal
                        && ((refusal.code().isEmpty() && MISSING_ROUTES.contains(refusal.status()))
                                || MISSING_FEATURES.contains(refusal.code())
                                || lacksScheduler(refusal)
                                || hasDaprsScheduler(refusal)));
    }

    /** A runtime tells this only in the message. */
    private static boolean hasDaprsScheduler(Throwable error) {
        return String.valueOf(error.getMessage()).contains("(cure: Inlay's scheduler, of this release or a later one)");
    }

    /** Dapr's API has no code for an application without a scheduler. */
    static boolean lacksScheduler(Throwable error) {
        return String.valueOf(error.getMessage()).contains("scheduler clients are disabled");
    }
}
