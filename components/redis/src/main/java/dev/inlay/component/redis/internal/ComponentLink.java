package dev.inlay.component.redis.internal;

import dev.inlay.component.ComponentContext;
import dev.inlay.error.CommonError;
import dev.inlay.internal.format.NewerFormatException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** A connection of a component that only runs scripts, from its initialization until it is closed. Thread-safe. */
final class ComponentLink {

    private final ComponentContext context;
    private final ApplicationRedis application;
    private final RedisConnectionSettings settings;
    private final RedisFailures failures;
    private final AtomicReference<@Nullable RedisConnection> connection = new AtomicReference<>();

    ComponentLink(ComponentContext context, ApplicationRedis application) {
        this.context = context;
        this.application = application;
        this.settings = application.settings(context);
        this.failures = new RedisFailures(context.displayName(), settings);
    }

    /** For a second connection of the same component. */
    ComponentLink(ComponentLink first) {
        this.context = first.context;
        this.application = first.application;
        this.settings = first.settings;
        this.failures = first.failures;
    }

    RedisConnectionSettings settings() {
        return settings;
    }

    /**
     * Connects to a server that accepts writes.
     *
     * @param scripts reads the scripts from their files, which an event loop must not do
     * @param check must succeed before the connection is used
     */
    Mono<Void> open(Supplier<LuaScript> scripts, Function<RedisConnection, Mono<?>> check) {
        return Mono.fromSupplier(scripts)
                .subscribeOn(Schedulers.boundedElastic())
                .flatMap(read ->
                        RedisConnection.open(settings, application.resources(context, settings), context.time()))
                .flatMap(opened -> opened.probeWrites()
                        .then(check.apply(opened))
                        .doOnSuccess(checked -> connection.set(opened))
                        .onErrorResume(error -> opened.close().then(Mono.error(error))))
                .onErrorMap(error -> !(error instanceof NewerFormatException), failures::notConnected)
                .then();
    }

    /** Connects with the client of an open link, which must be closed after this one. A failure closes that link, too. */
    Mono<Void> openBeside(ComponentLink first) {
        return Mono.fromSupplier(first.connection::get)
                .flatMap(open -> open.openAnother(settings).subscribeOn(Schedulers.boundedElastic()))
                .doOnNext(connection::set)
                .onErrorResume(error -> first.close().then(Mono.error(failures.notConnected(error))))
                .then();
    }

    /** Runs an operation. Its failures are those of {@link RedisFailures#of}. */
    <T> Mono<T> use(Function<RedisConnection, Mono<T>> work) {
        return Mono.defer(() -> {
            RedisConnection open = connection.get();
            return open == null
                    ? Mono.error(failures.notOpen(CommonError.INTERNAL))
                    : work.apply(open).onErrorMap(error -> failures.of(CommonError.INTERNAL, error));
        });
    }

    Mono<Void> close() {
        return Mono.defer(() -> Mono.justOrEmpty(connection.getAndSet(null))).flatMap(RedisConnection::close);
    }
}
