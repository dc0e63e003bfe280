package dev.inlay.controlplane.scheduler.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.logging.StreamHandler;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DialectTests {

    @Test
    void theUrlSaysWhichDatabaseItIs() {
        assertThat(Dialect.of("jdbc:sqlite:jobs.db")).isEqualTo(Dialect.SQLITE);
        assertThat(Dialect.of("jdbc:postgresql://db:5432/jobs?user=inlay&password=a%25b"))
                .isEqualTo(Dialect.POSTGRESQL);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "jdbc:postgresql://db/jobs?user=inlay&password=secret%",
                "jdbc:postgresql://inlay:secret@db:x/jobs",
                "jdbc:postgresql://db:5432?user=inlay&password=secret"
            })
    void noMessageContainsThePasswordOfAnInvalidUrl(String url) {
        ByteArrayOutputStream log = new ByteArrayOutputStream();
        StreamHandler handler = new StreamHandler(log, new SimpleFormatter());
        Logger driver = Logger.getLogger("org.postgresql");
        driver.addHandler(handler);
        try {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> Dialect.of(url))
                    .withMessageStartingWith("the database URL cannot be read (expected: ")
                    .withMessageNotContaining("secret");
        } finally {
            driver.removeHandler(handler);
            handler.close();
        }
        assertThat(log.toString(StandardCharsets.UTF_8)).doesNotContain("secret");
    }
}
