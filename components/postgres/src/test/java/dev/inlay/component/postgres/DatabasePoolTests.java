package dev.inlay.component.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.time.TimeSource;
import io.r2dbc.pool.ConnectionPool;
import io.r2dbc.spi.Connection;
import io.r2dbc.spi.ConnectionFactory;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;

class DatabasePoolTests {

    private static final Duration LIMIT = Duration.ofSeconds(30);

    private static <T> T answering(Class<T> type, Function<String, Object> byMethod) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(),
                new Class<?>[] {type},
                (proxy, method, arguments) -> byMethod.apply(method.getName())));
    }

    /** The pool closes some connections in the background, where Reactor would log a failure as a dropped error. */
    @Test
    void closingAConnectionThatTheServerHasResetDoesNotFail() {
        IOException failure = new IOException("Connection reset by peer");
        Connection reset = answering(Connection.class, method -> switch (method) {
            case "close" -> Mono.error(failure);
            case "validate" -> Mono.just(true);
            default -> method;
        });
        ConnectionPool pool = Database.newPool(
                answering(ConnectionFactory.class, method -> method.equals("create") ? Mono.just(reset) : method),
                new Database.Settings("test", 2, LIMIT, LIMIT, Map.of(), TimeSource.system()));

        pool.create().flatMap(lent -> Mono.from(lent.close())).block(LIMIT);

        assertThat(pool.disposeLater().toFuture()).succeedsWithin(LIMIT);
    }
}
