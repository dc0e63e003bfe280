package dev.inlay.spring.move;

import static dev.inlay.spring.move.MovingShop.RUNS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.InstanceOfAssertFactories.THROWABLE;
import static org.awaitility.Awaitility.await;

import dev.inlay.internal.cluster.move.DataLocationException;
import dev.inlay.job.TaskOptions;
import dev.inlay.pubsub.PublishOptions;
import dev.inlay.testkit.redis.EmbeddedRedis;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** {@code inlay.cluster.move-from}, from real files and a real Redis into real databases. */
@ExtendWith(OutputCaptureExtension.class)
abstract class AbstractMoveTests {

    static final Duration LIMIT = Duration.ofSeconds(60);
    static final Duration HOUR = Duration.ofHours(1);
    static final TaskOptions LATER = TaskOptions.after(Duration.ofDays(1));
    static final String STATE_IN_REDIS = "inlay.components.statestore.type=state.redis";
    static final String WITHOUT_MOVE = "inlay.cluster.ignore-data-in=file";
    static final Executor NEW_THREAD = task -> new Thread(task).start();

    /** Ends with the JVM. */
    static final EmbeddedRedis REDIS = startRedis();

    @TempDir
    Path home;

    private static EmbeddedRedis startRedis() {
        try {
            return EmbeddedRedis.start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @BeforeEach
    void reset() {
        REDIS.commands().flushall();
        RUNS.clear();
        MovingShop.isMailDown = false;
    }

    Shop start(Stream<String> properties, String... more) {
        return new Shop(MovingShop.start(MovingShop.arguments(
                home, Stream.concat(properties, Stream.of(more)).toList())));
    }

    Shop move(Source source, Database database, String... more) {
        return start(database.moving(source).stream(), more);
    }

    Shop startOn(Path otherHome, Stream<String> properties, String... more) {
        return new Shop(MovingShop.start(MovingShop.arguments(
                otherHome, Stream.concat(properties, Stream.of(more)).toList())));
    }

    static void assertRefused(Supplier<? extends AutoCloseable> start, String... texts) {
        Throwable failure = catchThrowable(() -> start.get().close());
        assertThat(Stream.iterate(failure, Objects::nonNull, Throwable::getCause))
                .as("the causes of %s", failure)
                .filteredOn(DataLocationException.class::isInstance)
                .singleElement(THROWABLE)
                .hasMessageContainingAll(texts);
    }

    Path stateFile() {
        return home.resolve(".inlay/state/shop.db");
    }

    Path eventFile() {
        return home.resolve(".inlay/events.db");
    }

    static List<String> runs(String kind) {
        return RUNS.stream().filter(run -> run.startsWith(kind)).toList();
    }

    /** Leaves the consumer group of the orders, which an instance creates in the background. */
    void subscribe(Source source, String... properties) {
        JdbcTemplate file = new JdbcTemplate(new DriverManagerDataSource("jdbc:sqlite:" + eventFile()));
        String groups = "select count(*) from consumer_groups where topic = 'orders'";
        Shop former = start(source.properties(), properties);
        try (former) {
            await().atMost(LIMIT)
                    .ignoreExceptionsInstanceOf(DataAccessException.class)
                    .until(() -> source == Source.FILE || source == Source.REDIS
                            ? file.queryForObject(groups, Long.class) > 0
                            : REDIS.commands().exists("orders") > 0);
        }
    }

    /** Each is so large that it is copied in a transaction of its own. */
    void leaveEvents(Source source, int first, int end, String... properties) {
        subscribe(source, properties);
        try (Shop former = start(Stream.concat(source.properties(), Stream.of(properties)), "shop.listens=false")) {
            for (int n = first; n < end; n++) {
                Map<String, Object> event = Map.of("number", n, "text", "x".repeat(200_000));
                former.events().publish("pubsub", "orders", event, PublishOptions.DEFAULT.withKey("ann"));
            }
        }
    }

    void assertEventsArrive(Database database, int count) {
        Shop member = start(database.cluster());
        try (member) {
            await().atMost(LIMIT).until(() -> database.count("inlay_pubsub_messages") == 0);
        }
        assertThat(runs("event"))
                .isEqualTo(IntStream.range(0, count).mapToObj(n -> "event " + n).toList());
    }

    /** Without a subscription, the broker would create its tables only at its first use. */
    void createTables(Database database) {
        start(database.cluster(), "shop.listens=false", "inlay.start.components=all", WITHOUT_MOVE)
                .close();
    }
}
