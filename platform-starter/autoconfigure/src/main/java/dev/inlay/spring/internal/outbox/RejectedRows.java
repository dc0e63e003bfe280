package dev.inlay.spring.internal.outbox;

import dev.inlay.internal.encryption.Keyring;
import dev.inlay.spring.internal.report.UndeliveredMessages;
import dev.inlay.spring.internal.transaction.SqlDatabase;
import java.time.Instant;
import java.util.List;
import java.util.function.BiFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * The rejected rows of all databases. An id has the id of the row and a hash of what never changes in it. So it means the same row to every
 * instance, in whichever order that has the databases.
 */
record RejectedRows(List<OutboxRelay> relays) implements UndeliveredMessages {

    private static final Pattern ID = Pattern.compile("(\\d{1,18})-[0-9a-f]{1,8}");

    static Message message(SqlDatabase.Row row) {
        String destination = row.text("pubsub");
        String topic = row.text("topic");
        String key = row.text("message_key");
        long created = row.number("created_at");
        // Java specifies these hash codes, so all instances agree on them.
        int hash = List.of(destination, topic, key, created).hashCode();
        return new Message(
                row.number("id") + "-" + Integer.toHexString(hash),
                destination,
                topic,
                key,
                Instant.ofEpochMilli(created),
                row.text("reason"),
                row.number("rejected") == 2);
    }

    static Message readable(Message stored, Keyring keys) {
        return new Message(
                stored.id(),
                stored.destination(),
                stored.topic(),
                stored.key(),
                stored.created(),
                keys.decryptIfPossible(stored.reason()),
                stored.isDeadLetter());
    }

    @Override
    public Flux<Message> list() {
        // The counts name the destinations, without which the query could not use the index.
        return Flux.fromIterable(relays)
                .concatMap(relay -> Flux.fromIterable(relay.groups())
                        .filter(OutboxTable.Group::isRejected)
                        .map(OutboxTable.Group::pubsub)
                        .distinct()
                        .concatMap(relay.table()::undelivered));
    }

    @Override
    public Mono<Boolean> redeliver(String id) {
        return change(id, OutboxTable::redeliverDeadLetter);
    }

    @Override
    public Mono<Boolean> discard(String id) {
        return change(id, OutboxTable::deleteRejected);
    }

    private Mono<Boolean> change(String id, BiFunction<OutboxTable, Long, Mono<Long>> statement) {
        Matcher parts = ID.matcher(id);
        if (!parts.matches()) {
            return Mono.just(false);
        }
        long row = Long.parseLong(parts.group(1));
        return Flux.fromIterable(relays)
                .filter(relay -> !relay.isTableMissing())
                .map(OutboxRelay::table)
                // A database that is down does not hide a row of another one.
                .concatMapDelayError(table -> table.findUndelivered(row)
                        .filter(message -> message.id().equals(id))
                        .map(message -> table))
                .next()
                .flatMap(table -> statement.apply(table, row))
                .map(rows -> rows > 0)
                .defaultIfEmpty(false);
    }
}
