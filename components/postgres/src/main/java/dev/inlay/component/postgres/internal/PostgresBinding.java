package dev.inlay.component.postgres.internal;

import dev.inlay.binding.BindingException;
import dev.inlay.binding.BindingRequest;
import dev.inlay.binding.BindingResponse;
import dev.inlay.binding.OutputBinding;
import dev.inlay.component.InvalidComponentException;
import dev.inlay.internal.json.JsonText;
import dev.inlay.internal.memory.BulkLimits;
import dev.inlay.internal.sql.Work;
import dev.inlay.internal.support.Durations;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.time.TimeSource;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** Executes the caller's SQL, in connections of its own. */
final class PostgresBinding implements OutputBinding {

    /** The classes of SQLSTATE that the statement or its data cause, whatever the state of the server. */
    private static final List<String> OF_REQUEST = List.of("0A", "21", "22", "23", "2B", "3F", "42", "44", "P0");

    private static final String OF_LOGIN = "28";
    /** The driver has no other use for this SQLSTATE. */
    private static final String BUFFER_EXCEEDED = "08S01";

    private final Server server;
    private final long maxResultBytes;
    private final TimeSource time;

    PostgresBinding(Server server, long maxResultBytes, TimeSource time) {
        this.server = server;
        this.maxResultBytes = maxResultBytes;
        this.time = time;
    }

    @Override
    public Mono<Void> init() {
        return server.ping()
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
                return server.unchanged().pool().evictAll().then(Mono.empty());
            }
            BindingStatement statement = BindingStatement.of(request.metadata());
            Instant start = time.now();
            Mono<BindingResponse> result = request.operation().equals("query")
                    ? query(statement).map(rows -> new BindingResponse(rows, Map.of()))
                    : once(statement, row -> {})
                            .map(rows -> new BindingResponse(new byte[0], Map.of("rows-affected", rows.toString())));
            return result.map(response -> described(response, request.operation(), statement.sql(), start));
        });
    }

    /** The rows as a JSON array of arrays. Reading stops at the limit. */
    private Mono<byte[]> query(BindingStatement statement) {
        AtomicLong size = new AtomicLong(1);
        return RowStream.<byte[], List<byte[]>>collect(
                        rows -> once(statement, row -> {
                            if (size.addAndGet(row.length + 1L) > maxResultBytes) {
                                throw tooLarge();
                            }
                            rows.accept(row);
                        }),
                        rows -> BulkLimits.collect(rows, row -> row.length))
                .map(JsonText::list);
    }

    private BindingException tooLarge() {
        return BindingException.invalidRequest(
                "the result has more than " + maxResultBytes + " bytes (cure: a LIMIT, or a higher maxResultBytes)");
    }

    /** The database repeats work that a read-only server has refused, but a script may have committed a part before. */
    private Mono<Long> once(BindingStatement statement, Consumer<byte[]> rows) {
        AtomicReference<@Nullable SQLException> failure = new AtomicReference<>();
        Work<Long> work = session -> statement.execute(session, rows);
        return server.unchanged()
                .run(statement.size(), session -> {
                    SQLException earlier = failure.get();
                    if (earlier != null) {
                        throw earlier;
                    }
                    try {
                        return server.isPooled()
                                ? SessionReset.behindPooler(session, server.transactionSettings(), work)
                                : SessionReset.after(session, work);
                    } catch (SQLException e) {
                        failure.set(e);
                        throw e;
                    }
                })
                .onErrorMap(DatabaseException.class, this::reported);
    }

    private Throwable reported(DatabaseException failure) {
        if (failure.has(BUFFER_EXCEEDED)) {
            return BindingException.invalidRequest(
                    "the results of the script take more than a sixth of the heap (cure: a LIMIT, or one statement in each call)");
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
        return server.ping();
    }

    @Override
    public String address() {
        return server.address();
    }

    @Override
    public Mono<Void> close() {
        return server.close();
    }
}
