package dev.inlay.spring.move;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inlay.testkit.process.ChildProcess;
import io.lettuce.core.ScriptOutputType;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** The memory of a move does not grow with the data. */
@Tag("slow")
class LargeMoveTests extends AbstractMoveTests {

    private static final Duration LONG_LIMIT = Duration.ofMinutes(15);

    @ParameterizedTest
    @CsvSource({"FILE, POSTGRESQL", "REDIS, MARIADB"})
    void moreDataThanTheHeapHoldsMovesAlthoughTheProcessIsKilled(Source source, Server server) {
        int keys = Integer.getInteger("inlay.move.keys", 10_000);
        int heapMb = keys < 1_000_000 ? 128 : 256;
        Database database = server.create();
        start(source.properties()).close();
        fill(source, keys, (int) Math.max(300, ((long) heapMb << 20) / keys + 1));
        List<String> command = ChildProcess.javaCommand(
                List.of("-Xmx" + heapMb + "m", "-XX:+ExitOnOutOfMemoryError"),
                MovingShop.class,
                MovingShop.arguments(home, database.moving(source)));

        try (ChildProcess first = ChildProcess.start(command, Map.of(), home.resolve("first.log"))) {
            await().atMost(LONG_LIMIT)
                    .pollInterval(Duration.ofMillis(100))
                    .ignoreExceptionsInstanceOf(DataAccessException.class)
                    .until(() -> {
                        first.checkAlive();
                        return database.count("(select 1 from inlay_state limit " + keys / 10 + ") s") == keys / 10;
                    });
            first.handle().destroyForcibly();
            first.handle().onExit().join();
        }
        assertThat(database.count("inlay_state")).isLessThan(keys);
        try (ChildProcess second = ChildProcess.start(command, Map.of(), home.resolve("second.log"))) {
            assertThat(second.handle().onExit()).succeedsWithin(LONG_LIMIT);
            second.lines().forEach(System.out::println);
            assertThat(String.join("\n", second.lines()))
                    .contains("Resuming the move", "Moved the data")
                    .contains("Keys of state, actors and workflows: " + keys + ";");
        }

        assertThat(database.count("inlay_state s where s.%s like 'shop||key-%%'"
                        .formatted(server == Server.POSTGRESQL ? "key" : "id")))
                .isEqualTo(keys);
    }

    /** Together, the values are larger than the heap. */
    private void fill(Source source, int keys, int length) {
        String value = '"' + "x".repeat(length) + '"';
        if (source == Source.FILE) {
            new JdbcTemplate(new DriverManagerDataSource("jdbc:sqlite:" + stateFile()))
                    .update(
                            "with recursive numbers (n) as (select 1 union all select n + 1 from numbers where n < ?)"
                                    + " insert into state (key, value, is_binary, etag) select 'shop||key-' || n, ?, false, n from numbers",
                            keys,
                            value);
            return;
        }
        String script =
                "for n = ARGV[1], ARGV[2] do redis.call('HSET', 'shop||key-' .. n, 'data', ARGV[3], 'version', 1) end";
        for (int first = 1; first <= keys; first += 10_000) {
            String last = Integer.toString(Math.min(keys, first + 9_999));
            REDIS.commands().eval(script, ScriptOutputType.STATUS, new String[0], "" + first, last, value);
        }
    }
}
