package dev.inlay.controlplane.dashboard.log;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.dashboard.internal.log.LogQuery;
import dev.inlay.dashboard.internal.log.OutputLine;
import dev.inlay.time.TimeSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@SuppressWarnings("NullAway.Init")
class LogFollowerTests {

    private static final LogQuery ALL = new LogQuery("", false, "", null);
    private static final String TRACE = "4bf92f3577b34da6a3ce929d0e0e4736";

    @TempDir
    Path folder;

    private final LogStore store = new LogStore(1 << 20);
    private final LogFollower follower = new LogFollower(store, TimeSource.system());
    private Path file;

    @BeforeEach
    void create() throws IOException {
        file = Files.createFile(folder.resolve("app.log"));
    }

    private void write(String text) throws IOException {
        Files.writeString(file, text, StandardOpenOption.APPEND);
        follower.read(Map.of(file, "orders"));
    }

    private List<String> messages() {
        return store.find(ALL, 100).stream().map(OutputLine::message).toList();
    }

    @Test
    void linesOfSpringBootHaveLevelTimeAndTrace() throws IOException {
        write("2026-12-23T22:40:54.874Z  WARN 7 --- [orders] [parallel-1] [" + TRACE
                + "-00f067aa0ba902b7] d.i.OrderController : Got a new order!\n");

        assertThat(store.find(ALL, 10)).singleElement().satisfies(line -> {
            assertThat(line.message()).isEqualTo("Got a new order!");
            assertThat(line.level()).isEqualTo("WARN");
            assertThat(line.time()).isEqualTo(Instant.parse("2026-12-23T22:40:54.874Z"));
            assertThat(line.traceId()).isEqualTo(TRACE);
            assertThat(line.spanId()).isEqualTo("00f067aa0ba902b7");
            assertThat(line.appId()).isEqualTo("orders");
        });
    }

    @Test
    void aStackTraceBelongsToItsLine() throws IOException {
        write("2026-12-23T22:40:54.874Z ERROR 7 --- [orders] [main] [" + TRACE + "-00f067aa0ba902b7] a.B : Failed\n"
                + "java.lang.IllegalStateException: no\n\tat a.B.c(B.java:1)\n"
                + "2026-12-23T22:40:55.874Z  INFO 7 --- [orders] [main] a.B : Better\n");

        assertThat(store.find(new LogQuery("", true, "", TRACE), 10))
                .extracting(OutputLine::message)
                .containsExactly("Failed", "java.lang.IllegalStateException: no", "\tat a.B.c(B.java:1)");
    }

    @Test
    void anyNumberOfBracketsIsRead() throws IOException {
        String line = "2026-12-23T22:40:54.874Z  INFO 7 --- " + "[a]".repeat(10_000);

        write(line + "\n");

        assertThat(messages()).containsExactly(line);
    }

    @Test
    void aLineIsReadWhenItIsWhole() throws IOException {
        write("Listening on ");
        assertThat(messages()).isEmpty();

        write("port 3000\r\nnext");
        assertThat(messages()).containsExactly("Listening on port 3000");
    }

    @Test
    void ofALongFileTheEndIsRead() throws IOException {
        write("");
        LogFollower late = new LogFollower(store, TimeSource.system());
        Files.writeString(file, "line\n".repeat(100_000) + "last\n");

        late.read(Map.of(file, "orders"));

        assertThat(store.last()).isBetween(40_000L, 60_000L);
        assertThat(messages()).endsWith("last").doesNotContain("ine", "ne", "e");
    }

    @Test
    void linesAreFoundByApplicationTextAndLevel() throws IOException {
        write("Got order 1\nGot order 2\n");

        assertThat(store.find(new LogQuery("orders", false, "ORDER 2", null), 10))
                .hasSize(1);
        assertThat(store.find(new LogQuery("others", false, "", null), 10)).isEmpty();
        assertThat(store.find(new LogQuery("", true, "", null), 10)).isEmpty();
        assertThat(store.find(ALL, 1)).extracting(OutputLine::message).containsExactly("Got order 2");
    }

    @Test
    void aFileThatWasEmptiedIsReadFromItsBeginning() throws IOException {
        write("one\ntwo\nunfinished");

        Files.writeString(file, "");
        write("three\n");

        assertThat(messages()).containsExactly("one", "two", "three");
    }
}
