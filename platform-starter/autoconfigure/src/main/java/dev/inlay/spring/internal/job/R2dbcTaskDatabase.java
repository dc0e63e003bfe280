package dev.inlay.spring.internal.job;

import dev.inlay.internal.sql.Sql;
import dev.inlay.internal.sql.SqlProduct;
import dev.inlay.spring.internal.sql.R2dbcSql;
import dev.inlay.spring.internal.transaction.R2dbcDatabase;
import io.r2dbc.spi.Connection;
import io.r2dbc.spi.Wrapped;
import org.springframework.r2dbc.core.DatabaseClient;
import reactor.core.publisher.Mono;

/** The transaction is that of Reactor's context. */
record R2dbcTaskDatabase(R2dbcDatabase database, DatabaseClient client, Sql statements) implements TaskDatabase {

    R2dbcTaskDatabase(R2dbcDatabase database) {
        this(database, DatabaseClient.create(database.connections()), new R2dbcSql(database.connections()));
    }

    /** The statements have the markers of PostgreSQL, so tasks for another database pass through the outbox. */
    @Override
    public Mono<Object> connectionTo(SqlProduct product) {
        return client.inConnection(connection -> product == SqlProduct.POSTGRESQL
                        && product.hasName(connection.getMetadata().getDatabaseProductName())
                ? Mono.just(physical(connection))
                : Mono.empty());
    }

    private static Object physical(Connection connection) {
        return connection instanceof Wrapped<?> wrapper
                        && wrapper.unwrap() instanceof Connection wrapped
                        && !wrapped.equals(connection)
                ? physical(wrapped)
                : connection;
    }

    @Override
    public <T> Mono<T> await(Mono<T> work) {
        return work;
    }
}
