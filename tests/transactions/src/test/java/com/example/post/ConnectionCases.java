package com.example.post;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.pubsub.PublishClient;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jdbi.v3.core.Jdbi;
import org.jooq.impl.DSL;
import org.jooq.tools.jdbc.JDBCUtils;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.PlatformTransactionManager;
import reactor.core.scheduler.Schedulers;

/** Every call that takes a connection. */
record ConnectionCases(Office office) {

    private static final Set<Call> CALLS = EnumSet.complementOf(EnumSet.of(Call.STATE));

    private void makeAll(Connection connection, String name) {
        CALLS.forEach(call -> call.make(office.clients().withConnection(connection), name));
    }

    private void assertEffects(String group, String... names) {
        CALLS.forEach(call -> office.assertEffects(call, group, List.of(names)));
    }

    void followTheTransaction() throws SQLException {
        String group = office.newGroup();
        try (Connection connection = office.begin()) {
            makeAll(connection, group + " rolled back");
            connection.rollback();

            makeAll(connection, group + " committed");
            Savepoint savepoint = connection.setSavepoint();
            makeAll(connection, group + " after a savepoint");
            connection.rollback(savepoint);
            assertEffects(group);
            connection.commit();
            assertEffects(group, group + " committed");

            connection.setAutoCommit(true);
            Phase.BODY_OF_ROLLBACK.run(
                    office.context(),
                    office.context().getBean(PlatformTransactionManager.class),
                    () -> makeAll(connection, group + " beside Spring"));
        }

        assertEffects(group, group + " committed", group + " beside Spring");
    }

    /** The second registration of a name violates the primary key. */
    void workWithJdbiAndJooq() {
        String group = office.newGroup();
        Office.Clients clients = office.clients();
        office.sql().execute("CREATE TABLE users (name VARCHAR(50) PRIMARY KEY)");
        office.sql().update("INSERT INTO users VALUES (?)", group + " taken");
        JdbiUsers jdbi = new JdbiUsers(Jdbi.create(office.pool()), clients.jobs());
        JooqUsers jooq = new JooqUsers(
                DSL.using(office.pool(), JDBCUtils.dialect(office.url())), clients.events(), clients.workflows());

        assertThatThrownBy(() -> jdbi.register(group + " taken")).hasMessageContaining("INSERT INTO users");
        assertThatThrownBy(() -> jooq.register(group + " taken")).hasMessageContaining("INSERT INTO users");
        jdbi.register(group + " Ada");
        jooq.register(group + " Bob");

        office.assertEffects(Call.TASK, group, List.of(group + " Ada"));
        office.assertEffects(Call.EVENT, group, List.of(group + " Bob"));
        office.assertEffects(Call.START, group, List.of(group + " Bob"));
    }

    /** @param otherDatabase the URL of an empty one on the same server */
    void refuseAnUnfitConnection(String otherDatabase) throws SQLException {
        String group = office.newGroup();
        Connection closed = office.begin();
        closed.close();
        assertRefused(closed, group, "the connection is closed");
        try (Connection other = DriverManager.getConnection(otherDatabase);
                Connection otherProduct = DriverManager.getConnection("jdbc:h2:mem:")) {
            assertRefused(other, group, "outbox is not read");
            assertRefused(otherProduct, group, "outbox is not read");
        }
        try (Connection connection = office.begin()) {
            PublishClient events = office.context().getBean(PublishClient.class).withConnection(connection);
            assertThat(events.publish("pubsub", "users", group + " refused")
                            .subscribeOn(Schedulers.parallel())
                            .toFuture())
                    .failsWithin(Office.LIMIT)
                    .withThrowableThat()
                    .withMessageContaining("JDBC would block the thread");
        }
        List<String> checked = new ArrayList<>();
        for (String manager : List.of("jdbc", "jpa")) {
            Phase.AFTER_COMMIT_LISTENER.run(
                    office.context(),
                    office.context().getBean(manager, PlatformTransactionManager.class),
                    () -> new JdbcTemplate(office.pool()).execute((Connection ended) -> {
                        assertRefused(ended, group, "its transaction has ended");
                        return checked.add(manager);
                    }));
        }
        assertThat(checked).as("Spring only logs the failure of a callback").hasSize(2);

        assertEffects(group);
    }

    private void assertRefused(Connection connection, String group, String reason) {
        for (Call call : CALLS) {
            assertThatIllegalStateException()
                    .as(call.name())
                    .isThrownBy(() -> call.make(office.clients().withConnection(connection), group + " refused"))
                    .withMessageContainingAll(reason, "cure");
        }
    }
}
