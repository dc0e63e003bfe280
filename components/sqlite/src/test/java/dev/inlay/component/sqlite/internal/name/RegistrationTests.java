package dev.inlay.component.sqlite.internal.name;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.inlay.component.AppIdentity;
import dev.inlay.component.sqlite.internal.SqliteAddress;
import dev.inlay.component.sqlite.internal.SqliteDatabase;
import dev.inlay.peer.PeerAddress;
import dev.inlay.time.TimeSource;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** Who shares an app id with whom. */
class RegistrationTests {

    private static final Duration LIMIT = Duration.ofSeconds(10);
    private static final AppIdentity ORDERS = new AppIdentity("orders", "");

    @TempDir
    private Path folder;

    private final List<SqliteNameResolver> open = new ArrayList<>();

    @AfterEach
    void close() {
        open.forEach(resolver -> resolver.close().block(LIMIT));
    }

    @Test
    void anotherProgramWithTheSameAppIdIsToldAndAReplicaIsNot() {
        Logger logger = (Logger) LoggerFactory.getLogger(SqliteNameResolver.class);
        ListAppender<ILoggingEvent> lines = new ListAppender<>();
        lines.start();
        logger.addAppender(lines);
        try {
            register("/shop/orders.jar", 1);
            register("/shop/orders.jar", 2);
            assertThat(lines.list).isEmpty();

            register("/demo/copy.jar", 3);
            assertThat(lines.list)
                    .singleElement()
                    .extracting(ILoggingEvent::getFormattedMessage)
                    .asString()
                    .contains("'orders'", "/shop/orders.jar", "another app id");
        } finally {
            logger.detachAppender(lines);
        }
    }

    private void register(String program, int port) {
        SqliteNameResolver resolver = new SqliteNameResolver(
                new SqliteDatabase(
                        SqliteAddress.parse(folder.resolve("registry.db").toString()), Duration.ofSeconds(5), true),
                new HostTable("hosts", "metadata"),
                Duration.ofSeconds(5),
                new Registration("instance-" + port, program),
                TimeSource.system());
        open.add(resolver);
        resolver.init()
                .then(resolver.register(ORDERS, new PeerAddress("127.0.0.1", port)))
                .block(LIMIT);
    }

    @Test
    void aProgramIsItsJarOrItsMainClassWithoutArguments() throws Exception {
        Files.createFile(folder.resolve("app.jar"));

        assertThat(Registration.program("app.jar --password=secret", folder))
                .isEqualTo(folder.resolve("app.jar").toString());
        assertThat(Registration.program("com.example.Main secret", folder)).isEqualTo("com.example.Main in " + folder);
    }
}
