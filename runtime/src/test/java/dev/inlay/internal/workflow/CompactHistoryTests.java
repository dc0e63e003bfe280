package dev.inlay.internal.workflow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.inlay.internal.actor.RawActorClient.StateChange;
import dev.inlay.internal.workflow.core.Commit;
import dev.inlay.internal.workflow.core.StoredInstance;
import dev.inlay.protocol.internal.workflow.HistoryEvent;
import dev.inlay.state.StateValue;
import dev.inlay.state.StoredValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Histories that have the events of a commit in one key. */
class CompactHistoryTests {

    private final Map<String, StoredValue> store = new TreeMap<>();
    private final Random random = new Random(Long.getLong("inlay.seed", 1));

    private static HistoryEvent task(int id, String name) {
        HistoryEvent.Builder event = HistoryEvent.newBuilder().setEventId(id);
        event.getTaskScheduledBuilder().setName(name);
        return event.build();
    }

    private HistoryEvent randomTask() {
        return task(
                random.nextInt(Integer.MAX_VALUE), "x".repeat(random.nextInt(random.nextInt(5) == 0 ? 2_500 : 200)));
    }

    private void apply(List<StateChange> changes) {
        assertThat(changes).extracting(StateChange::key).doesNotHaveDuplicates();
        for (StateChange change : changes) {
            if (change.value() == null) {
                assertThat(store.remove(change.key()))
                        .as("the deleted key %s", change.key())
                        .isNotNull();
            } else {
                store.put(change.key(), new StoredValue(change.value(), null));
            }
        }
    }

    private List<HistoryEvent> read(int count) {
        return new HistoryLayout(false).read("w", count, store);
    }

    private static Commit commit(long generation, List<HistoryEvent> events) {
        return new Commit(generation, events, List.of(), null, null);
    }

    @Test
    void everyHistoryIsReadAsItWasWrittenWhileTheSettingChangesAndAPurgeLeavesNoKey() {
        HistoryLayout layout = new HistoryLayout(true);
        List<HistoryEvent> expected = new ArrayList<>();
        long generation = 1;
        for (int step = 0; step < 2_000; step++) {
            if (random.nextInt(4) == 0) {
                layout = new HistoryLayout(random.nextInt(3) > 0);
                layout.read("w", expected.size(), store);
            }
            StoredInstance before = new StoredInstance("w", commit(generation, List.copyOf(expected)));
            List<HistoryEvent> appended = new ArrayList<>();
            Map<Integer, HistoryEvent> replaced = new HashMap<>();
            boolean isNewRun = random.nextInt(4) == 0;
            if (isNewRun) {
                generation++;
                expected.subList(0, random.nextInt(expected.size() + 1))
                        .forEach(kept -> appended.add(random.nextInt(6) == 0 ? randomTask() : kept));
            } else if (!expected.isEmpty()) {
                random.ints(random.nextInt(3), 0, expected.size()).forEach(index -> replaced.put(index, randomTask()));
            }
            Stream.generate(this::randomTask).limit(random.nextInt(7)).forEach(appended::add);
            StateLayout.Writes writes = StateLayout.writes(
                    before, new Commit(generation, appended, List.of(), null, null, replaced), layout);
            assertThat(writes.all()).extracting(StateChange::key).doesNotHaveDuplicates();

            // A store with small transactions can crash after each part.
            apply(writes.hidden());
            replaced.forEach(expected::set);
            assertThat(read(expected.size())).isEqualTo(expected);
            apply(writes.atomic());
            if (isNewRun) {
                expected.clear();
            }
            expected.addAll(appended);
            assertThat(read(expected.size())).isEqualTo(expected);
            apply(writes.obsolete());
        }
        apply(StateLayout.purge(new StoredInstance("w", commit(generation, expected)), Set.of(), layout)
                .all());

        assertThat(store.keySet()).noneMatch(key -> key.startsWith("history"));
    }

    private void put(String key, String hex) {
        store.put(key, new StoredValue(StateValue.raw(HexFormat.of().parseHex(hex)), null));
    }

    @Test
    void version1IsReadAndAKeyWithinAChunkIsIgnored() {
        put("history-000000", "0001" + "1207080132030a0161" + "1207080232030a0162");
        put("history-000001", "080932030a017a");
        put("history-000002", "080332030a0163");

        assertThat(read(3)).containsExactly(task(1, "a"), task(2, "b"), task(3, "c"));
    }

    @Test
    void aReaderOfDaprsLayoutRefusesAChunk() {
        apply(StateLayout.writes(
                        new StoredInstance("w"),
                        commit(1, List.of(task(1, "a"), task(2, "b"))),
                        new HistoryLayout(true))
                .all());

        assertThatThrownBy(() -> HistoryEvent.parseFrom(
                        store.get("history-000000").value().bytes()))
                .isInstanceOf(InvalidProtocolBufferException.class);
    }

    @ParameterizedTest
    @CsvSource({
        "0063, has version 99",
        "0001, wrong number of events",
        "000112001200, wrong number of events",
        "000112, cannot be read"
    })
    void aNewerOrDamagedChunkIsRefused(String hex, String message) {
        put("history-000000", hex);

        assertThatThrownBy(() -> read(1)).hasMessageContaining(message);
    }

    @Test
    void aWorkflowHasOneKeyForEachStep() {
        try (BeanLab beans = new BeanLab(1, 3, false)) {
            beans.lab.settings = beans.lab.settings.withCompactHistory(true);
            beans.deploy(run -> run.shop.echo("a") + run.shop.echo("b"));
            beans.start("w", "");

            assertThat(beans.result("w")).isEqualTo("ab");
            assertThat(beans.lab.keys())
                    .containsExactly("w||history-000000", "w||history-000003", "w||history-000006", "w||metadata");
        }
    }

    @Test
    void anOpenWorkflowSurvivesBothChangesOfTheSettingAndARetry() {
        try (BeanLab beans = new BeanLab(1, 3, false)) {
            beans.deploy(run -> run.next() + run.next() + run.shop.echo(run.next()));
            beans.failing.add("c");
            beans.start("w", "");
            for (String signal : List.of("a", "b", "c")) {
                beans.lab.settings = beans.lab.settings.withCompactHistory(!signal.equals("b"));
                beans.lab.killAll();
                beans.signal("w", signal);
            }
            assertThatThrownBy(() -> beans.result("w")).hasMessageContaining("c is broken");
            beans.failing.clear();
            beans.lab.result(beans.client().retry("w", false));

            assertThat(beans.result("w")).isEqualTo("abc");
            beans.lab.result(beans.client().purge("w"));
            assertThat(beans.lab.keys()).noneMatch(key -> key.contains("history"));
        }
    }
}
