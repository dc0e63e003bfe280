package dev.inlay.testkit.cluster.internal;

import static dev.inlay.testkit.internal.component.Calls.await;
import static dev.inlay.testkit.internal.component.Calls.result;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.internal.cluster.ClusterStore;
import dev.inlay.internal.cluster.MemberStore.Acknowledgement;
import dev.inlay.internal.cluster.mailbox.MailboxStore;
import dev.inlay.internal.cluster.mailbox.MailboxStore.Key;
import dev.inlay.internal.cluster.mailbox.MailboxStore.Row;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;
import reactor.util.function.Tuple2;

/** What a {@link ClusterStore} in a SQL database also promises: the mailbox table. */
public abstract class SqlClusterStoreKit extends ClusterStoreKit {

    private static final Duration LEASE = Duration.ofHours(1);

    /** The mailbox table as the first or second client sees it. */
    protected final MailboxStore mailbox(int client) {
        MailboxStore table = Objects.requireNonNull(either(client).mailbox());
        await(table.createTable());
        return table;
    }

    /** Keys of rows from {@code ann} to {@code bob}. */
    protected static List<Key> keys(long first, int count) {
        return LongStream.range(first, first + count)
                .mapToObj(sequence -> new Key("bob", "ann", sequence))
                .toList();
    }

    /** Rows with bytes that cannot be compressed. */
    protected static List<Row> rows(List<Key> keys, int bytes) {
        byte[] frames = new byte[bytes];
        new Random(Long.getLong("inlay.seed", 1)).nextBytes(frames);
        return keys.stream().map(key -> new Row(key, frames)).toList();
    }

    private void join(String id, String description) {
        await(either(0).put(id, description, LEASE));
        assertThat(await(either(0).renew(id, LEASE, Acknowledgement.NONE))).isNotNull();
    }

    @Test
    final void aRowOfTheMailboxKeepsItsFirstBytesUntilItIsDeleted() {
        MailboxStore sender = mailbox(0);
        MailboxStore recipient = mailbox(1);
        List<Row> largest = rows(keys(1, 1), MailboxStore.MAX_ROW_BYTES);

        await(sender.insert(largest));
        await(sender.insert(rows(keys(1, 2), 3)));

        assertThat(result(recipient.read(keys(1, 4))))
                .extracting(Row::key)
                .containsExactlyInAnyOrderElementsOf(keys(1, 2));
        assertThat(result(recipient.read(keys(1, 1))).get(0).frames())
                .isEqualTo(largest.get(0).frames());
        assertThat(result(recipient.delete(keys(1, 4)))).isEqualTo(2);
        assertThat(result(sender.read(keys(1, 4)))).isEmpty();
    }

    @Test
    final void aRowIsEitherTakenOrWithdrawn() {
        MailboxStore sender = mailbox(0);
        MailboxStore recipient = mailbox(1);
        join("a", "ann");
        await(sender.insert(rows(keys(0, 31), 10)));
        assertThat(result(sender.withdraw("a", keys(0, 1)))).isEqualTo(Set.copyOf(keys(0, 1)));

        for (int sequence = 1; sequence <= 30; sequence++) {
            List<Key> row = keys(sequence, 1);
            Tuple2<Long, Set<Key>> both = result(Mono.zip(recipient.delete(row), sender.withdraw("a", row)));
            assertThat(both.getT1() + both.getT2().size()).isOne();
        }
    }

    @Test
    final void noRowCountsAsWithdrawnFromADatabaseThatHasLostWrites() throws Exception {
        MailboxStore sender = mailbox(0);
        join("a", "ann");
        await(sender.insert(rows(keys(1, 1), 10)));

        loseMembers(cluster());

        assertThat(result(sender.withdraw("a", keys(1, 1)))).isEmpty();
    }

    @Test
    final void aSweepLeavesTheRowsThatAMemberMayStillNeed() {
        MailboxStore table = mailbox(1);
        join("a", "{\"address\":\"ann\"}");
        List<Key> needed = List.of(new Key("ann", "ann", 0), new Key("ann", "eve", 1), new Key("eve", "ann", 1));
        List<Key> abandoned = List.of(new Key("eve", "eve", 0), new Key("eve", "joe", 1));
        for (List<Key> keys : List.of(needed, abandoned, keys(1, 600))) {
            await(table.insert(rows(keys, 10)));
        }

        await(table.sweep(key -> key.recipient().equals("bob")));

        assertThat(result(table.read(needed))).hasSameSizeAs(needed);
        assertThat(result(table.read(abandoned))).isEmpty();
        assertThat(result(table.read(keys(1, 600)))).isEmpty();
    }
}
