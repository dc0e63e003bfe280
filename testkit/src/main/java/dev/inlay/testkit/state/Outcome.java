package dev.inlay.testkit.state;

import dev.inlay.testkit.internal.component.Calls;
import java.util.List;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/**
 * The result of one of several parallel writers.
 *
 * @param writer its number
 * @param failure why it failed; null if it succeeded
 */
record Outcome(int writer, @Nullable Throwable failure) {

    static final int WRITERS = 16;

    /** Makes the call for each writer, all at the same time. */
    static List<Outcome> ofParallel(WriterCall call) {
        return Flux.range(0, WRITERS)
                .flatMap(
                        writer -> Mono.defer(() -> call.by(writer))
                                .subscribeOn(Schedulers.boundedElastic())
                                .thenReturn(new Outcome(writer, null))
                                .onErrorResume(failure -> Mono.just(new Outcome(writer, failure))),
                        WRITERS)
                .collectList()
                .blockOptional(Calls.TIMEOUT)
                .orElseThrow();
    }
}
