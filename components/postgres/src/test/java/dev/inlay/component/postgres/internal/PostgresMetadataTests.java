package dev.inlay.component.postgres.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.inlay.component.ComponentMetadata;
import dev.inlay.testkit.internal.Proxies;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PostgresMetadataTests {

    @ParameterizedTest
    @CsvSource({"42.7.11, false", "42.6.20, false", "42.7.12, true", "42.10.0, true"})
    void channelBindingNeedsARecentDriver(String version, boolean isRecent) {
        JdbcDriver driver =
                Proxies.proxy(JdbcDriver.class, (proxy, method, arguments) -> "PostgreSQL JDBC Driver " + version);

        ConnectionParameters.check(Map.of("channel_binding", "prefer"), driver);
        Throwable refusal =
                catchThrowable(() -> ConnectionParameters.check(Map.of("channel_binding", "require"), driver));

        if (isRecent) {
            assertThat(refusal).isNull();
        } else {
            assertThat(refusal).hasMessageContainingAll("channel_binding", version, "42.7.12", "postgresql.version");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "0, 0, '', 4, PT5M",
        "0, 0, pool_max_conns=3 pool_max_conn_idle_time=1m, 3, PT1M",
        "5, 30s, pool_max_conns=3 pool_max_conn_idle_time=1m, 5, PT30S"
    })
    void aLimitOfZeroIsNotSet(
            String maxConns, String idleTime, String parameters, int connections, Duration maxIdleTime) {
        PostgresMetadata metadata = PostgresMetadata.of(ComponentMetadata.of(
                PostgresMetadata.fields(),
                Map.of(
                        "connectionString", "host=db " + parameters,
                        "maxConns", maxConns,
                        "connectionMaxIdleTime", idleTime)));

        assertThat(metadata.maxConnections()).isEqualTo(connections);
        assertThat(metadata.maxIdleTime()).isEqualTo(maxIdleTime);
    }
}
