package dev.inlay.component.mongodb.internal;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import com.mongodb.ConnectionString;
import com.mongodb.MongoClientSettings;
import com.mongodb.MongoNamespace;
import com.mongodb.ReadConcern;
import com.mongodb.ReadConcernLevel;
import com.mongodb.WriteConcern;
import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentMetadata;
import dev.inlay.component.InvalidComponentException;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What a manifest says.
 *
 * @param writeConcern null to take that of the connection string
 * @param readConcern the same
 * @param timeout for each operation, with its wait for a server and its retries
 */
record MongoMetadata(
        MongoUrl url,
        MongoNamespace namespace,
        @Nullable WriteConcern writeConcern,
        @Nullable ReadConcern readConcern,
        Duration timeout) {

    static MongoMetadata of(ComponentContext context) {
        ComponentMetadata metadata = context.metadata();
        Duration timeout = metadata.duration("operationTimeout", Duration.ZERO);
        if (timeout.compareTo(Duration.ofMillis(10)) < 0 || timeout.compareTo(Duration.ofDays(1)) > 0) {
            throw new InvalidComponentException("metadata field 'operationTimeout' is '"
                    + metadata.get("operationTimeout") + "' (expected: from 10ms to 24h, as 5s)");
        }
        MongoNamespace namespace = namespace(metadata);
        String level = metadata.find("readConcern");
        return new MongoMetadata(
                MongoUrl.of(context, namespace.getDatabaseName()),
                namespace,
                writeConcern(metadata.find("writeConcern")),
                level == null ? null : new ReadConcern(ReadConcernLevel.fromString(level)),
                timeout);
    }

    private static MongoNamespace namespace(ComponentMetadata metadata) {
        String database =
                Objects.requireNonNullElse(metadata.find("databaseName"), MongoStateStoreFactory.DEFAULT_DATABASE);
        try {
            return new MongoNamespace(
                    database,
                    Objects.requireNonNullElse(
                            metadata.find("collectionName"), MongoStateStoreFactory.DEFAULT_COLLECTION));
        } catch (IllegalArgumentException e) {
            throw new InvalidComponentException("metadata field 'databaseName' is '" + database
                    + "' (expected: a name without spaces and without / \\ . \")");
        }
    }

    private static @Nullable WriteConcern writeConcern(@Nullable String members) {
        if (members == null) {
            return null;
        }
        if (!members.matches("majority|[1-9]\\d?")) {
            throw new InvalidComponentException("metadata field 'writeConcern' is '" + members
                    + "' (expected: majority, or a number of members from 1)");
        }
        return members.equals("majority") ? WriteConcern.MAJORITY : new WriteConcern(Integer.parseInt(members));
    }

    /** Asks DNS and reads files, so it must not be called on an event loop. */
    MongoClientSettings settings() {
        ConnectionString string = url.parse();
        // Shorter than the operation's, so that the driver can say why it has no server.
        long wait = timeout.toMillis() * 4 / 5;
        return MongoClientSettings.builder()
                .applicationName("inlay")
                .applyToClusterSettings(cluster -> cluster.serverSelectionTimeout(wait, MILLISECONDS))
                .applyToConnectionPoolSettings(pool -> pool.maxWaitTime(wait, MILLISECONDS))
                // Frees a connection whose operation has timed out.
                .applyToSocketSettings(socket -> socket.readTimeout(timeout.toMillis() * 2, MILLISECONDS))
                .applyConnectionString(string)
                .applyToSslSettings(url.tls()::apply)
                .writeConcern(effectiveWriteConcern(string.getWriteConcern()))
                .readConcern(
                        readConcern != null
                                ? readConcern
                                : Objects.requireNonNullElse(string.getReadConcern(), ReadConcern.LOCAL))
                .build();
    }

    /** Every write is acknowledged, because ETags need the reply. By default, no failover can undo it. */
    private WriteConcern effectiveWriteConcern(@Nullable WriteConcern ofString) {
        boolean namesMembers = ofString != null && ofString.getWObject() != null && ofString.isAcknowledged();
        WriteConcern members = writeConcern != null
                ? writeConcern
                : ofString != null && namesMembers ? ofString : WriteConcern.MAJORITY;
        return durable(members);
    }

    WriteConcern durable(WriteConcern members) {
        return members.withJournal(true).withWTimeout(timeout.toMillis(), MILLISECONDS);
    }
}
