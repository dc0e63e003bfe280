package dev.inlay.component.postgres.internal;

import dev.inlay.internal.support.DetachedScheduler;
import dev.inlay.internal.time.Handoff;
import java.util.function.Consumer;
import java.util.function.Function;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Collects rows while a connection still reads them, so that a limit on their size can end the statement. */
final class RowStream {

    /** Ends the work when its rows are no longer wanted. */
    private static final class Cancelled extends RuntimeException {

        private static final long serialVersionUID = 1;
    }

    private RowStream() {}

    /**
     * @param call runs the statement, and gives each row to the consumer
     * @param collect must request all rows at once
     */
    static <T, R> Mono<R> collect(Function<Consumer<T>, Mono<?>> call, Function<Flux<T>, Mono<R>> collect) {
        Flux<T> rows = Flux.create(sink -> {
            Consumer<T> next = row -> {
                if (sink.next(row).isCancelled()) {
                    throw new Cancelled();
                }
            };
            sink.onDispose(call.apply(next).subscribe(null, sink::error, sink::complete));
        });
        // The failure of a limit arises on the thread of the connection.
        return Handoff.fromIo(collect.apply(rows), DetachedScheduler.INSTANCE);
    }
}
