package dev.inlay.internal.cluster.mailbox;

import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import reactor.core.publisher.Mono;

/**
 * The table through which members call each other. Rows are found only by their complete keys, so deleted rows that the database cannot
 * remove yet slow nothing down. Each operation is atomic, and no list is empty. Thread-safe and non-blocking.
 */
public interface MailboxStore {

    /**
     * @param recipient the address of a {@link CallMailbox}
     * @param sender the same
     * @param sequence counts the rows from this sender to this recipient
     */
    record Key(String recipient, String sender, long sequence) {}

    /** @param frames at most {@link #MAX_ROW_BYTES} */
    record Row(Key key, byte[] frames) {}

    /** Fits the smallest usual packet of MySQL. */
    int MAX_ROW_BYTES = 256 << 10;

    /** Creates the table unless it exists. Fails with the missing statements if the user has no right to execute them. */
    Mono<Void> createTable();

    /** Skips a row whose key exists. */
    Mono<Void> insert(List<Row> rows);

    /** The rows that exist, in any order. */
    Mono<List<Row>> read(List<Key> keys);

    /** Returns how many rows it has deleted. */
    Mono<Long> delete(List<Key> keys);

    /**
     * Deletes rows, and returns the keys of those that nobody has deleted before. Returns none if the database may have lost writes since
     * the last renewal of this member, because a deleted row can be back then.
     */
    Mono<Set<Key>> withdraw(String memberId, List<Key> keys);

    /** Deletes the obsolete rows, and those of which neither address is in the description of a member. Reads the whole table. */
    Mono<Void> sweep(Predicate<Key> isObsolete);

    /** Frees the space of deleted rows, if they are many and a long transaction keeps the database from doing so. May do nothing. */
    Mono<Void> compact();
}
