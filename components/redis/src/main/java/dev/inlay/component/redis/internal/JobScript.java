package dev.inlay.component.redis.internal;

import com.google.protobuf.ByteString;
import dev.inlay.internal.job.store.StoreException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.Stream;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Calls the operations of {@code jobs.lua} for one replica. They fail with {@link StoreException}. Thread-safe. */
final class JobScript {

    /** @param writes the highest count of its writes that Redis has confirmed */
    private record Run(long number, AtomicLong writes) {}

    private record Page<T>(ByteString cursor, T content) {}

    private final ComponentLink link;
    private final List<String> keys;
    private volatile Run run = new Run(0, new AtomicLong());

    /** @param keyOf gives the key of each structure */
    JobScript(ComponentLink link, Function<String, String> keyOf) {
        this.link = link;
        this.keys = Stream.of(
                        "jobs",
                        "data",
                        "names",
                        "queues",
                        "replicas",
                        "runs",
                        "documents",
                        "document-names",
                        "document-expiries")
                .map(keyOf)
                .toList();
    }

    /** Later calls are made for this run, of which Redis has counted so many writes. */
    void continueAs(long number, long writes) {
        run = new Run(number, new AtomicLong(writes));
    }

    Mono<ScriptReply> call(String operation, Object... arguments) {
        return call(operation, List.of(arguments));
    }

    Mono<ScriptReply> call(String operation, List<?> arguments) {
        return link.use(open -> {
                    Run caller = run;
                    List<Object> all = new ArrayList<>(
                            List.of(operation, caller.number(), caller.writes().get()));
                    all.addAll(arguments);
                    return ScriptReply.of(ClusterScripts.JOBS, open, keys, all)
                            .doOnNext(reply -> caller.writes().accumulateAndGet(reply.number(), Math::max));
                })
                .onErrorMap(JobScript::failure);
    }

    private static StoreException failure(Throwable error) {
        Throwable cause = error.getCause();
        return new StoreException(error, cause != null && !RedisFailures.isWithoutEffect(cause));
    }

    /**
     * Calls an operation that takes and returns a cursor, until it reaches the end or the subscriber cancels.
     *
     * @param after the first cursor; no characters for the beginning
     */
    <T> Flux<T> pages(String operation, String after, List<?> arguments, Function<ScriptReply, T> reader) {
        Function<Object, Mono<Page<T>>> page = cursor -> call(
                        operation,
                        Stream.concat(Stream.of(cursor), arguments.stream()).toList())
                .map(reply -> new Page<>(ByteString.copyFrom(reply.bytes()), reader.apply(reply)));
        return page.apply(after)
                .expand(last -> last.cursor().isEmpty()
                        ? Mono.empty()
                        : page.apply(last.cursor().toByteArray()))
                .map(Page::content);
    }

    /** The same for an operation that returns jobs. */
    Flux<RedisJob> jobs(String operation, String after, Object... arguments) {
        return pages(operation, after, List.of(arguments), RedisJob::allOf).concatMapIterable(jobs -> jobs, 1);
    }
}
