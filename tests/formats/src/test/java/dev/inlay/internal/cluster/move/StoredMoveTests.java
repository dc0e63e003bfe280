package dev.inlay.internal.cluster.move;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.component.AppIdentity;
import dev.inlay.formats.Fixture;
import dev.inlay.internal.cluster.ClusterStore;
import dev.inlay.internal.cluster.move.MoveRecord.Phase;
import dev.inlay.internal.job.model.DocumentStore;
import dev.inlay.state.StateStore;
import dev.inlay.state.StateValue;
import dev.inlay.state.StoreGet;
import dev.inlay.state.StoredValue;
import dev.inlay.testkit.internal.Proxies;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;

/** The document and the marks of a move into a cluster. No API shows them, so the tests are in the package of their readers. */
class StoredMoveTests {

    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final AppIdentity APP = new AppIdentity("shop", "");
    private static final StateKeys KEYS = new StateKeys(APP, "shop");
    private static final String SOURCE = "/tmp/data/shop.db";
    private static final String FINGERPRINT = "919eb4b6976cab0e0d93f2de1684256a3ada3930d278705d76258137af70d160";
    private static final long EXISTING = 6;
    private static final long EVENT_FILE = 1_798_969_373_975L;
    private static final List<String> JOBS = List.of("app||default||shop||own", "app||default||shop||copied");

    @Test
    void anInterruptedMoveOpensWithAllItsFieldsAndKeepsMembersAway() throws IOException {
        MoveRecordStore records = records(entries("interrupted"));

        assertThat(records.read().block(LIMIT))
                .isEqualTo(new MoveRecord(Phase.MOVING, SOURCE, FINGERPRINT, EXISTING, 0, EVENT_FILE));
        assertThatThrownBy(() -> records.requireNoMove().block(LIMIT))
                .hasMessageContainingAll(SOURCE, "is not complete");
    }

    @Test
    void aCompleteMoveOpensWithAllItsFieldsAndAdmitsMembers() throws IOException {
        MoveRecordStore records = records(entries("complete"));

        assertThat(records.read().block(LIMIT))
                .isEqualTo(new MoveRecord(Phase.MOVED, SOURCE, FINGERPRINT, EXISTING, 1_798_969_410_808L, EVENT_FILE));
        records.requireNoMove().block(LIMIT);
    }

    @Test
    void aNewerDocumentIsRefused() {
        MoveRecordStore records = records(Map.of("move/default/shop", "{\"version\":99}"));

        assertThatThrownBy(() -> records.requireNoMove().block(LIMIT))
                .hasMessageContainingAll("move/default/shop", "format version 99");
    }

    @Test
    void marksInTheStateStoreTellTheClustersOwnKeysActorsAndJobsFromCopies() throws IOException {
        Map<String, String> stored = entries("state");
        StateStore store = reading(
                StateStore.class,
                "get",
                request -> Mono.justOrEmpty(stored.get(((StoreGet) request).key()))
                        .map(text -> new StoredValue(StateValue.json(text.getBytes(UTF_8)), "1")));
        ExistingData existing = new ExistingData(new StateMarks(store, KEYS), stored.size());
        List<String> keys = List.of("shop||own", "shop||cart", "shop||Counter||c||other", "shop||Counter||d||other");

        assertThat(existing.without(keys, KEYS::namesOf, key -> {}).block(LIMIT))
                .containsExactly("shop||cart", "shop||Counter||d||other");
        assertOnlyTheCopiedJobIsUnmarked(existing);
    }

    @Test
    void marksBesideTheJobsTellTheClustersOwnJobsFromCopies() throws IOException {
        Map<String, String> stored = entries("jobs");
        DocumentStore store = reading(DocumentStore.class, "get", key -> Mono.justOrEmpty(stored.get(key)));

        assertOnlyTheCopiedJobIsUnmarked(new ExistingData(new DocumentMarks(store), stored.size()));
    }

    private static void assertOnlyTheCopiedJobIsUnmarked(ExistingData existing) {
        assertThat(existing.without(JOBS, List::of, job -> {}).block(LIMIT))
                .containsExactly("app||default||shop||copied");
    }

    private static Map<String, String> entries(String place) throws IOException {
        return new Fixture("after-29c4e4d7/move.txt")
                .text()
                .lines()
                .map(line -> line.split(" ", 3))
                .filter(words -> words[0].equals(place))
                .collect(Collectors.toMap(words -> words[1], words -> words[2]));
    }

    private static MoveRecordStore records(Map<String, String> documents) {
        return new MoveRecordStore(
                reading(ClusterStore.class, "document", name -> Mono.justOrEmpty(documents.get(name))), APP);
    }

    /** A store that has only one method, and the default methods that call it. */
    private static <T> T reading(Class<T> type, String name, Function<Object, Mono<?>> read) {
        InvocationHandler handler =
                (proxy, method, arguments) -> method.getName().equals(name)
                        ? read.apply(arguments[0])
                        : InvocationHandler.invokeDefault(proxy, method, arguments);
        return Proxies.proxy(type, handler);
    }
}
