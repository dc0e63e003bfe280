package dev.inlay.internal.workflow.typed.activity;

import dev.inlay.internal.call.MethodAdvice;
import dev.inlay.internal.support.BlockingCalls;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import reactor.core.Exceptions;
import reactor.core.publisher.Mono;

/**
 * The exactly-once transaction of a blocking attempt. It begins where the method's own would, so advice with a higher precedence is outside
 * of it, and may run it several times or not at all.
 *
 * @param writer converts a result to JSON
 * @param reader converts the result that an earlier attempt has committed
 */
record AttemptTransaction(
        ExactlyOnce transactions,
        Attempt attempt,
        int taskId,
        Function<@Nullable Object, String> writer,
        Function<String, @Nullable Object> reader)
        implements MethodAdvice.Around {

    @Override
    public @Nullable Object apply(Callable<@Nullable Object> rest) throws Exception {
        Map<String, @Nullable Object> byJson = new HashMap<>();
        Mono<String> code = Mono.fromCallable(() -> {
            Object result = whole(rest);
            String json = writer.apply(result);
            byJson.put(json, result);
            return json;
        });
        try {
            String committed = Objects.requireNonNull(BlockingCalls.await(
                    transactions.run(attempt.idempotencyKey(), taskId, attempt.timeout(), code),
                    "an activity in a JDBC transaction",
                    "R2DBC"));
            return byJson.containsKey(committed) ? byJson.get(committed) : reader.apply(committed);
        } catch (RuntimeException e) {
            throw Exceptions.unwrap(e) instanceof Exception thrown ? thrown : e;
        }
    }

    /** A method that has caught its interrupt may return with half of its work. */
    private @Nullable Object whole(Callable<@Nullable Object> rest) throws Exception {
        try {
            Object result = attempt.isOver() ? null : rest.call();
            if (attempt.isOver()) {
                throw Attempt.over();
            }
            return result;
        } finally {
            // The interrupt must not break the rollback.
            if (attempt.isOver()) {
                Thread.interrupted();
            }
        }
    }
}
