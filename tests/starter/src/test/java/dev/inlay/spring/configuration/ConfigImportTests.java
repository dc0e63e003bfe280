package dev.inlay.spring.configuration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.inlay.configuration.ConfigurationClient;
import dev.inlay.spring.internal.redis.InlayRedisAutoConfiguration;
import dev.inlay.spring.internal.runtime.InlayAutoConfiguration;
import dev.inlay.testkit.internal.component.Calls;
import dev.inlay.testkit.internal.controlplane.FakeControlPlane;
import dev.inlay.testkit.process.FreePorts;
import dev.inlay.testkit.redis.EmbeddedRedis;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.ConfigurableEnvironment;

/** Stores in {@code spring.config.import}. Most applications here have no auto-configuration: the import needs none. */
@ExtendWith(OutputCaptureExtension.class)
class ConfigImportTests {

    @TempDir
    Path folder;

    @SpringBootConfiguration(proxyBeanMethods = false)
    static class BareShop {}

    @Configuration(proxyBeanMethods = false)
    @ImportAutoConfiguration({InlayAutoConfiguration.class, InlayRedisAutoConfiguration.class})
    static class Shop {}

    @BeforeEach
    void writeSecrets() throws IOException {
        Files.writeString(folder.resolve("secrets.json"), """
                {"db": {"username": "shop", "password": "s3cret"}, "redis": {"password": "r3dis"}, "root": {"key": "r00t"}}""");
        Files.writeString(folder.resolve("application.properties"), """
                spring.application.name=shop
                spring.main.banner-mode=off
                inlay.isolated=false
                inlay.components.vault.type=secretstores.local.file
                inlay.components.vault.metadata.multiValued=true
                inlay.components.vault.metadata.secretsFile=${folder}/secrets.json
                """);
    }

    private ConfigurableApplicationContext start(Class<?> application, String... properties) throws IOException {
        Files.write(folder.resolve("application.properties"), List.of(properties), StandardOpenOption.APPEND);
        return new SpringApplicationBuilder(application)
                .web(WebApplicationType.NONE)
                .registerShutdownHook(false)
                .run(
                        "--spring.config.location=" + folder.toUri(),
                        "--folder=" + folder,
                        "--HOME=" + folder,
                        "--db.username=argument");
    }

    @Test
    void secretsBecomePropertiesWithThePrecedenceOfAnImport() throws IOException {
        try (ConfigurableApplicationContext context = start(
                BareShop.class,
                "spring.config.import=inlay:secrets:vault/db?prefix=spring.datasource.,inlay:secrets:vault?key=db&key=redis",
                "spring.datasource.password=of the file",
                "inlay.components.unrelated.type=state.of-a-bean",
                "inlay.internal-grpc-port=${imported.later}")) {
            ConfigurableEnvironment environment = context.getEnvironment();

            assertThat(Binder.get(environment)
                            .bind("spring.datasource", Bindable.mapOf(String.class, String.class))
                            .get())
                    .isEqualTo(Map.of("username", "shop", "password", "s3cret"));
            assertThat(environment.getProperty("redis.password")).isEqualTo("r3dis");
            assertThat(environment.getProperty("db.username")).isEqualTo("argument");
            assertThat(environment.getProperty("root.key")).isNull();
        }
    }

    @Test
    void theFileOfAProfileCanDescribeTheStore() throws IOException {
        Files.writeString(folder.resolve("application-prod.properties"), """
                inlay.components.config.type=configuration.in-memory
                inlay.components.config.metadata.items=shop.limit=5\\nother.limit=6
                """);
        try (ConfigurableApplicationContext context = start(
                BareShop.class,
                "spring.profiles.active=prod",
                "spring.config.import=inlay:configuration:config?keyPrefix=shop.&prefix=my.")) {
            assertThat(context.getEnvironment()
                            .getPropertySources()
                            .get("inlay:configuration:config?keyPrefix=shop.&prefix=my.")
                            .getSource())
                    .isEqualTo(Map.of("my.limit", "5"));
        }
    }

    @Test
    void theScopesOfManifestsAndOfTheConfigurationHold() throws IOException {
        Files.writeString(folder.resolve("config.yaml"), """
                apiVersion: dapr.io/v1alpha1
                kind: Configuration
                metadata: {name: config}
                spec: {secrets: {scopes: [{storeName: vault, deniedSecrets: [root]}]}}
                """);
        try (ConfigurableApplicationContext context = start(
                BareShop.class,
                "spring.application.name=",
                "inlay.components.vault.scopes=bare-shop",
                "inlay.config-paths=${folder}/config.yaml",
                "spring.config.import=inlay:secrets:vault")) {
            assertThat(context.getEnvironment().getProperty("db.password")).isEqualTo("s3cret");
            assertThat(context.getEnvironment().getProperty("root.key")).isNull();
        }
        assertThatThrownBy(() -> start(BareShop.class, "spring.config.import=inlay:secrets:vault/root"))
                .hasMessageContainingAll("access denied", "spec.secrets.scopes");
        assertThatThrownBy(() -> start(BareShop.class, "spring.application.name=other"))
                .hasMessageContaining("there is no secret store 'vault'");
    }

    @Test
    void aFailureNamesCauseAndCureUnlessTheImportIsOptional(CapturedOutput output) throws IOException {
        Map.of(
                        "inlay:secrets:vaul",
                        "there is no secret store 'vaul' (components: [vault",
                        "inlay:configuration:vault/key",
                        "there is no configuration store 'vault'",
                        "inlay:configuration:config?keyPrefix=shop.",
                        "could set any property",
                        "inlay:secrets:vault/missing",
                        "secret missing not found",
                        "optional:inlay:secret:vault",
                        "write inlay:configuration:STORE or inlay:secrets:STORE",
                        "optional:inlay:secrets:vault?keys=db",
                        "the option 'keys=db' is invalid")
                .forEach((location, text) -> assertThatThrownBy(
                                () -> start(BareShop.class, "spring.config.import=" + location))
                        .hasMessageContaining(text));
        assertThat(output).contains("APPLICATION FAILED TO START", "Describe it in inlay.components.vaul");

        start(BareShop.class, "spring.config.import=optional:inlay:secrets:vault/missing")
                .close();
        assertThat(output).contains("The start goes on, because it is optional").doesNotContain("s3cret");
    }

    @Test
    void changesInRedisReachTheEnvironmentAndItsListeners(CapturedOutput output) throws IOException {
        try (EmbeddedRedis redis = EmbeddedRedis.start()) {
            redis.commands().mset(Map.of("limit", "5||1", "gone", "soon"));
            redis.commands().configSet("requirepass", "r3dis");
            Files.writeString(Files.createDirectory(folder.resolve("resources")).resolve("config.yaml"), """
                    apiVersion: dapr.io/v1alpha1
                    kind: Component
                    metadata: {name: config}
                    spec:
                      type: configuration.redis
                      version: v1
                      initTimeout: 30s
                      metadata:
                      - {name: redisHost, value: '%s'}
                      - {name: redisPassword, secretKeyRef: {name: redis, key: password}}
                    auth: {secretStore: vault}
                    """.formatted(
                            redis.address()));
            String imports =
                    "spring.config.import=inlay:configuration:config?prefix=shop.,inlay:configuration:own/limit?watch=false,"
                            + "inlay:secrets:vault/redis?prefix=spring.data.redis.";
            String[] properties = {
                imports,
                "inlay.resources-paths=${folder}/resources",
                "inlay.components.own.type=configuration.redis",
                "inlay.components.own.init-timeout=30s",
                "spring.data.redis.host=127.0.0.1",
                "spring.data.redis.port=" + redis.port()
            };
            start(BareShop.class, properties).close();
            await().atMost(Calls.TIMEOUT)
                    .untilAsserted(() ->
                            assertThat(redis.commands().clientList().lines()).hasSize(1));

            try (ConfigurableApplicationContext context = start(Shop.class, "inlay.isolated=true")) {
                ConfigurableEnvironment environment = context.getEnvironment();
                List<String> seen = new CopyOnWriteArrayList<>();
                context.addApplicationListener(event -> {
                    if (event instanceof ConfigurationChangedEvent changed) {
                        changed.propertyNames().forEach(name -> seen.add(name + "=" + environment.getProperty(name)));
                        assertThat(changed.toString()).doesNotContain("n3w");
                    }
                });
                assertThat(environment.getProperty("shop.limit")).isEqualTo("5");

                redis.commands().set("limit", "5||2");
                redis.commands().set("limit", "n3w");
                redis.commands().del("gone");

                await().atMost(Calls.TIMEOUT)
                        .untilAsserted(
                                () -> assertThat(seen).containsExactlyInAnyOrder("shop.limit=n3w", "shop.gone=null"));
                assertThat(environment.getProperty("limit")).isEqualTo("5");
                assertThat(context.getBean(ConfigurationClient.class).blocking().get("own", "limit"))
                        .containsKey("limit");
            }
            assertThat(output).doesNotContain("r3dis", "n3w", "has failed");
        }
    }

    @Test
    @Tag("slow")
    void anOptionalImportGetsItsPropertiesWhenTheServerHasStarted() throws IOException {
        int port = FreePorts.find();
        try (ConfigurableApplicationContext context = start(
                        Shop.class,
                        "spring.config.import=optional:inlay:configuration:config?prefix=",
                        "inlay.isolated=true",
                        "inlay.components.config.type=configuration.redis",
                        "inlay.components.config.ignore-errors=true",
                        "inlay.components.config.init-timeout=200ms",
                        "inlay.components.config.metadata.redisHost=127.0.0.1:" + port);
                EmbeddedRedis redis = EmbeddedRedis.start(port)) {
            ConfigurableEnvironment environment = context.getEnvironment();

            redis.commands().set("limit", "5");

            await().atMost(Calls.TIMEOUT).until(() -> "5".equals(environment.getProperty("limit")));
        }
    }

    @Test
    void inKubernetesTheStoreComesFromTheOperator() throws IOException {
        try (FakeControlPlane controlPlane = FakeControlPlane.start()) {
            controlPlane.put("Component", "config", """
                    {"metadata":{"name":"config"},
                     "spec":{"type":"configuration.in-memory","version":"v1","metadata":[{"name":"items","value":"limit=5"}]}}""");
            List<String> properties = new ArrayList<>(List.of(
                    "spring.config.import=inlay:configuration:config?prefix=",
                    "inlay.kubernetes.enabled=true",
                    "inlay.kubernetes.secret-store=false",
                    "inlay.kubernetes.control-plane-address=" + controlPlane.operatorAddress(),
                    "inlay.kubernetes.sentry-address=" + controlPlane.sentryAddress()));
            controlPlane
                    .environment()
                    .forEach((name, value) -> properties.add(name + "=" + value.replace("\n", "\\n")));

            try (ConfigurableApplicationContext context = start(BareShop.class, properties.toArray(String[]::new))) {
                assertThat(context.getEnvironment().getProperty("limit")).isEqualTo("5");
                await().atMost(Calls.TIMEOUT).until(() -> controlPlane.watchers("Component") == 0);
            }
        }
    }
}
