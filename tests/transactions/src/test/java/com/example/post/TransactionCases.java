package com.example.post;

import static org.junit.jupiter.api.DynamicContainer.dynamicContainer;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import com.example.post.Office.Server;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicContainer;
import org.junit.jupiter.api.DynamicTest;

/** A call that has returned is stored, or was rolled back with its transaction. */
final class TransactionCases {

    private TransactionCases() {}

    static DynamicContainer on(Server server, boolean autoCommit, Path home) {
        Office office = Office.start(
                server.newDatabase(),
                home,
                server.cluster(),
                "--inlay.isolated=false",
                "--spring.datasource.hikari.auto-commit=" + autoCommit);
        SpringCases spring = new SpringCases(office);
        ConnectionCases connections = new ConnectionCases(office);
        Stream<DynamicTest> tests = Stream.of(
                dynamicTest("every phase and propagation with JDBC", () -> spring.check("jdbc")),
                dynamicTest("every phase and propagation with JPA", () -> spring.check("jpa")),
                dynamicTest("listeners of a manager that is no bean", spring::checkManagerThatIsNoBean),
                dynamicTest("calls follow the transaction of a connection", connections::followTheTransaction),
                dynamicTest(
                        "an unfit connection is refused",
                        () -> connections.refuseAnUnfitConnection(server.newDatabase())));
        // Jdbi takes a connection without auto-commit to be in somebody else's transaction.
        Stream<DynamicTest> examples = autoCommit
                ? Stream.of(dynamicTest("the examples for Jdbi and jOOQ work", connections::workWithJdbiAndJooq))
                : Stream.empty();
        return dynamicContainer(server.name(), Stream.concat(tests, examples).onClose(office::close));
    }
}
