package dev.inlay.component.redis.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.component.ComponentFactory;
import dev.inlay.component.ComponentMetadata;
import dev.inlay.component.InvalidComponentException;
import dev.inlay.component.MetadataField;
import dev.inlay.component.redis.internal.RedisConnectionSettings.Cluster;
import dev.inlay.component.redis.internal.RedisConnectionSettings.Login;
import dev.inlay.component.redis.internal.RedisConnectionSettings.Sentinel;
import dev.inlay.testkit.component.TestManifest;
import io.lettuce.core.RedisCredentialsProvider.ImmediateRedisCredentialsProvider;
import io.lettuce.core.RedisURI;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Dapr's metadata fields mean here what they mean there. */
class RedisMetadataTests {

    @ParameterizedTest
    @CsvSource({
        "redis:6380, redis:6380",
        "redis, redis:6379",
        "10.1.2.3:1, 10.1.2.3:1",
        "[::1]:7000, [::1]:7000",
        "::1, [::1]:6379",
        "[fe80::1], [fe80::1]:6379"
    })
    void a_host_may_have_these_forms(String text, String address) {
        assertThat(settings("redisHost", text).address()).isEqualTo(address);
    }

    @Test
    void the_port_may_stand_in_its_own_field() {
        assertThat(settings("redisHost", "redis", "redisPort", "7001").address())
                .isEqualTo("redis:7001");
        assertThat(settings("redisHost", "redis:7001", "redisPort", "7001").address())
                .isEqualTo("redis:7001");
        assertInvalid("has port 7001 and 'redisPort' is 7002", "redisHost", "redis:7001", "redisPort", "7002");
    }

    @ParameterizedTest
    @ValueSource(strings = {"redis:", "redis:none", "redis:0", "redis:65536", "redis://redis:6379", ":6379", "[::1"})
    void other_forms_of_a_host_are_refused(String text) {
        assertInvalid("'redisHost' has '" + text + "' (expected: host:port", "redisHost", text);
    }

    @Test
    void several_hosts_need_a_cluster_or_sentinels() {
        String hosts = "a:1, b:2,c";
        assertInvalid("several addresses", "redisHost", hosts);
        assertThat(settings("redisHost", hosts, "redisType", "Cluster").topology())
                .isEqualTo(new Cluster(
                        List.of(new RedisAddress("a", 1), new RedisAddress("b", 2), new RedisAddress("c", 6379))));
        assertInvalid("'sentinelMasterName' is missing", "redisHost", hosts, "failover", "true");
    }

    @Test
    void sentinels_have_a_login_of_their_own() {
        RedisConnectionSettings settings = settings(
                "redisHost", "s1:26379,s2:26379",
                "failover", "true",
                "sentinelMasterName", "mymaster",
                "sentinelUsername", "watcher",
                "sentinelPassword", "w",
                "redisUsername", "app",
                "redisPassword", "p",
                "redisDB", "4");
        assertThat(settings.topology())
                .isEqualTo(new Sentinel(
                        "mymaster",
                        List.of(new RedisAddress("s1", 26379), new RedisAddress("s2", 26379)),
                        new Login("watcher", "w")));
        RedisURI uri = RedisClientBuilder.uri(settings);
        assertThat(uri.getSentinels())
                .hasSize(2)
                .allSatisfy(sentinel -> assertThat(usernameOf(sentinel)).isEqualTo("watcher"));
        assertThat(usernameOf(uri)).isEqualTo("app");
        assertThat(uri.getDatabase()).isEqualTo(4);
    }

    @Test
    void a_login_keeps_the_handshake_on_the_event_loop() {
        RedisURI uri = RedisClientBuilder.uri(settings("redisHost", "redis:6379", "redisPassword", "p"));

        assertThat(uri.getCredentialsProvider()).isInstanceOf(ImmediateRedisCredentialsProvider.class);
    }

    @Test
    void timeouts_are_goes_durations_or_milliseconds() {
        var timing = settings(
                        "redisHost", "h",
                        "dialTimeout", "750",
                        "readTimeout", "2s",
                        "redisMinRetryInterval", "100ms",
                        "redisMaxRetryInterval", "1s")
                .timing();
        assertThat(timing.connect()).isEqualTo(Duration.ofMillis(750));
        assertThat(timing.command()).isEqualTo(Duration.ofSeconds(2));
        assertThat(timing.minReconnect()).isEqualTo(Duration.ofMillis(100));
        assertThat(timing.maxReconnect()).isEqualTo(Duration.ofSeconds(1));
        assertThat(settings("redisHost", "h", "readTimeout", "-1").timing().command())
                .isEqualTo(Duration.ZERO);
        assertThat(settings("redisHost", "h", "readTimeout", "0").timing().command())
                .isEqualTo(Duration.ofSeconds(3));
    }

    @Test
    void tls_checks_the_peer_unless_told_otherwise() {
        assertThat(settings("redisHost", "h").tls()).isNull();
        RedisURI checked = RedisClientBuilder.uri(settings("redisHost", "h", "enableTLS", "true"));
        assertThat(checked.isSsl()).isTrue();
        assertThat(checked.isVerifyPeer()).isTrue();
        RedisURI unchecked = RedisClientBuilder.uri(
                settings("redisHost", "h", "enableTLS", "true", "insecureSkipTLSVerify", "true"));
        assertThat(unchecked.isVerifyPeer()).isFalse();
    }

    @Test
    void all_faults_are_told_at_once_and_no_secret_is() {
        Map<String, String> metadata = new HashMap<>();
        metadata.put("redisHost", "a,b");
        metadata.put("enableTLS", "true");
        metadata.put("clientCert", "no certificate");
        metadata.put("clientKey", "s3cr3t");
        metadata.put("useOIDC", "true");
        metadata.put("redisPassword", "pa55");
        assertThatThrownBy(() -> RedisMetadata.settings(checked(metadata)))
                .isInstanceOf(InvalidComponentException.class)
                .hasMessageContainingAll("'useOIDC'", "'redisHost'", "'clientCert'")
                .hasMessageNotContainingAny("s3cr3t", "pa55");
    }

    @ParameterizedTest
    @CsvSource({
        "caCert, c, enableTLS, true",
        "clientCert, c, enableTLS, true",
        "sentinelMasterName, m, failover, true",
        "redisUsername, u, redisPassword, p"
    })
    void a_field_that_has_no_effect_without_another_is_reported(String field, String value, String other, String on) {
        assertThat(RedisMetadata.warnings(checked(Map.of("redisHost", "h", field, value))))
                .singleElement()
                .asString()
                .contains(field, other);
        assertThat(RedisMetadata.warnings(checked(Map.of("redisHost", "h", field, value, other, on))))
                .isEmpty();
    }

    @Test
    void retries_and_a_database_in_a_cluster_are_reported() {
        Map<String, String> metadata =
                Map.of("redisHost", "h", "redisType", "cluster", "redisDB", "2", "redisMaxRetries", "3");
        assertThat(RedisMetadata.warnings(checked(metadata)))
                .satisfiesExactly(
                        warning -> assertThat(warning).contains("'redisDB'"),
                        warning -> assertThat(warning).contains("'redisMaxRetries'", "Resiliency"));
    }

    @Test
    void a_negative_dial_timeout_means_the_default() {
        assertThat(RedisClientBuilder.options(settings("redisHost", "h", "dialTimeout", "-1"))
                        .getSocketOptions()
                        .getConnectTimeout())
                .isEqualTo(Duration.ofSeconds(5));
    }

    @Test
    void a_certificate_needs_its_key() {
        assertInvalid("'clientKey' is missing", "redisHost", "h", "enableTLS", "true", "clientCert", "c");
        assertInvalid("'clientCert' is missing", "redisHost", "h", "enableTLS", "true", "clientKey", "c");
    }

    private static final String CONNECTION = "redisHost redisPort enableTLS insecureSkipTLSVerify clientCert clientKey"
            + " failover sentinelMasterName redeliverInterval processingTimeout redisType redisDB redisMaxRetries"
            + " redisMinRetryInterval redisMaxRetryInterval dialTimeout readTimeout writeTimeout poolSize poolTimeout"
            + " maxConnAge minIdleConns idleCheckFrequency idleTimeout redisUsername redisPassword sentinelUsername"
            + " sentinelPassword useOIDC oidcTokenEndpoint oidcClientID oidcClientAssertionCert oidcClientAssertionKey"
            + " oidcResource oidcAudience oidcScopes oidcKid oidcCACert";

    static Stream<Arguments> daprsFields() {
        return Stream.of(
                Arguments.of(new RedisStateStoreFactory(), "ttlInSeconds queryIndexes"),
                Arguments.of(new RedisBrokerFactory(), "consumerID queueDepth concurrency maxLenApprox streamTTL"));
    }

    @ParameterizedTest
    @MethodSource("daprsFields")
    void every_field_of_daprs_component_is_known_and_secrets_are_marked(ComponentFactory factory, String own) {
        Map<String, String> dapr = new HashMap<>();
        for (String name : (CONNECTION + " " + own).split(" ")) {
            dapr.put(name, "");
        }
        List<MetadataField> fields = factory.fields();
        assertThat(ComponentMetadata.unknown(fields, dapr)).isEmpty();
        assertThat(fields)
                .filteredOn(MetadataField::sensitive)
                .extracting(MetadataField::name)
                .containsExactlyInAnyOrder("clientKey", "redisPassword", "sentinelPassword", "oidcClientAssertionKey");
    }

    @Test
    void a_broker_has_daprs_defaults() {
        StreamSettings settings = streams(Map.of());
        assertThat(settings.group()).isEqualTo("app");
        assertThat(settings.processingTimeout()).isEqualTo(Duration.ofMinutes(1));
        assertThat(settings.redeliverInterval()).isEqualTo(Duration.ofSeconds(15));
        assertThat(settings.queueDepth()).isEqualTo(100);
        assertThat(settings.concurrency()).isEqualTo(10);
    }

    @Test
    void a_broker_redelivers_if_both_times_are_set() {
        assertThat(streams(Map.of("processingTimeout", "2000")).processingTimeout())
                .isEqualTo(Duration.ofSeconds(2));
        assertThat(streams(Map.of("processingTimeout", "0")).redelivers()).isFalse();
        assertThat(streams(Map.of("redeliverInterval", "0")).redelivers()).isFalse();
    }

    @Test
    void a_broker_must_handle_at_least_one_message() {
        assertThatThrownBy(() -> streams(Map.of("concurrency", "0")))
                .isInstanceOf(InvalidComponentException.class)
                .hasMessageContaining("'concurrency' has '0' (expected: at least 1)");
    }

    private static StreamSettings streams(Map<String, String> metadata) {
        return StreamSettings.of(TestManifest.of(new RedisBrokerFactory())
                .with("redisHost", "h")
                .with(metadata)
                .context());
    }

    private static void assertInvalid(String message, String... metadata) {
        assertThatThrownBy(() -> settings(metadata))
                .isInstanceOf(InvalidComponentException.class)
                .hasMessageContaining(message);
    }

    private static RedisConnectionSettings settings(String... metadata) {
        Map<String, String> values = new HashMap<>();
        for (int i = 0; i < metadata.length; i += 2) {
            values.put(metadata[i], metadata[i + 1]);
        }
        return RedisMetadata.settings(checked(values));
    }

    private static ComponentMetadata checked(Map<String, String> values) {
        return ComponentMetadata.of(new RedisStateStoreFactory().fields(), values);
    }

    private static String usernameOf(RedisURI uri) {
        return uri.getCredentialsProvider()
                .resolveCredentials()
                .blockOptional()
                .orElseThrow()
                .getUsername();
    }
}
