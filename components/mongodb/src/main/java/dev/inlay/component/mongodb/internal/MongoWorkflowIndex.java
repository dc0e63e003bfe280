package dev.inlay.component.mongodb.internal;

import static dev.inlay.component.mongodb.internal.MongoDocuments.ID;

import com.mongodb.ReadPreference;
import com.mongodb.WriteConcern;
import com.mongodb.client.model.BulkWriteOptions;
import com.mongodb.client.model.Filters;
import com.mongodb.client.model.IndexModel;
import com.mongodb.client.model.Indexes;
import com.mongodb.client.model.Projections;
import com.mongodb.client.model.ReplaceOneModel;
import com.mongodb.client.model.Sorts;
import com.mongodb.client.model.UpdateOneModel;
import com.mongodb.client.model.UpdateOptions;
import com.mongodb.client.model.Updates;
import com.mongodb.client.model.WriteModel;
import com.mongodb.reactivestreams.client.MongoCollection;
import dev.inlay.error.CommonError;
import dev.inlay.internal.format.NewerFormatException;
import dev.inlay.internal.state.IndexUnusableException;
import dev.inlay.internal.state.WorkflowFilter;
import dev.inlay.internal.state.WorkflowIndex;
import dev.inlay.internal.state.WorkflowRow;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.bson.Document;
import org.bson.conversions.Bson;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * The index of workflows in a collection beside that of the state, with a document for each. Times are microseconds since 1970. A tombstone
 * has {@code purgedAt} instead of the fields of a row.
 */
record MongoWorkflowIndex(MongoConnection connection, MongoMetadata metadata, String app) implements WorkflowIndex {

    private static final int FORMAT = 1;
    private static final long READ_BYTES = 8 << 10;

    private static final String APP = "app";
    private static final String INSTANCE = "instanceId";
    private static final String REVISION = "revision";
    private static final String NAME = "name";
    private static final String VERSION = "version";
    private static final String STATUS = "status";
    private static final String CREATED = "createdAt";
    private static final String UPDATED = "updatedAt";
    private static final String PURGED = "purgedAt";
    private static final String TAGS = "tags";
    private static final String TERMS = "terms";

    /** Creates the indexes of the collection. */
    Mono<WorkflowIndex> open() {
        Mono<Document> checked = this.<Document>call(
                        0,
                        collection -> collection.find(Filters.eq(ID, "format")).first())
                .doOnNext(format -> NewerFormatException.checkDocument("the collection " + name(), format, FORMAT))
                .onErrorMap(NewerFormatException.class, IndexUnusableException::new);
        List<IndexModel> indexes = List.of(
                new IndexModel(Indexes.ascending(APP, CREATED, INSTANCE)),
                new IndexModel(Indexes.ascending(APP, NAME, CREATED, INSTANCE)),
                new IndexModel(Indexes.ascending(APP, STATUS, CREATED, INSTANCE)),
                new IndexModel(Indexes.ascending(APP, TERMS, CREATED, INSTANCE)),
                new IndexModel(Indexes.ascending(APP, PURGED)));
        return checked.then(this.<Void>call(
                        0,
                        collection ->
                                Flux.from(collection.createIndexes(indexes)).then()))
                .thenReturn(this);
    }

    private String name() {
        return metadata.namespace().getCollectionName() + "_workflows";
    }

    /** A failover must not undo a write for which no guard is left, and a revision must be the current one. */
    private <T> Mono<T> call(long bytes, Function<MongoCollection<Document>, Publisher<? extends T>> operation) {
        return connection
                .<T>call(
                        CommonError.INTERNAL,
                        bytes,
                        state -> operation.apply(connection
                                .collection(name())
                                .withWriteConcern(metadata.durable(WriteConcern.MAJORITY))
                                .withReadPreference(ReadPreference.primary())))
                .onErrorMap(MongoFailures::isUnauthorized, IndexUnusableException::new);
    }

    private String key(String instanceId) {
        return app + "||" + instanceId;
    }

    @Override
    public Mono<Map<String, Long>> revisions(List<String> instanceIds) {
        Bson filter = Filters.in(ID, instanceIds.stream().map(this::key).toList());
        return call(
                READ_BYTES,
                collection -> Flux.from(collection.find(filter).projection(Projections.include(INSTANCE, REVISION)))
                        .collectMap(found -> found.getString(INSTANCE), found -> found.getLong(REVISION)));
    }

    @Override
    public Mono<Set<Long>> write(List<Change> changes, Instant now) {
        List<WriteModel<Document>> writes =
                changes.stream().map(change -> model(change, now)).toList();
        Mono<Integer> count = call(
                changes.stream().mapToLong(Change::bytes).sum(),
                collection -> Mono.from(collection.bulkWrite(writes, new BulkWriteOptions().ordered(false)))
                        .map(result ->
                                result.getModifiedCount() + result.getUpserts().size()));
        // The result does not say which ones have missed.
        return count.flatMap(applied -> applied == changes.size()
                ? Mono.just(changes.stream().map(Change::revision).collect(Collectors.toSet()))
                : revisions(changes.stream().map(Change::instanceId).toList())
                        .map(stored -> changes.stream()
                                .filter(change -> Objects.equals(stored.get(change.instanceId()), change.revision()))
                                .map(Change::revision)
                                .collect(Collectors.toSet())));
    }

    private WriteModel<Document> model(Change change, Instant now) {
        Bson id = Filters.eq(ID, key(change.instanceId()));
        Document document = encode(change, now);
        return change.expected() == ABSENT
                ? new UpdateOneModel<>(id, Updates.setOnInsert(document), new UpdateOptions().upsert(true))
                : new ReplaceOneModel<>(Filters.and(id, Filters.eq(REVISION, change.expected())), document);
    }

    private Document encode(Change change, Instant now) {
        Document document =
                new Document(APP, app).append(INSTANCE, change.instanceId()).append(REVISION, change.revision());
        WorkflowRow row = change.row();
        if (row == null) {
            return document.append(PURGED, WorkflowRow.micros(now));
        }
        // Not as names of fields, in which dots and dollar signs have a meaning.
        List<Document> tags = row.tags().entrySet().stream()
                .map(tag -> new Document("key", tag.getKey()).append("value", tag.getValue()))
                .toList();
        return document.append(NAME, row.name())
                .append(VERSION, row.version())
                .append(STATUS, row.status())
                .append(CREATED, WorkflowRow.micros(row.createdAt()))
                .append(UPDATED, WorkflowRow.micros(row.updatedAt()))
                .append(TAGS, tags)
                .append(TERMS, row.tagTerms());
    }

    private static WorkflowRow decode(Document document) {
        Map<String, String> tags = new HashMap<>();
        document.getList(TAGS, Document.class).forEach(tag -> tags.put(tag.getString("key"), tag.getString("value")));
        return new WorkflowRow(
                document.getString(INSTANCE),
                document.getString(NAME),
                document.getString(VERSION),
                document.getString(STATUS),
                WorkflowRow.instant(document.getLong(CREATED)),
                WorkflowRow.instant(document.getLong(UPDATED)),
                tags);
    }

    @Override
    public Mono<List<WorkflowRow>> find(WorkflowFilter filter, int limit) {
        long before = filter.before().micros();
        List<Bson> conditions = new ArrayList<>(List.of(
                Filters.eq(APP, app),
                Filters.gte(CREATED, filter.fromMicros()),
                Filters.lte(CREATED, before),
                Filters.or(
                        Filters.lt(CREATED, before),
                        Filters.lt(INSTANCE, filter.before().instanceId()))));
        if (filter.name() != null) {
            conditions.add(Filters.eq(NAME, filter.name()));
        }
        if (!filter.statuses().isEmpty()) {
            conditions.add(Filters.in(STATUS, filter.statuses()));
        }
        filter.tags().forEach(tag -> conditions.add(Filters.eq(TERMS, tag)));
        return call(
                READ_BYTES,
                collection -> Flux.from(collection
                                .find(Filters.and(conditions))
                                .sort(Sorts.descending(CREATED, INSTANCE))
                                .limit(limit)
                                .maxTime(metadata.timeout().toMillis(), TimeUnit.MILLISECONDS))
                        .map(MongoWorkflowIndex::decode)
                        .collectList());
    }

    @Override
    public Mono<Void> deleteTombstones(Instant before) {
        Bson old = Filters.and(Filters.eq(APP, app), Filters.lt(PURGED, WorkflowRow.micros(before)));
        Mono<List<String>> found = call(
                READ_BYTES,
                collection -> Flux.from(collection
                                .find(old)
                                .projection(Projections.include(ID))
                                .limit(MAX_BATCH))
                        .map(tombstone -> tombstone.getString(ID))
                        .collectList());
        return found.filter(keys -> !keys.isEmpty())
                .flatMap(keys -> this.<Object>call(
                        READ_BYTES, collection -> collection.deleteMany(Filters.and(Filters.in(ID, keys), old))))
                .then();
    }
}
