package dev.inlay.brokers.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inlay.testkit.process.ChildProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** Three processes of {@link TaskWorker} on one database. */
class TaskCrashTests {

    private static final Duration LIMIT = Duration.ofMinutes(3);

    private final List<ChildProcess> workers = new ArrayList<>();

    private record Event(String kind, int id, Instant at) {}

    private record Run(Event start, Instant end) {}

    @ParameterizedTest
    @EnumSource
    void noTaskIsLostAndTheLimitsHoldWhenAnInstanceIsKilled(ChaosDatabase.Kind kind, @TempDir Path folder)
            throws Exception {
        try (ChaosDatabase database = kind.start(folder)) {
            new JdbcTemplate(new DriverManagerDataSource(database.jdbcUrl()))
                    .execute("create table ready (worker int)");
            try {
                IntStream.range(0, 3).forEach(index -> workers.add(start(TaskWorker.class, database, folder, index)));
                workers.forEach(worker -> worker.awaitReady(
                        () -> !events(List.of(worker), "enqueued").isEmpty()));
                ChildProcess victim = await().atMost(LIMIT)
                        .until(
                                () -> workers.stream()
                                        .filter(worker -> running(worker) > 0)
                                        .findAny(),
                                Optional::isPresent)
                        .orElseThrow();
                victim.handle().destroyForcibly();
                assertThat(victim.handle().onExit()).succeedsWithin(LIMIT);
                Instant killed = Instant.now();
                assertThat(done()).as("done at the kill").isLessThan(3_000);

                await().atMost(LIMIT).pollInterval(Duration.ofMillis(500)).untilAsserted(() -> assertThat(done())
                        .isEqualTo(3_000));

                assertConcurrency(Collections.nCopies(running(victim), new Event("left", 0, killed)));
                assertRate();
                assertOneRunForEachCustomer(victim, killed);
            } finally {
                workers.forEach(worker -> worker.handle().destroyForcibly());
                workers.forEach(ChildProcess::close);
            }
        }
    }

    static ChildProcess start(Class<?> main, ChaosDatabase database, Path folder, int index, String... properties) {
        List<String> command = new ArrayList<>(ChildProcess.javaCommand(
                List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xmx256m", "-Dworker=" + index),
                main,
                "--spring.application.name=tasks",
                "--spring.main.web-application-type=none",
                "--inlay.host-address=127.0.0.1",
                "--spring.main.keep-alive=true"));
        command.addAll(database.properties());
        command.addAll(List.of(properties));
        return ChildProcess.start(command, Map.of("HOME", folder.toString()), folder.resolve(index + ".log"));
    }

    private static List<Event> events(List<ChildProcess> processes, String kind) {
        return processes.stream()
                .flatMap(process -> process.lines().stream())
                .filter(line -> line.startsWith("task " + kind) && line.endsWith("Z"))
                .map(line -> line.split(" ", -1))
                .map(words -> new Event(kind, Integer.parseInt(words[2]), Instant.parse(words[3])))
                .sorted(Comparator.comparing(Event::at))
                .toList();
    }

    private static int running(ChildProcess worker) {
        return events(List.of(worker), "entered").size()
                - events(List.of(worker), "left").size();
    }

    private long done() {
        return events(workers, "done").stream().map(Event::id).distinct().count();
    }

    private void assertConcurrency(List<Event> endedByTheKill) {
        List<Event> all = new ArrayList<>(endedByTheKill);
        all.addAll(events(workers, "left"));
        all.addAll(events(workers, "entered"));
        all.sort(Comparator.comparing(Event::at));
        int running = 0;
        int most = 0;
        for (Event event : all) {
            running += event.kind().equals("entered") ? 1 : -1;
            most = Math.max(most, running);
        }
        assertThat(most).isEqualTo(TaskWorker.CONCURRENCY);
    }

    private void assertOneRunForEachCustomer(ChildProcess victim, Instant killed) {
        Map<Integer, Instant> freeSince = new HashMap<>();
        List<Run> runs = new ArrayList<>();
        for (ChildProcess worker : workers) {
            List<Event> ends = new ArrayList<>(events(List.of(worker), "freed"));
            for (Event start : events(List.of(worker), "took")) {
                Optional<Event> end =
                        ends.stream().filter(event -> event.id() == start.id()).findFirst();
                assertThat(end.isPresent() || worker.equals(victim))
                        .as("the end of %s", start)
                        .isTrue();
                end.ifPresent(ends::remove);
                runs.add(new Run(start, end.map(Event::at).orElse(killed)));
            }
        }
        runs.sort(Comparator.comparing(run -> run.start().at()));
        for (Run run : runs) {
            Instant free = freeSince.put(run.start().id() % TaskWorker.CUSTOMERS, run.end());
            assertThat(run.start().at()).as("%s", run).isAfterOrEqualTo(free == null ? Instant.MIN : free);
        }
    }

    /** A busy machine can delay a start after its turn, which brings it closer to the later ones. */
    private void assertRate() {
        List<Event> starts = events(workers, "paced");
        int inSixSeconds = 6 * TaskWorker.RATE;
        assertThat(starts).hasSizeGreaterThan(inSixSeconds);
        for (int last = inSixSeconds; last < starts.size(); last++) {
            assertThat(Duration.between(
                            starts.get(last - inSixSeconds).at(),
                            starts.get(last).at()))
                    .isGreaterThan(Duration.ofSeconds(4));
        }
    }
}
