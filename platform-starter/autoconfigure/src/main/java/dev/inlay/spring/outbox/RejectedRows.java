package dev.inlay.spring.outbox;

import dev.inlay.spring.internal.report.UndeliveredMessages;
import java.util.List;
import java.util.function.BiFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** The rejected rows of all databases. An id has the place of the database in the list, and the id of the row. */
record RejectedRows(List<OutboxRelay> relays) implements UndeliveredMessages {

    private static final Pattern ID = Pattern.compile("(\\d{1,9})-(\\d{1,18})");

    @Override
    public Flux<Message> list() {
        // The counts name the destinations, without which the query could not use the index.
        return Flux.range(0, relays.size())
                .concatMap(place -> Flux.fromIterable(relays.get(place).groups())
                        .filter(OutboxTable.Group::isRejected)
                        .map(OutboxTable.Group::pubsub)
                        .distinct()
                        .concatMap(destination -> relays.get(place).table().undelivered(destination, place + "-")));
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
        if (!parts.matches() || Integer.parseInt(parts.group(1)) >= relays.size()) {
            return Mono.just(false);
        }
        OutboxTable table = relays.get(Integer.parseInt(parts.group(1))).table();
        return statement.apply(table, Long.parseLong(parts.group(2))).map(rows -> rows > 0);
    }
}
