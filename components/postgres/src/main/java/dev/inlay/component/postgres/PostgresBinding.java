package dev.inlay.component.postgres;

import dev.inlay.binding.BindingException;
import dev.inlay.binding.BindingRequest;
import dev.inlay.binding.BindingResponse;
import dev.inlay.binding.OutputBinding;
import dev.inlay.component.InvalidComponentException;
import dev.inlay.error.ErrorMessages;
import dev.inlay.internal.memory.MemoryLimitException;
import dev.inlay.time.Durations;
import dev.inlay.time.TimeSource;
import io.r2dbc.spi.Connection;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** Executes the caller's SQL, in connections of its own. */
final class PostgresBinding implements OutputBinding {

    /** The classes of SQLSTATE that the statement or its data cause, whatever the state of the server. */
    private static final List<String> OF_REQUEST = List.of("0A", "21", "22", "23", "2B", "3F", "42", "44", "P0");

    private static final String OF_LOGIN = "28";

    private final Database database;
    private final long maxResultBytes;
    private final TimeSource time;

    PostgresBinding(Database database, long maxResultBytes, TimeSource time) {
        this.database = database;
        this.maxResultBytes = maxResultBytes;
        this.time = time;
    }

    @Override
    public Mono<Void> init() {
        return database.ping()
                .onErrorMap(
                        error -> error instanceof DatabaseException failure && failure.isOfClass(OF_LOGIN),
                        error -> new InvalidComponentException(ErrorMessages.of(error)));
    }

    @Override
    public List<String> operations() {
        return List.of("exec", "query", "close");
    }

    @Override
    public Mono<BindingResponse> invoke(BindingRequest request) {
        return Mono.defer(() -> {
            if (request.operation().equals("close")) {
                database.closeConnections();
                return Mono.empty();
            }
            BindingStatement statement = BindingStatement.of(request.metadata());
            Instant start = time.now();
            Mono<BindingResponse> result = request.operation().equals("query")
                    ? once(connection -> statement.query(connection, maxResultBytes))
                            .map(rows -> new BindingResponse(rows, Map.of()))
                    : once(statement::exec)
                            .map(rows -> new BindingResponse(new byte[0], Map.of("rows-affected", rows.toString())));
            return result.map(response -> described(response, request.operation(), statement.sql(), start));
        });
    }

    /** The database repeats work that a read-only server has refused, but a script may have committed a part before. */
    private <T> Mono<T> once(Function<Connection, Mono<T>> work) {
        AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();
        return database.inUnchangedSession(connection -> {
                    Throwable earlier = failure.get();
                    return earlier != null
                            ? Mono.<T>error(earlier)
                            : withReset(work.apply(connection), connection).doOnError(failure::set);
                })
                .onErrorMap(DatabaseException.class, PostgresBinding::reported);
    }

    private <T> Mono<T> withReset(Mono<T> work, Connection connection) {
        return database.isPooled()
                ? SessionReset.behindPooler(work, connection, database.transactionSettings())
                : SessionReset.after(work, connection);
    }

    private static Throwable reported(DatabaseException failure) {
        Throwable cause = failure.getCause();
        if (cause instanceof BindingException || cause instanceof MemoryLimitException) {
            return cause;
        }
        return OF_REQUEST.stream().anyMatch(failure::isOfClass)
                ? BindingException.invalidRequest("error executing query: " + failure.getMessage())
                : failure;
    }

    private BindingResponse described(BindingResponse response, String operation, String sql, Instant start) {
        Instant end = time.now();
        Map<String, String> metadata = new HashMap<>(response.metadata());
        metadata.put("operation", operation);
        metadata.put("sql", sql);
        metadata.put("start-time", start.toString());
        metadata.put("end-time", end.toString());
        metadata.put("duration", Durations.format(Duration.between(start, end)));
        return new BindingResponse(response.data(), metadata);
    }

    @Override
    public Mono<Void> ping() {
        return database.ping();
    }

    @Override
    public String address() {
        return database.address();
    }

    @Override
    public Mono<Void> close() {
        return database.close();
    }
}
