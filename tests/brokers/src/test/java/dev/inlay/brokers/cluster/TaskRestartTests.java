package dev.inlay.brokers.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inlay.testkit.process.ChildProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.transaction.annotation.Isolation;

/** Three processes of {@link BookingWorker} go through ten rolling restarts, a pause and a kill, each in the middle of a backlog. */
class TaskRestartTests {

    private static final Duration LIMIT = Duration.ofMinutes(3);

    private final List<ChildProcess> all = new ArrayList<>();
    private final Deque<ChildProcess> alive = new ArrayDeque<>();

    @TempDir
    Path home;

    private ChaosDatabase database;
    private Isolation isolation;
    private JdbcTemplate sql;
    private int ordered;

    @AfterEach
    void stop() throws IOException {
        all.forEach(worker -> worker.handle().destroyForcibly());
        all.forEach(worker -> worker.lines().stream()
                .filter(line -> line.matches(".* (WARN|ERROR) .*"))
                .limit(20)
                .forEach(System.out::println));
        all.forEach(ChildProcess::close);
        database.close();
    }

    @ParameterizedTest
    @CsvSource({"POSTGRESQL, READ_COMMITTED", "MARIADB, READ_COMMITTED", "MARIADB, REPEATABLE_READ"})
    void eachTaskAndEachScheduledRunCommitsExactlyOnce(ChaosDatabase.Kind kind, Isolation isolation) throws Exception {
        this.isolation = isolation;
        database = kind.start(home);
        sql = new JdbcTemplate(new DriverManagerDataSource(database.jdbcUrl()));
        Stream.of(
                        "booked (id int, pid bigint)",
                        "ticks (due bigint)",
                        "months (attempt int)",
                        "orders (low int, high int)",
                        "taken (low int)")
                .forEach(table -> sql.execute("create table " + table));
        IntStream.range(0, 3).forEach(each -> startWorker());
        shareLongTasks();

        for (int restart = 0; restart < 10; restart++) {
            ChildProcess oldest = alive.remove();
            orderUntilBusy(oldest, 400);
            oldest.handle().destroy();
            assertThat(oldest.handle().onExit()).succeedsWithin(LIMIT);
            startWorker();
        }
        assertThatTheChangedJobHasNotOverlapped();
        pause(alive.getFirst());
        ChildProcess victim = alive.removeLast();
        orderUntilBusy(victim, 500);
        victim.handle().destroyForcibly();

        Files.createFile(home.resolve("end"));
        List<Long> begunTicks = printed(all, "tick");
        until(() -> count("booked") >= ordered && count("months") > 0 && ticks().containsAll(begunTicks));
        until(() -> count("inlay_cluster_jobs where job_key like '%inlay.task:%'") == 0);
        alive.forEach(ChildProcess::close);
        assertThat(sql.queryForList("select id from booked order by id", Integer.class))
                .isEqualTo(IntStream.range(0, 5_000).boxed().toList());
        assertThat(ticks()).doesNotHaveDuplicates();
        assertThat(sql.queryForList("select attempt from months", Integer.class))
                .containsExactly(1);
        assertThat(count("inlay_cluster_jobs where queue like '%/failures:%'")).isZero();
    }

    /** The lease is long, because a start stalls the others on a small machine. */
    private void startWorker() {
        ChildProcess worker = TaskCrashTests.start(
                BookingWorker.class,
                database,
                home,
                all.size(),
                "--spring.datasource.hikari.transaction-isolation=TRANSACTION_" + isolation,
                "--inlay.shutdown-grace=500ms",
                "--inlay.cluster.lease=10s",
                "--days=" + (1 + all.size()));
        all.add(worker);
        alive.add(worker);
        worker.awaitReady(() -> worker.lines().contains("> ready"));
    }

    private void shareLongTasks() throws IOException {
        sql.update("insert into orders values (?, 0)", -BookingWorker.EXPORTS);
        until(() -> all.stream()
                        .filter(worker -> !printed(List.of(worker), "export").isEmpty())
                        .count()
                > 1);
        Files.createFile(home.resolve("exported"));
    }

    private void order(int tasks) {
        sql.update("insert into orders values (?, ?)", ordered, ordered + tasks);
        ordered += tasks;
    }

    private void orderUntilBusy(ChildProcess worker, int tasks) {
        int first = ordered;
        order(tasks);
        until(() -> count("booked where id >= " + first + " and pid = "
                        + worker.handle().pid())
                > 0);
    }

    /** The others must take over all tasks but the few whose rows the paused instance has locked. */
    private void pause(ChildProcess worker) throws IOException {
        String replicas = "inlay_cluster_scheduler_replicas";
        until(() -> count(replicas) == 3);
        orderUntilBusy(worker, 400);
        Files.createFile(home.resolve("pause-" + worker.handle().pid()));
        until(() -> count(replicas) == 2);
        int ticks = count("ticks");
        until(() -> count("booked") >= ordered - 8 && count("ticks") > ticks);
        int backlog = ordered;
        order(100);
        // At repeatable read, InnoDB may also lock the gap before such a row, where a new task then waits for the end
        // of the pause.
        if (isolation == Isolation.READ_COMMITTED) {
            until(() -> count("booked") >= ordered - 8);
        }
        assertThat(count("booked where id < " + backlog)).isLessThan(backlog);
        ProcessSignals.send("CONT", worker.handle().pid());
    }

    private void assertThatTheChangedJobHasNotOverlapped() {
        List<Long> begins = printed(all, "began");
        List<Long> ends = printed(all, "ended");
        assertThat(begins).hasSizeGreaterThan(2).hasSizeLessThanOrEqualTo(ends.size() + 1);
        for (int run = 1; run < begins.size(); run++) {
            assertThat(begins.get(run)).isGreaterThanOrEqualTo(ends.get(run - 1));
        }
    }

    /** The sorted numbers in the complete lines with this word. */
    private static List<Long> printed(List<ChildProcess> workers, String word) {
        return workers.stream()
                .flatMap(worker -> worker.lines().stream())
                .filter(line -> line.startsWith("> " + word) && line.endsWith("."))
                .map(line -> Long.valueOf(line.split(" ", -1)[2]))
                .sorted()
                .toList();
    }

    private List<Long> ticks() {
        return sql.queryForList("select due from ticks", Long.class);
    }

    private int count(String rows) {
        return sql.queryForObject("select count(*) from " + rows, Integer.class);
    }

    private static void until(Callable<Boolean> condition) {
        await().atMost(LIMIT).pollInterval(Duration.ofMillis(200)).until(condition);
    }
}
