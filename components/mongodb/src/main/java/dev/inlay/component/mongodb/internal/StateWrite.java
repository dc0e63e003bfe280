package dev.inlay.component.mongodb.internal;

import com.mongodb.bulk.BulkWriteResult;
import com.mongodb.client.model.DeleteOneModel;
import com.mongodb.client.model.Filters;
import com.mongodb.client.model.UpdateOneModel;
import com.mongodb.client.model.UpdateOptions;
import com.mongodb.client.model.WriteModel;
import dev.inlay.state.Concurrency;
import dev.inlay.state.EtagMismatchException;
import dev.inlay.state.StoreOperation;
import dev.inlay.state.StoreSet;
import java.util.List;
import java.util.UUID;
import org.bson.BsonArray;
import org.bson.BsonDocument;
import org.bson.BsonString;
import org.bson.BsonValue;
import org.bson.RawBsonDocument;
import org.bson.conversions.Bson;
import org.jspecify.annotations.Nullable;

/**
 * A write or delete as one statement, which checks its condition on the server.
 *
 * @param isConditional whether it is rejected if it changes nothing
 */
record StateWrite(
        WriteModel<RawBsonDocument> model,
        boolean isConditional,
        String key,
        @Nullable String etag) {

    /** For the document that an upsert begins with, which has nothing but the key. */
    private static final BsonDocument IS_NEW = BsonDocument.parse("{$eq: ['$$ROOT', {_id: '$_id'}]}");

    static StateWrite of(StoreOperation operation) {
        String key = operation.key();

        String etag = operation.etag();
        Bson filter = etag == null
                ? StateFilters.key(key)
                : StateFilters.alive(Filters.and(StateFilters.key(key), Filters.eq(MongoDocuments.ETAG, etag)));
        if (!(operation instanceof StoreSet set)) {
            return new StateWrite(new DeleteOneModel<>(filter), etag != null, key, etag);
        }
        boolean isFirst = etag == null && set.concurrency() == Concurrency.FIRST_WRITE;
        BsonDocument document = MongoDocuments.expression(set, UUID.randomUUID().toString());
        // An insert would fail on an expired document, and end the transaction that it is a part of.
        BsonValue replacement = isFirst
                ? call(
                        "$cond",
                        call("$or", IS_NEW, call("$not", StateFilters.IS_ALIVE)),
                        document,
                        new BsonString("$$ROOT"))
                : document;
        return new StateWrite(
                new UpdateOneModel<>(
                        filter,
                        List.of(RawValue.encode(new BsonDocument("$replaceWith", replacement))),
                        new UpdateOptions().upsert(etag == null)),
                etag != null || isFirst,
                key,
                etag);
    }

    private static BsonDocument call(String operator, BsonValue... arguments) {
        return new BsonDocument(operator, new BsonArray(List.of(arguments)));
    }

    /** @throws EtagMismatchException if the result, of this statement alone, shows that it was rejected */
    void check(BulkWriteResult result) {
        if (isConditional && !hasChanged(result)) {
            throw new EtagMismatchException(key, etag, null);
        }
    }

    static boolean hasChanged(BulkWriteResult result) {
        return result.getModifiedCount() > 0
                || result.getDeletedCount() > 0
                || !result.getUpserts().isEmpty();
    }
}
