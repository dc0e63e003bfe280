package dev.inlay.spring.internal.data;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.fasterxml.jackson.annotation.JsonGetter;
import dev.inlay.spring.data.StateRepository;
import dev.inlay.state.BlockingStateClient;
import dev.inlay.state.StateClient;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.context.ApplicationContext;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.dao.OptimisticLockingFailureException;
import org.springframework.data.annotation.Id;
import org.springframework.data.annotation.Transient;
import org.springframework.data.annotation.Version;
import org.springframework.data.domain.PageRequest;
import org.springframework.data.domain.Sort;
import org.springframework.data.keyvalue.annotation.KeySpace;

/** What repositories do on every store. */
public abstract class RepositoryRules {

    /** Mutable, with a counter as its version. Its key space differs from that of the tickets only in case. */
    @KeySpace("Ticket")
    static class Stock {

        @Id
        public long id;

        public int count;

        @Version
        public @Nullable Long version;
    }

    interface Stocks extends StateRepository<Stock, Long> {}

    public abstract ApplicationContext application();

    public Tickets tickets() {
        return application().getBean(Tickets.class);
    }

    Stocks stocks() {
        return application().getBean(Stocks.class);
    }

    public BlockingStateClient state() {
        return application().getBean(StateClient.class).blocking();
    }

    /** Writes the tickets 000, 001, and so on, as another program would. */
    public void fill(int count) {
        state().saveAll(IntStream.range(0, count)
                .boxed()
                .collect(Collectors.toMap(
                        n -> "ticket:" + id(n), n -> Map.of("owner", n % 2 == 0 ? "ann" : "bob", "votes", n))));
    }

    static String id(int number) {
        return Integer.toString(10_000 + number).substring(2);
    }

    @BeforeEach
    void clear() {
        tickets().deleteAll();
        stocks().deleteAll();
    }

    @Test
    void anEntityIsPlainJsonUnderItsKeySpaceAndIdAndItsVersionIsTheEtag() {
        Ticket saved = tickets().save(new Ticket("42", "ann", 0, null));

        assertThat(new String(state().get("ticket:42", byte[].class).orElseThrow(), UTF_8))
                .isEqualTo("{\"id\":\"42\",\"owner\":\"ann\",\"votes\":0,\"version\":null}");
        assertThat(saved.version())
                .isEqualTo(
                        state().entry("ticket:42", Object.class).orElseThrow().etag());
        assertThat(tickets().findById("42")).contains(saved);
        assertThat(tickets().save(tickets().save(saved.withVote()).withVote()).votes())
                .isEqualTo(2);
    }

    @KeySpace("note")
    static final class Note {

        @Id
        public String id = "1";

        @Version
        public long version;

        /** Runs when a save has checked the version, and has not written yet. */
        @Transient
        private Runnable whenEncoded = () -> {};

        @JsonGetter("id")
        String encodedId() {
            whenEncoded.run();
            return id;
        }
    }

    interface Notes extends StateRepository<Note, String> {}

    @Test
    void aSaveThatOverlapsWithADeleteDoesNotCreateTheEntityAgain() {
        Notes notes = application().getBean(Notes.class);
        Note note = notes.save(new Note());
        note.whenEncoded = () -> notes.deleteById("1");

        assertThatExceptionOfType(OptimisticLockingFailureException.class).isThrownBy(() -> notes.save(note));

        assertThat(notes.existsById("1")).isFalse();
    }

    @Test
    void anyTextIsAnId() {
        List<String> ids = List.of(
                "", " ", "a||b", "a%7C%7Cb", "|", "%", "_", "a:b", "*[x]\\", "$1", "\0", "a\nb", "ü😀", "A", "a");
        ids.forEach(id -> tickets().save(new Ticket(id, id, 0, null)));

        assertThat(tickets().findAll()).extracting(Ticket::id).containsExactlyInAnyOrderElementsOf(ids);
        assertThat(tickets().findAllById(ids)).extracting(Ticket::owner).isEqualTo(ids);
        state().save("ticket:x%7C%25%00", Map.of("owner", "without id", "votes", 0));
        assertThat(tickets().findById("x|%\0").orElseThrow().id()).isEqualTo("x|%\0");
        tickets().deleteAll();
        assertThat(tickets().count()).isZero();
    }

    @Test
    void listingCoversAllPagesAndOnlyTheOwnKeySpace() {
        fill(230);
        stocks().save(new Stock());
        state().save("tickets:1", "other");

        assertThat(tickets().count()).isEqualTo(230);
        assertThat(tickets().findAll())
                .extracting(Ticket::votes)
                .isEqualTo(IntStream.range(0, 230).boxed().toList());
        assertThat(tickets().findAll(PageRequest.of(57, 2)))
                .extracting(Ticket::id)
                .containsExactly("114", "115");
        assertThat(tickets().findAll(PageRequest.of(1, 2, Sort.by("owner").descending())))
                .extracting(Ticket::id)
                .containsExactly("005", "007");
        assertThat(tickets().findByOwnerOrderByVotesDesc("ann"))
                .hasSize(115)
                .first()
                .extracting(Ticket::votes)
                .isEqualTo(228);
        tickets().deleteAll();
        assertThat(tickets().findAll()).isEmpty();
        assertThat(stocks().count()).isOne();
        assertThat(state().get("tickets:1", String.class)).contains("other");
    }

    @Test
    void aStaleEntityIsNeitherSavedNorDeleted() {
        Ticket stale = tickets().save(new Ticket("1", "ann", 0, null));
        Ticket current = tickets().save(stale.withVote());

        assertThatExceptionOfType(OptimisticLockingFailureException.class)
                .isThrownBy(() -> tickets().save(stale));
        assertThatExceptionOfType(OptimisticLockingFailureException.class)
                .isThrownBy(() -> tickets().delete(stale));
        assertThatExceptionOfType(DuplicateKeyException.class)
                .isThrownBy(() -> tickets().save(new Ticket("1", "bob", 0, null)));
        assertThat(tickets().findAll()).containsExactly(current);
        tickets().delete(current);
        assertThatExceptionOfType(OptimisticLockingFailureException.class)
                .isThrownBy(() -> tickets().save(current));
        assertThat(tickets().existsById("1")).isFalse();
    }

    @Test
    void aNumericVersionCountsTheSavesAndStaysIfOneFails() {
        Stock stock = new Stock();
        stocks().save(stock);
        Stock stale = stocks().findById(0L).orElseThrow();
        stocks().save(stock);

        assertThat(stock.version).isEqualTo(1);
        assertThatExceptionOfType(OptimisticLockingFailureException.class).isThrownBy(() -> stocks().save(stale));
        assertThat(stale.version).isZero();
        Stock duplicate = new Stock();
        assertThatExceptionOfType(DuplicateKeyException.class).isThrownBy(() -> stocks().save(duplicate));
        assertThat(duplicate.version).isNull();

        state().save("Ticket:7", Map.of("count", 3));
        assertThat(stocks().save(stocks().findById(7L).orElseThrow()).version).isEqualTo(1);
    }

    @Test
    void concurrentUpdatesAreNotLost() {
        tickets().save(new Ticket("1", "ann", 0, null));
        stocks().save(new Stock());
        Voting voting = new Voting(tickets());
        ExecutorService threads = Executors.newFixedThreadPool(4);
        try {
            CompletableFuture.allOf(IntStream.range(0, 24)
                            .mapToObj(n -> CompletableFuture.runAsync(
                                    () -> {
                                        voting.vote("1");
                                        addToStock();
                                    },
                                    threads))
                            .toArray(CompletableFuture<?>[]::new))
                    .join();
        } finally {
            threads.shutdownNow();
        }

        assertThat(tickets().findById("1").orElseThrow().votes()).isEqualTo(24);
        assertThat(stocks().findById(0L).orElseThrow().count).isEqualTo(24);
    }

    private void addToStock() {
        Stock stock = stocks().findById(0L).orElseThrow();
        stock.count++;
        try {
            stocks().save(stock);
        } catch (OptimisticLockingFailureException e) {
            addToStock();
        }
    }
}
