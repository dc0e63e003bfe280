package dev.inlay.internal.sql;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MySqlProbesTests {

    private static final long START = 1_700_000_000;

    /** The formula of {@code uuid_short()}. With this id of the server, the value exceeds a signed long. */
    private static String counter(int port, long start, long calls) {
        return "db/" + port + "/" + Long.toUnsignedString((200L << 56) + (start << 24) + calls);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "the next call,                       5,        3306, 0,    6,        true",
        "a million calls of other clients,    5,        3306, 0,    1000005,  true",
        "an overflow into the upper bits,     16777215, 3306, 0,    16777217, true",
        "a restart in the same second,        5,        3306, 0,    0,        false",
        "a restart in the next second,        5,        3306, 1,    0,        false",
        "a restart after several overflows,   99000000, 3306, 3600, 0,        false",
        "another server,                      5,        3307, 0,    6,        false"
    })
    void tellsARestartFromFurtherCalls(
            String between, long callsBefore, int port, long secondsLater, long callsAfter, boolean isSameRun) {
        String earlier = counter(3306, START, callsBefore);
        String later = counter(port, START + secondsLater, callsAfter);

        assertThat(MySqlProbes.isSameRun(earlier, later)).as(between).isEqualTo(isSameRun);
    }
}
