package dev.inlay.testkit.cluster.internal;

import static dev.inlay.testkit.internal.component.Calls.await;
import static dev.inlay.testkit.internal.component.Calls.failureOf;
import static dev.inlay.testkit.internal.component.Calls.nonBlocking;
import static dev.inlay.testkit.internal.component.Calls.result;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.component.Component;
import dev.inlay.internal.cluster.ClusterStore;
import dev.inlay.internal.cluster.MemberStore.Acknowledgement;
import dev.inlay.internal.cluster.MemberStore.Renewal;
import dev.inlay.internal.cluster.MemberStore.Row;
import dev.inlay.internal.cluster.MemberStore.Snapshot;
import dev.inlay.testkit.component.ComponentRules;
import dev.inlay.testkit.internal.ShiftedClock;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * What every {@link ClusterStore} promises of members and documents. A store's test extends this class and makes a client of a server on
 * this machine. Each test has two clients, and a cluster of its own.
 */
public abstract class ClusterStoreKit implements ComponentRules {

    private static final Duration LONG = Duration.ofHours(1);
    private static final Duration SHORT = Duration.ofMillis(1);
    private static final String ODD_TEXT = "grüß 你好 😀 'a' \"b\" %s $1 \\ {c} d:e \n ";

    private final List<ClusterStore> stores = new ArrayList<>();
    private final String cluster = newName();

    /**
     * A client of a cluster. The kit calls {@code init} and {@code close} on it.
     *
     * @param name of letters, digits and underscores, for a prefix
     * @param time the clock of the client, which is wrong in some tests
     */
    protected abstract ClusterStore createStore(String name, TimeSource time) throws Exception;

    /** Deletes the members of a cluster and their version, as a failover can. */
    protected abstract void loseMembers(String name) throws Exception;

    /** Marks the data of a cluster as written in another version of the format. */
    protected abstract void setFormat(String name, int version) throws Exception;

    private static String newName() {
        return "c" + UUID.randomUUID().toString().substring(0, 8) + "_";
    }

    @BeforeEach
    final void openStores() throws Exception {
        await(Mono.when(
                create(cluster, TimeSource.system()).init(),
                create(cluster, TimeSource.system()).init()));
    }

    private ClusterStore create(String name, TimeSource time) throws Exception {
        ClusterStore store = createStore(name, time);
        stores.add(store);
        return store;
    }

    @AfterEach
    final void closeStores() {
        await(Flux.fromIterable(stores).flatMap(ClusterStore::close).then());
    }

    @Override
    public final Component component() {
        return first();
    }

    private ClusterStore first() {
        return stores.get(0);
    }

    private ClusterStore second() {
        return stores.get(1);
    }

    /** The name of the cluster of this test. */
    protected final String cluster() {
        return cluster;
    }

    final ClusterStore either(int number) {
        return stores.get(number % 2);
    }

    private Snapshot list() {
        return result(second().list());
    }

    private List<String> ids() {
        return list().rows().stream().map(Row::id).toList();
    }

    private Mono<Renewal> renew(String id) {
        return second().renew(id, LONG, Acknowledgement.NONE);
    }

    /** Adds the member {@code watcher}, and waits until it sees a lease that has ended. */
    private void awaitExpiry() {
        await(second().put("watcher", "", LONG));
        result(renew("watcher").filter(Renewal::hasExpired).repeatWhenEmpty(again -> again));
    }

    @Test
    final void a_new_cluster_has_version_0_until_it_has_a_member() {
        await(first().remove("a").then(first().evictExpired()));

        assertThat(await(renew("a"))).isNull();
        assertThat(list()).isEqualTo(new Snapshot(0, List.of()));
    }

    @Test
    final void a_member_that_is_described_anew_keeps_its_acknowledgement_and_one_that_returns_has_none() {
        Acknowledgement acknowledgement = new Acknowledgement(Long.MAX_VALUE - 1, ODD_TEXT);
        assertThat(result(first().put(ODD_TEXT, "old", LONG))).isFalse();
        assertThat(list().rows()).containsExactly(new Row(ODD_TEXT, "old", Acknowledgement.NONE));

        result(first().renew(ODD_TEXT, LONG, acknowledgement));
        assertThat(result(second().put(ODD_TEXT, ODD_TEXT, LONG))).isTrue();
        assertThat(list().rows()).containsExactly(new Row(ODD_TEXT, ODD_TEXT, acknowledgement));

        await(first().remove(ODD_TEXT));
        assertThat(await(renew(ODD_TEXT))).isNull();
        assertThat(result(first().put(ODD_TEXT, "", LONG))).isFalse();
        assertThat(list().rows()).containsExactly(new Row(ODD_TEXT, "", Acknowledgement.NONE));
    }

    @Test
    final void the_version_grows_with_each_change_of_the_list_and_only_then() {
        long added = result(first().put("a", "old", LONG).then(first().list())).version();
        long described =
                result(first().put("a", "new", LONG).then(first().list())).version();
        assertThat(described).isGreaterThan(added);

        await(first().remove("b").then(first().evictExpired()).then(first().replaceDocument("d", "", "text")));
        assertThat(result(first().renew("a", LONG, new Acknowledgement(described, "x"))))
                .isEqualTo(new Renewal(described, false));
        assertThat(list().version()).isEqualTo(described);

        await(first().remove("a"));
        assertThat(list().rows()).isEmpty();
        assertThat(list().version()).isGreaterThan(described);
    }

    @Test
    final void a_version_is_not_used_again_after_the_database_has_lost_it() throws Exception {
        long start =
                ChronoUnit.MICROS.between(Instant.EPOCH, TimeSource.system().now());
        long lost = result(first().put("a", "", LONG)
                        .then(first().put("b", "", LONG))
                        .then(first().list()))
                .version();
        assertThat(lost).isGreaterThanOrEqualTo(start);

        loseMembers(cluster);

        assertThat(await(renew("a"))).isNull();
        assertThat(result(first().put("a", "", LONG))).isFalse();
        assertThat(list().version()).isGreaterThan(lost);
    }

    @Test
    final void a_member_whose_lease_has_ended_stays_until_it_is_evicted() {
        await(first().put("late", "", SHORT));
        awaitExpiry();
        long before = list().version();
        assertThat(ids()).containsExactlyInAnyOrder("late", "watcher");

        await(first().evictExpired());

        assertThat(ids()).containsExactly("watcher");
        assertThat(await(renew("late"))).isNull();
        assertThat(result(renew("watcher")).hasExpired()).isFalse();
        assertThat(list().version()).isGreaterThan(before);
    }

    @Test
    final void a_lease_that_has_ended_can_be_renewed_in_both_ways() {
        await(first().put("late", "", SHORT));
        awaitExpiry();
        assertThat(result(renew("late")).hasExpired()).isFalse();
        await(first().evictExpired());

        result(first().renew("late", SHORT, Acknowledgement.NONE));
        awaitExpiry();
        assertThat(result(first().put("late", "", LONG))).isTrue();
        await(first().evictExpired());

        assertThat(ids()).contains("late");
    }

    @Test
    final void leases_end_by_the_clock_of_the_database() throws Exception {
        ClusterStore behind = create(cluster, TimeSource.of(new ShiftedClock(Duration.ofDays(-1))));
        ClusterStore ahead = create(cluster, TimeSource.of(new ShiftedClock(Duration.ofDays(1))));
        await(Mono.when(behind.init(), ahead.init()));

        await(behind.put("behind", "", LONG).then(behind.renew("behind", LONG, Acknowledgement.NONE)));
        await(ahead.put("ahead", "", SHORT));
        awaitExpiry();
        await(ahead.evictExpired());

        assertThat(ids()).containsExactlyInAnyOrder("behind", "watcher");
    }

    @Test
    final void the_time_is_that_of_the_database() throws Exception {
        ClusterStore ahead = create(cluster, TimeSource.of(new ShiftedClock(Duration.ofDays(1))));
        await(ahead.init());
        Instant before = TimeSource.system().now();

        Instant read = result(ahead.now());

        assertThat(read)
                .isBetween(before.minusSeconds(1), TimeSource.system().now().plusSeconds(1));
    }

    @Test
    final void a_member_is_either_renewed_or_evicted() {
        for (int round = 0; round < 10; round++) {
            List<String> late =
                    result(Flux.range(0, 6).map(number -> "late" + number).collectList());
            await(Flux.fromIterable(late)
                    .flatMap(id -> first().put(id, "", SHORT))
                    .then());
            awaitExpiry();

            List<String> renewed = result(Flux.range(0, late.size())
                    .flatMap(number -> Flux.merge(
                            nonBlocking(renew(late.get(number))).map(renewal -> late.get(number)),
                            number % 3 == 1
                                    ? nonBlocking(first().evictExpired()).then(Mono.empty())
                                    : Mono.empty()))
                    .concatWithValues("watcher")
                    .collectList());

            assertThat(ids()).containsExactlyInAnyOrderElementsOf(renewed);
        }
    }

    @Test
    final void each_version_names_one_list_and_no_client_sees_it_fall() {
        List<List<Snapshot>> histories = result(Flux.range(0, 6)
                .flatMap(client -> nonBlocking(Flux.range(0, 30)
                        .concatMap(step -> change(either(client), "m" + (client + step) % 4, client * 31 + step)
                                .then(either(client).list()))
                        .collectList()))
                .collectList());

        Map<Long, Set<String>> lists = new HashMap<>();
        for (List<Snapshot> history : histories) {
            assertThat(history.stream().map(Snapshot::version).toList()).isSorted();
            for (Snapshot snapshot : history) {
                Set<String> members = snapshot.rows().stream()
                        .map(row -> row.id() + "=" + row.description())
                        .collect(Collectors.toSet());
                assertThat(members).isEqualTo(lists.computeIfAbsent(snapshot.version(), first -> members));
            }
        }
        assertThat(lists).hasSizeGreaterThan(5);
    }

    private static Mono<?> change(ClusterStore store, String id, int number) {
        return switch (number % 5) {
            case 0 -> store.put(id, "long" + number, LONG);
            case 1 -> store.put(id, "short" + number, SHORT);
            case 2 -> store.renew(id, SHORT, new Acknowledgement(number, ""));
            case 3 -> store.evictExpired();
            default -> store.remove(id);
        };
    }

    @Test
    final void a_document_is_replaced_only_if_it_is_as_expected() {
        assertThat(result(first().replaceDocument("keys", "other", "next"))).isEmpty();
        assertThat(await(second().document("keys"))).isNull();

        assertThat(result(first().replaceDocument("keys", "", ODD_TEXT))).isEqualTo(ODD_TEXT);
        assertThat(result(second().replaceDocument("keys", "", "next"))).isEqualTo(ODD_TEXT);
        assertThat(result(second().replaceDocument("keys", ODD_TEXT.trim(), "next")))
                .isEqualTo(ODD_TEXT);
        assertThat(result(second().replaceDocument("keys", ODD_TEXT, "next"))).isEqualTo("next");

        assertThat(result(first().document("keys"))).isEqualTo("next");
        assertThat(await(first().document("Keys"))).isNull();
    }

    @Test
    final void all_who_replace_a_document_at_once_learn_of_the_same_winner() {
        String current = "";
        for (int round = 0; round < 10; round++) {
            String expected = current;
            String beginning = round + " by ";
            List<String> stored = result(Flux.range(0, 8)
                    .flatMap(
                            client -> nonBlocking(either(client).replaceDocument("keys", expected, beginning + client)))
                    .collectList());

            current = result(first().document("keys"));
            assertThat(current).startsWith(beginning);
            assertThat(stored).hasSize(8).containsOnly(current);
        }
    }

    @Test
    final void two_clusters_share_a_server() throws Exception {
        ClusterStore other = create(newName(), TimeSource.system());
        await(other.init().then(other.put("a", "", SHORT)).then(other.replaceDocument("keys", "", "theirs")));

        assertThat(list()).isEqualTo(new Snapshot(0, List.of()));
        assertThat(await(first().document("keys"))).isNull();
    }

    @Test
    final void a_newer_format_is_refused_and_left_as_it_is() throws Exception {
        await(first().put("a", "", LONG));
        setFormat(cluster, 99);

        for (int attempt = 0; attempt < 2; attempt++) {
            assertThat(failureOf(create(cluster, TimeSource.system()).init()))
                    .hasMessageContaining("has format version 99");
        }
        assertThat(ids()).containsExactly("a");
    }
}
