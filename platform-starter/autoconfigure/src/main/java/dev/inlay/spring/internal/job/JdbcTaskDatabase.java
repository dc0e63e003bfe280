package dev.inlay.spring.internal.job;

import dev.inlay.spring.internal.transaction.JdbcCaller;
import dev.inlay.spring.internal.transaction.JdbcDatabase;
import org.springframework.jdbc.core.JdbcTemplate;

/** The transaction is that of the thread. */
final class JdbcTaskDatabase extends JdbcCaller implements TaskDatabase {

    private final JdbcDatabase database;

    JdbcTaskDatabase(JdbcDatabase database) {
        super(new JdbcTemplate(database.dataSource()));
        this.database = database;
    }

    @Override
    public JdbcDatabase database() {
        return database;
    }
}
