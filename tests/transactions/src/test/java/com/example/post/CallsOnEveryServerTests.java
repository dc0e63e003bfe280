package com.example.post;

import com.example.post.Office.Server;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicContainer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** The {@link TransactionCases} that {@link CallsInTransactionTests} leaves out. */
@Tag("slow")
class CallsOnEveryServerTests {

    @TempDir
    Path home;

    @TestFactory
    Stream<DynamicContainer> withAutoCommit() {
        return Stream.of(Server.values()).map(server -> TransactionCases.on(server, true, home));
    }

    @TestFactory
    Stream<DynamicContainer> withoutAutoCommit() {
        return Stream.of(Server.MARIADB, Server.MYSQL).map(server -> TransactionCases.on(server, false, home));
    }

    /** Its tasks pass through the outbox, and its named jobs ignore Spring's transactions. */
    @Test
    void calls_follow_the_transaction_of_a_connection_in_the_test_of_an_application_without_a_cluster()
            throws SQLException {
        try (Office office = Office.start(Server.POSTGRESQL.newDatabase(), home, "--inlay.isolated=true")) {
            new ConnectionCases(office).followTheTransaction();
        }
    }
}
