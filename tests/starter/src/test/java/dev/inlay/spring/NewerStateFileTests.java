package dev.inlay.spring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.spring.internal.runtime.InlayAutoConfiguration;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

@ExtendWith(OutputCaptureExtension.class)
class NewerStateFileTests {

    @Test
    void aFileOfALaterReleaseStopsTheStartAndIsNotReportedAsAnOutage(@TempDir Path folder, CapturedOutput output)
            throws SQLException {
        Path file = folder.resolve("orders.db");
        ApplicationContextRunner application = new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(InlayAutoConfiguration.class))
                .withPropertyValues(
                        "inlay.app-id=shop",
                        "inlay.isolated=true",
                        "inlay.components.statestore.type=state.sqlite",
                        "inlay.components.statestore.metadata.connectionString=" + file);
        application.run(context -> assertThat(context).hasNotFailed());
        try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + file);
                Statement statement = connection.createStatement()) {
            statement.executeUpdate("update metadata set value = '99'");
        }

        application.run(context -> assertThat(context).getFailure().hasStackTraceContaining("format version 99"));

        assertThat(output.getAll().lines())
                .noneMatch(line -> line.contains("format version 99") && line.contains("waiting up to"));
    }
}
