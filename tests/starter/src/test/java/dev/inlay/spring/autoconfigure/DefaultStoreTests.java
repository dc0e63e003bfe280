package dev.inlay.spring.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.inlay.InlayRuntime;
import dev.inlay.component.ComponentStatus;
import dev.inlay.component.redis.internal.RedisAddress;
import dev.inlay.component.redis.internal.RedisConnectionSettings;
import dev.inlay.component.redis.internal.RedisConnectionSettings.Cluster;
import dev.inlay.component.redis.internal.RedisConnectionSettings.Login;
import dev.inlay.component.redis.internal.RedisConnectionSettings.Sentinel;
import dev.inlay.error.InlayException;
import dev.inlay.lock.LockClient;
import dev.inlay.pubsub.BlockingPublishClient;
import dev.inlay.spring.BootClasses;
import dev.inlay.spring.internal.boot.InlayHealthAutoConfiguration;
import dev.inlay.spring.internal.boot.InlayRedisConnectionDetailsAutoConfiguration;
import dev.inlay.spring.internal.redis.InlayRedisAutoConfiguration;
import dev.inlay.spring.internal.runtime.InlayAutoConfiguration;
import dev.inlay.state.StateClient;
import dev.inlay.testkit.internal.redis.TestCertificate;
import dev.inlay.testkit.process.FreePorts;
import dev.inlay.testkit.redis.EmbeddedRedis;
import io.lettuce.core.metrics.CommandLatencyRecorder;
import io.lettuce.core.protocol.ProtocolKeyword;
import java.net.SocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.assertj.AssertableApplicationContext;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.data.redis.core.RedisOperations;
import org.springframework.samples.clinic.Visits;
import org.springframework.web.bind.annotation.RequestMapping;

/** The state store of an application that configures none. */
@ExtendWith(OutputCaptureExtension.class)
class DefaultStoreTests {

    private static final Duration LIMIT = Duration.ofSeconds(20);
    private static final String PASSWORD = "open-sesame";
    private static final int TLS_PORT = FreePorts.find();

    @TempDir
    static @Nullable Path folder;

    private static @Nullable EmbeddedRedis redis;

    private final ApplicationContextRunner application = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(
                    InlayAutoConfiguration.class,
                    InlayRedisAutoConfiguration.class,
                    InlayRedisConnectionDetailsAutoConfiguration.class,
                    BootClasses.REDIS,
                    SslAutoConfiguration.class))
            .withPropertyValues("HOME=" + folder)
            .withPropertyValues("spring.application.name=orders");

    @BeforeAll
    static void startRedis() throws Exception {
        TestCertificate certificate = TestCertificate.create();
        Path pem = Files.writeString(folder().resolve("redis.pem"), certificate.certificate());
        redis = EmbeddedRedis.start(
                "requirepass " + PASSWORD,
                "tls-port " + TLS_PORT,
                "tls-cert-file " + pem,
                "tls-key-file " + Files.writeString(folder().resolve("redis.key"), certificate.key()),
                "tls-ca-cert-file " + Files.writeString(folder().resolve("authority.pem"), certificate.authority()),
                "tls-auth-clients no");
    }

    @AfterAll
    static void stopRedis() throws Exception {
        redis().close();
    }

    @Test
    void isAFileIfTheApplicationHasNoRedisConnection() {
        application.run(context -> {
            assertThat(defaultStore(context)).isEqualTo("statestore (state.sqlite/v1)");
            assertThat(folder().resolve(".inlay/state/orders.db")).exists();
            assertThat(context).doesNotHaveBean(RedisConnectionSettings.class);
        });
    }

    @Test
    void theApplicationStartsWithoutDelayIfTheFilesAreNotDatabases(@TempDir Path home, CapturedOutput output)
            throws Exception {
        for (String file : List.of("registry.db", "state/orders.db")) {
            Path invalid = home.resolve(".inlay").resolve(file);
            Files.createDirectories(invalid.getParent());
            Files.writeString(invalid, "not a database ".repeat(100));
        }
        application
                .withPropertyValues("HOME=" + home)
                .run(context -> assertThat(context).hasNotFailed());
        assertThat(output).contains("is no SQLite database or is damaged").doesNotContain("init timeout");
    }

    @Test
    void stateInAFileIsAvailableAfterARestart() {
        application.run(
                context -> context.getBean(StateClient.class).save("kept", "42").block(LIMIT));
        application.run(context -> assertThat(context.getBean(StateClient.class)
                        .get("kept", String.class)
                        .block(LIMIT))
                .isEqualTo("42"));
    }

    @Test
    void usesTheRedisConnectionAndTheClientResourcesOfTheApplication() {
        Queue<String> commands = new ConcurrentLinkedQueue<>();
        BootClasses.withClientResources(
                        application, resources -> resources.commandLatencyRecorder((CommandRecorder) commands::add))
                .withPropertyValues(
                        "spring.data.redis.port=" + redis().port(),
                        "spring.data.redis.username=default",
                        "spring.data.redis.password=" + PASSWORD,
                        "spring.data.redis.database=3")
                .run(context -> {
                    assertThat(defaultStore(context)).isEqualTo("statestore (state.redis/v1)");
                    context.getBean(StateClient.class)
                            .save("order", Map.of("orderId", 42))
                            .block(LIMIT);
                    redis().commands().select(3);
                    assertThat(redis().commands().hgetall("orders||order"))
                            .containsEntry("data", "{\"orderId\":42}")
                            .containsOnlyKeys("data", "version");
                    assertThat(commands).contains("EVALSHA");
                });
    }

    @Test
    void connectsToARedisUrlWithTheSslBundleOfTheApplication() {
        application
                .withPropertyValues(
                        "spring.data.redis.url=rediss://default:" + PASSWORD + "@127.0.0.1:" + TLS_PORT + "/4",
                        "spring.data.redis.ssl.bundle=redis",
                        "spring.ssl.bundle.pem.redis.truststore.certificate=file:" + folder().resolve("authority.pem"))
                .run(context -> {
                    assertThat(defaultStore(context)).isEqualTo("statestore (state.redis/v1)");
                    context.getBean(StateClient.class).save("tls", 1).block(LIMIT);
                    redis().commands().select(4);
                    assertThat(redis().commands().hget("orders||tls", "data")).isEqualTo("1");
                });
    }

    @Test
    void usesTheRedisOfAConnectionDetailsBean() {
        BootClasses.withRedis(application, redis().port(), PASSWORD)
                .run(context -> assertThat(defaultStore(context)).isEqualTo("statestore (state.redis/v1)"));
    }

    @Test
    void sentinelsHaveTheirOwnCredentials() {
        verifySettings(
                new String[] {
                    "spring.data.redis.sentinel.master=orders",
                    "spring.data.redis.sentinel.nodes[0]=one:26379",
                    "spring.data.redis.sentinel.nodes[1]=two:26380",
                    "spring.data.redis.sentinel.username=watcher",
                    "spring.data.redis.sentinel.password=secret",
                    "spring.data.redis.password=another",
                    "spring.data.redis.database=2",
                    "spring.data.redis.timeout=7s"
                },
                settings -> {
                    assertThat(settings.topology())
                            .isEqualTo(new Sentinel(
                                    "orders",
                                    List.of(new RedisAddress("one", 26379), new RedisAddress("two", 26380)),
                                    new Login("watcher", "secret")));
                    assertThat(settings.login()).isEqualTo(new Login(null, "another"));
                    assertThat(settings.database()).isEqualTo(2);
                    assertThat(settings.timing().command()).isEqualTo(Duration.ofSeconds(7));
                    assertThat(settings.tls()).isNull();
                });
    }

    @Test
    void connectsToTheNodesOfACluster() {
        verifySettings(
                new String[] {
                    "spring.data.redis.cluster.nodes[0]=one:7000",
                    "spring.data.redis.cluster.nodes[1]=two:7001",
                    "spring.data.redis.ssl.enabled=true",
                    "spring.data.redis.connect-timeout=1s"
                },
                settings -> {
                    assertThat(settings.topology())
                            .isEqualTo(
                                    new Cluster(List.of(new RedisAddress("one", 7000), new RedisAddress("two", 7001))));
                    assertThat(settings.tls()).isNotNull();
                    assertThat(settings.timing().connect()).isEqualTo(Duration.ofSeconds(1));
                });
    }

    @Test
    void anEmptySslBundleMeansNoTls() {
        verifySettings(
                new String[] {"spring.data.redis.host=redis.example.org", "spring.data.redis.ssl.bundle="},
                settings -> assertThat(settings.tls()).isNull());
    }

    @Test
    void aUrlWithTheSchemeRedissEnablesTls() {
        verifySettings(new String[] {"spring.data.redis.url=rediss://redis.example.org:6380"}, settings -> {
            assertThat(settings.address()).isEqualTo("redis.example.org:6380");
            assertThat(settings.tls()).isNotNull();
        });
    }

    /** Verifies the connection settings that result from the properties, without connecting. */
    private void verifySettings(String[] properties, Consumer<RedisConnectionSettings> requirements) {
        application
                .withPropertyValues(properties)
                .withPropertyValues("inlay.components.statestore.type=state.in-memory")
                .run(context -> requirements.accept(context.getBean(RedisConnectionSettings.class)));
    }

    @Test
    void aComponentWithTheNameOfTheDefaultStoreTakesPrecedence() {
        application
                .withPropertyValues(
                        "spring.data.redis.host=nowhere.invalid", "inlay.components.statestore.type=state.in-memory")
                .run(context -> assertThat(defaultStore(context)).isEqualTo("statestore (state.in-memory/v1)"));
    }

    @Test
    void aConfiguredFileTakesPrecedenceOverRedis() {
        application
                .withPropertyValues(
                        "spring.data.redis.host=nowhere.invalid", "inlay.state.path=" + folder().resolve("named.db"))
                .run(context -> {
                    assertThat(defaultStore(context)).isEqualTo("statestore (state.sqlite/v1)");
                    assertThat(folder().resolve("named.db")).exists();
                });
    }

    @Test
    void aRedisComponentWithoutAnAddressUsesTheConnectionOfTheApplication() {
        application
                .withPropertyValues(
                        "spring.data.redis.host=127.0.0.1",
                        "spring.data.redis.port=" + redis().port(),
                        "spring.data.redis.password=" + PASSWORD,
                        "inlay.components.statestore.type=state.redis",
                        "inlay.components.statestore.init-timeout=30s",
                        "inlay.components.statestore.metadata.keyPrefix=none")
                .run(context -> {
                    context.getBean(StateClient.class).save("unprefixed", 1).block(LIMIT);
                    redis().commands().select(0);
                    assertThat(redis().commands().hget("unprefixed", "data")).isEqualTo("1");
                });
    }

    @Test
    void usesTheRedisPropertiesWithoutSpringData() {
        ApplicationContextRunner withoutSpringData =
                application.withClassLoader(new FilteredClassLoader(RedisOperations.class));
        for (String address : List.of(
                "spring.data.redis.port=" + redis().port(),
                "spring.data.redis.url=redis://default:" + PASSWORD + "@127.0.0.1:" + redis().port())) {
            withoutSpringData
                    .withPropertyValues(address, "spring.data.redis.password=" + PASSWORD)
                    .run(context -> {
                        assertThat(defaultStore(context)).isEqualTo("statestore (state.redis/v1)");
                        context.getBean(StateClient.class).save("plain", 1).block(LIMIT);
                    });
        }
    }

    @Test
    void theApplicationStartsIfItsRedisIsUnavailable() {
        application
                .withPropertyValues("spring.data.redis.port=" + FreePorts.find())
                .run(context -> {
                    assertThat(defaultStore(context)).isEqualTo("statestore (state.redis/v1)");
                    assertThatExceptionOfType(InlayException.class)
                            .isThrownBy(() -> context.getBean(StateClient.class)
                                    .save("lost", 1)
                                    .block(LIMIT));
                });
    }

    /** Many containers have a read-only file system. */
    @Test
    void theApplicationStartsAndIsHealthyIfTheHomeFolderIsNotWritable() throws Exception {
        Path notAFolder = Files.createFile(folder().resolve("not-a-folder"));
        application
                .withConfiguration(AutoConfigurations.of(InlayHealthAutoConfiguration.class))
                .withPropertyValues("HOME=" + notAFolder)
                .run(context -> {
                    assertThat(defaultStore(context)).isEqualTo("statestore (state.sqlite/v1)");
                    // The lock store and the broker have not tried to open their files yet.
                    assertThat(BootClasses.health(context))
                            .isNotEmpty()
                            .allSatisfy((name, health) -> assertThat(health.status())
                                    .isEqualTo(name.equals("lockstore") || name.equals("pubsub") ? "UP" : "UNKNOWN"));
                });
    }

    @Test
    void isInMemoryIfTheApplicationIsIsolated() {
        application
                .withPropertyValues(
                        "inlay.isolated=true",
                        "spring.data.redis.host=nowhere.invalid",
                        "inlay.state.path=" + folder().resolve("untouched.db"))
                .run(context -> {
                    assertThat(defaultStore(context)).isEqualTo("statestore (state.in-memory/v1)");
                    assertThat(folder().resolve("untouched.db")).doesNotExist();
                });
    }

    record Carts(StateClient state) {}

    record Orders(ObjectProvider<BlockingPublishClient> events) {}

    @RequestMapping("/dapr/subscribe")
    record Subscriber() {}

    record Imports(LockClient locks) {}

    @Test
    void inAPodAnApplicationThatStoresNothingStartsWithoutAFile() {
        application
                .withPropertyValues("spring.application.name=pod", "spring.main.cloud-platform=kubernetes")
                .run(context -> {
                    assertThatExceptionOfType(InlayException.class)
                            .isThrownBy(() -> context.getBean(StateClient.class)
                                    .save("order", 1)
                                    .block(LIMIT));
                    assertThat(folder().resolve(".inlay/state/pod.db")).doesNotExist();
                });
    }

    @ParameterizedTest
    @ValueSource(classes = {Carts.class, Orders.class, Subscriber.class, Imports.class, Visits.class})
    void aDeployedApplicationThatStoresWithoutADatabaseIsToldALineThatLetsItStart(Class<?> bean) {
        for (String platform : List.of("spring.main.cloud-platform=kubernetes", "DYNO=web.1", "K_SERVICE=shop")) {
            ApplicationContextRunner deployed = application
                    .withPropertyValues(platform)
                    .withInitializer(context -> AutoConfigurationPackages.register(
                            (BeanDefinitionRegistry) context, Visits.class.getPackageName()))
                    .withBean(bean);
            deployed.run(refused -> {
                String message = NestedExceptionUtils.getMostSpecificCause(refused.getStartupFailure())
                        .getMessage();
                Matcher line =
                        Pattern.compile("may lose its data, set (\\S+)\\.\n").matcher(message);
                assertThat(line.find()).as(message).isTrue();
                assertThat(message.contains("dapr.io/enabled")).isEqualTo(platform.endsWith("kubernetes"));
                deployed.withPropertyValues(line.group(1))
                        .run(context -> assertThat(context).hasNotFailed());
            });
        }
    }

    private static String defaultStore(AssertableApplicationContext context) {
        assertThat(context).hasNotFailed();
        return context.getBean(InlayRuntime.class).components().stream()
                .filter(status -> status.name().equals("statestore"))
                .map(ComponentStatus::displayName)
                .findFirst()
                .orElseThrow();
    }

    private static Path folder() {
        return Objects.requireNonNull(folder, "created before all tests");
    }

    private static EmbeddedRedis redis() {
        return Objects.requireNonNull(redis, "started before all tests");
    }

    /** Records each command that is executed with the client resources of the application. */
    @FunctionalInterface
    private interface CommandRecorder extends CommandLatencyRecorder {

        void record(String command);

        @Override
        default void recordCommandLatency(
                SocketAddress local,
                SocketAddress remote,
                ProtocolKeyword command,
                long firstResponse,
                long completion) {
            record(command.toString());
        }
    }
}
