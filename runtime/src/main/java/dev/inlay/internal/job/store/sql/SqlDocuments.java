package dev.inlay.internal.job.store.sql;

import dev.inlay.internal.job.model.DocumentStore;
import dev.inlay.internal.job.model.KeyRange;
import dev.inlay.internal.job.model.Micros;
import dev.inlay.internal.sql.Row;
import dev.inlay.internal.sql.Work;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * Documents as rows of the table of jobs, so that they need no migration, which a database user may have no right to make. Their keys
 * follow those of all jobs, where no release looks for one. Their queue is {@code document}, and {@code due_at} is their expiry.
 *
 * <p>Replicas write the same documents, so their shared transactions could deadlock. Only SQLite, which has one writer, uses these.
 */
record SqlDocuments(JobScope scope, JobDialect dialect, JobWriter writes, JobReader reads) implements DocumentStore {

    private static final String QUEUE = "document";

    private String stored(String key) {
        return scope.stored(scope.afterAllKeys() + key);
    }

    @Override
    public Mono<List<Document>> read(KeyRange range, int limit) {
        String sql = "select job_key, data from " + scope.jobs() + JobRows.IN_RANGE + " order by job_key limit ?";
        return reads.read(
                session -> session.query(sql, this::document, stored(range.from()), stored(range.to()), limit));
    }

    private Document document(Row row) {
        return new Document(
                scope.key(row, "job_key").substring(scope.afterAllKeys().length()),
                new String(row.require("data", byte[].class), StandardCharsets.UTF_8));
    }

    @Override
    public Mono<Boolean> write(String key, @Nullable String expected, String content, Instant expiry) {
        byte[] data = content.getBytes(StandardCharsets.UTF_8);
        JobUpdate update = expected == null || expected.isEmpty()
                ? new JobUpdate(
                        expected == null ? dialect.upsert() : dialect.insertIfAbsent(), () -> row(key, data, expiry))
                : new JobUpdate(
                        "update " + scope.jobs() + " set data = ?, due_at = ? where job_key = ? and data = ?",
                        () -> new Object[] {
                            data, Micros.of(expiry), stored(key), expected.getBytes(StandardCharsets.UTF_8)
                        });
        return (scope.isShared() ? reads.updateAlone(update::execute) : writes.update(update, data.length))
                .map(changed -> changed > 0);
    }

    private Object[] row(String key, byte[] data, Instant expiry) {
        return new Object[] {stored(key), 0L, 0, 0, scope.stored(QUEUE), Micros.of(expiry), 0L, 0L, new byte[0], data};
    }

    /** In the order of the keys, so that two replicas do not deadlock. */
    @Override
    public Mono<Void> writeAll(List<Document> documents, Instant expiry) {
        List<@Nullable Object[]> rows = new ArrayList<>();
        documents.stream()
                .sorted(Comparator.comparing(Document::key))
                .forEach(each -> rows.add(row(each.key(), each.content().getBytes(StandardCharsets.UTF_8), expiry)));
        Work<Long> write = session -> (long) session.batch(dialect.upsert(), rows).length;
        return (scope.isShared() ? reads.updateAlone(session -> session.transaction(write)) : writes.transaction(write))
                .then();
    }

    @Override
    public Mono<Void> delete(KeyRange range) {
        return delete(JobRows.IN_RANGE, stored(range.from()), stored(range.to()));
    }

    @Override
    public Mono<Void> expire(Instant now) {
        return delete(" where queue = ? and due_at <= ?", scope.stored(QUEUE), Micros.of(now));
    }

    private Mono<Void> delete(String condition, Object... parameters) {
        Work<Long> delete = session -> dialect.delete(session, condition, parameters);
        return (scope.isShared() ? reads.updateAlone(delete) : writes.transaction(delete)).then();
    }
}
