package dev.inlay.internal.job.store.local;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.codec.JsonCodec;
import dev.inlay.state.StateValue;
import dev.inlay.state.StoredValue;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;

class JobIndexTests {

    private static final Path FIXTURE = Path.of("../tests/formats/fixtures/after-9b05492e/local-job-index.txt");
    private static final String PREFIX = "shop||dapr.internal.jobs-index||";
    private static final int PAGE = IndexPage.MAX_KEYS;

    /** All in the first chain. */
    private static final List<String> KEYS = IntStream.iterate(100_000, number -> number + 1)
            .mapToObj(number -> "shop||dapr.internal.jobs||app||" + number)
            .filter(key -> key.hashCode() % 64 == 0)
            .limit(4 * PAGE)
            .toList();

    private final MemoryStore store = new MemoryStore();
    private final JobIndex index = newIndex();

    private JobIndex newIndex() {
        return new JobIndex(PREFIX, () -> Mono.just(store));
    }

    private void add(int from, int to) {
        KEYS.subList(from, to).forEach(key -> index.add(key).block());
    }

    private List<String> afterRestart() {
        return newIndex().load().toStream().toList();
    }

    private void put(String key, String json) {
        store.values.put(key, new StoredValue(StateValue.json(json.getBytes(StandardCharsets.UTF_8)), "0"));
    }

    @Test
    void aNewKeyCostsTheSameHoweverManyThereAre() {
        add(0, PAGE);
        long firstPage = store.writtenBytes;
        add(PAGE, 3 * PAGE);
        long before = store.writtenBytes;
        add(3 * PAGE, 4 * PAGE);

        assertThat(store.writtenBytes - before).isLessThan(firstPage * 11 / 10);
        assertThat(afterRestart()).containsExactlyElementsOf(KEYS);
    }

    @Test
    void aSinglePageIsAnArrayThatEarlierReleasesRead() {
        add(0, PAGE);

        assertThat(store.values.values())
                .extracting(page -> JsonCodec.standard().decode(page.value().bytes(), Object.class))
                .containsExactly(KEYS.subList(0, PAGE));
    }

    @Test
    void newKeysTakeThePlacesOfDeletedOnesAlsoAfterARestart() {
        add(0, 2 * PAGE);
        JobIndex restarted = newIndex();
        restarted.load().blockLast();
        KEYS.subList(1, 2 * PAGE - 1).forEach(restarted::remove);
        restarted.add(KEYS.get(PAGE)).block();

        assertThat(afterRestart()).containsExactly(KEYS.get(0), KEYS.get(PAGE), KEYS.get(2 * PAGE - 1));
    }

    @Test
    void twoProcessesKeepEachOthersKeysOnAllPages() {
        List<JobIndex> writers = List.of(index, newIndex());
        for (int i = 0; i < 2 * PAGE + 9; i++) {
            writers.get(i % 2).add(KEYS.get(i)).block();
        }

        assertThat(afterRestart()).containsExactlyElementsOf(KEYS.subList(0, 2 * PAGE + 9));
    }

    @Test
    void keysAreFoundThatWereAddedAfterTheStoreHadLostItsData() {
        add(0, 2 * PAGE + 1);
        store.values.clear();
        add(3 * PAGE, 3 * PAGE + 1);

        assertThat(afterRestart()).containsExactly(KEYS.get(3 * PAGE));
    }

    @Test
    void aLongArrayOfAnEarlierReleaseIsKeptAndContinued() {
        put(PREFIX + 0, "[\"" + String.join("\",\"", KEYS.subList(0, 3 * PAGE)) + "\"]");
        index.load().blockLast();
        add(3 * PAGE, 3 * PAGE + 2);

        assertThat(store.values).containsOnlyKeys(PREFIX + 0, PREFIX + 64);
        assertThat(afterRestart()).containsExactlyElementsOf(KEYS.subList(0, 3 * PAGE + 2));
    }

    @Test
    void storedPagesOpen() throws IOException {
        Files.readAllLines(FIXTURE).stream()
                .filter(line -> !line.startsWith("#"))
                .map(line -> line.split(" ", 2))
                .forEach(entry -> put(entry[0], entry[1]));

        assertThat(afterRestart()).containsExactly(KEYS.get(0), KEYS.get(PAGE + 1), KEYS.get(PAGE));
    }
}
