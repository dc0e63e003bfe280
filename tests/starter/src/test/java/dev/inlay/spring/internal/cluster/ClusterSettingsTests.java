package dev.inlay.spring.internal.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.InlayRuntime;
import dev.inlay.component.AppIdentity;
import dev.inlay.component.ComponentManifest;
import dev.inlay.component.ComponentStatus;
import dev.inlay.internal.boot.ManagedRuntime;
import dev.inlay.internal.component.ClusterDefaults;
import dev.inlay.spring.InlayProperties;
import dev.inlay.spring.internal.lifecycle.ComponentsLifecycle;
import dev.inlay.spring.internal.lifecycle.RuntimeStarter;
import dev.inlay.spring.internal.redis.InlayRedisAutoConfiguration;
import dev.inlay.spring.internal.runtime.InlayAutoConfiguration;
import dev.inlay.spring.internal.runtime.RuntimePropertiesMapper;
import dev.inlay.spring.internal.store.InlayPostgresAutoConfiguration;
import dev.inlay.testkit.internal.redis.TestCertificate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.ssl.DefaultSslBundleRegistry;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.pem.PemSslStoreBundle;
import org.springframework.boot.ssl.pem.PemSslStoreDetails;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.core.NestedExceptionUtils;

/** What {@code inlay.cluster} makes of an application. The runtime is not started, so nothing connects. */
@ExtendWith(OutputCaptureExtension.class)
class ClusterSettingsTests {

    private static final String[] POSTGRES = {
        "inlay.cluster.store=postgresql", "spring.datasource.url=jdbc:postgresql://db.invalid/shop"
    };

    @TempDir
    Path home;

    private ApplicationContextRunner application(String... properties) {
        return new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(
                        InlayAutoConfiguration.class,
                        InlayPostgresAutoConfiguration.class,
                        InlayRedisAutoConfiguration.class,
                        SslAutoConfiguration.class))
                .withInitializer(context -> context.addBeanFactoryPostProcessor(withoutStart()))
                .withPropertyValues("HOME=" + home, "spring.application.name=shop")
                .withPropertyValues(properties);
    }

    private static BeanFactoryPostProcessor withoutStart() {
        return beans -> {
            for (Class<?> type : List.of(RuntimeStarter.class, ComponentsLifecycle.class)) {
                ((BeanDefinitionRegistry) beans).removeBeanDefinition(beans.getBeanNamesForType(type, false, false)[0]);
            }
        };
    }

    private static List<String> components(ApplicationContext context) {
        return context.getBean(InlayRuntime.class).components().stream()
                .map(ComponentStatus::displayName)
                .toList();
    }

    private static @Nullable String hostAddress(ApplicationContext context) {
        return new RuntimePropertiesMapper(context.getBean(InlayProperties.class), context.getEnvironment())
                .runtimeOptions(context.getBean(AppIdentity.class))
                .hostAddress();
    }

    private static void assertRefused(ApplicationContextRunner application, String message) {
        application.run(context -> assertThat(NestedExceptionUtils.getMostSpecificCause(context.getStartupFailure()))
                .hasMessageContaining(message)
                .hasMessageNotContaining("s3cret"));
    }

    @Test
    void redisRefusesCallsThroughTheDatabaseUnlessTheyAreOnlyADefault() {
        ApplicationContextRunner redis =
                application("inlay.cluster.store=redis", "spring.data.redis.host=redis.invalid");

        assertRefused(redis.withPropertyValues("inlay.cluster.calls=database"), "Calls cannot go through Redis");
        redis.run(context -> assertThat(context).hasNotFailed());
    }

    @Test
    void theDefaultsAreInPostgresEvenInKubernetesAndWithARedis() {
        application(POSTGRES)
                .withPropertyValues(
                        "spring.data.redis.host=redis.invalid",
                        "spring.main.cloud-platform=kubernetes",
                        "inlay.cluster.ignore-data-in=redis")
                .run(context -> {
                    assertThat(components(context))
                            .containsExactlyInAnyOrder(
                                    "inlay-cluster (cluster.postgresql/v1)",
                                    "statestore (state.postgresql/v2)",
                                    "pubsub (pubsub.postgresql/v1)",
                                    "lockstore (lock.postgresql/v1)");
                    assertThat(hostAddress(context)).as("is detected").isNull();
                });
    }

    @Test
    void theDefaultsAreInRedisBesideAFileWithoutData() throws IOException {
        Files.createFile(Files.createDirectories(home.resolve(".inlay/state")).resolve("shop.db"));

        application("inlay.cluster.store=redis", "spring.data.redis.host=redis.invalid")
                .run(context -> assertThat(components(context))
                        .containsExactlyInAnyOrder(
                                "inlay-cluster (cluster.redis/v1)",
                                "statestore (state.redis/v1)",
                                "pubsub (pubsub.redis/v1)",
                                "lockstore (lock.redis/v1)"));
    }

    @Test
    void aMoveThatWouldLeaveDataBehindIsRefused() throws IOException {
        Files.createFile(Files.createDirectories(home.resolve(".inlay/state")).resolve("shop.db"));
        ApplicationContextRunner fromFile = application(POSTGRES).withPropertyValues("inlay.cluster.move-from=file");
        ApplicationContextRunner fromRedis = application(POSTGRES)
                .withPropertyValues("inlay.cluster.move-from=redis", "spring.data.redis.host=127.0.0.1");
        String configured = "inlay.components.statestore.type=state.postgresql";

        assertRefused(application("inlay.cluster.move-from=file"), "Only a member moves data");
        assertRefused(fromFile.withPropertyValues("inlay.cluster.member=false"), "Only a member moves data");
        assertRefused(fromFile.withPropertyValues(configured), "the component 'statestore' replaces that store");
        assertRefused(fromRedis.withPropertyValues("inlay.state.metadata.keyPrefix=none"), "cannot be told from");
        assertRefused(
                fromRedis.withPropertyValues("inlay.cluster.store=redis"),
                "only into a cluster in PostgreSQL or MySQL");
    }

    @Test
    void theInitTimeoutOfAllItsComponentsCanBeRaised() {
        application(POSTGRES)
                .run(context -> assertThat(initTimeouts(context)).containsOnly(ClusterDefaults.INIT_TIMEOUT));
        application(POSTGRES)
                .withPropertyValues("inlay.cluster.init-timeout=2m")
                .run(context -> assertThat(initTimeouts(context)).containsOnly(Duration.ofMinutes(2)));
    }

    private static List<Duration> initTimeouts(ApplicationContext context) {
        ClusterComponents components =
                new ClusterComponents(InlayProperties.Cluster.Store.POSTGRESQL, context.getBean(InlayProperties.class));
        return Stream.concat(
                        Stream.of(components.cluster()),
                        List.of(components.stateStore(), components.broker(), components.lockStore()).stream())
                .map(ComponentManifest::initTimeout)
                .toList();
    }

    @Test
    void aComponentOfTheApplicationReplacesTheDefault() {
        application(POSTGRES)
                .withPropertyValues(
                        "spring.data.redis.host=redis.invalid",
                        "inlay.components.statestore.type=state.redis",
                        "inlay.cluster.ignore-data-in=redis")
                .run(context -> assertThat(components(context)).contains("statestore (state.redis/v1)"));
    }

    @Test
    void withAControlPlaneOnlyTheStoresStay() {
        application(POSTGRES)
                .withPropertyValues(
                        "inlay.actors.placement-address=placement.invalid:50005",
                        "inlay.actors.scheduler-address=scheduler.invalid:50006")
                .run(context -> {
                    assertThat(components(context))
                            .contains("statestore (state.postgresql/v2)")
                            .anyMatch(name -> name.startsWith("nameresolution.sqlite"));
                    assertThat(hostAddress(context)).isEqualTo("127.0.0.1");
                });
    }

    @Test
    void anInstanceThatIsNoMemberRunsAloneWithTheSameStores() {
        application(POSTGRES).withPropertyValues("inlay.cluster.member=false").run(context -> {
            assertThat(components(context)).contains("statestore (state.postgresql/v2)");
            assertThat(ManagedRuntime.of(context.getBean(InlayRuntime.class)).clusterStatus())
                    .isNull();
        });
    }

    @Test
    void aClientNeedsAClusterUnlessItIsIsolated() {
        String client = "inlay.cluster.role=client";
        for (ApplicationContextRunner application : List.of(
                application(client), application(POSTGRES).withPropertyValues(client, "inlay.cluster.member=false"))) {
            application.run(
                    context -> assertThat(context).getFailure().hasMessageContaining("A client needs a cluster"));
        }
        application(client, "inlay.isolated=true")
                .run(context -> assertThat(context).hasNotFailed());
    }

    @Test
    void anIsolatedApplicationNeedsNoDatabase() {
        application("inlay.cluster.store=postgresql", "inlay.isolated=true").run(context -> {
            assertThat(components(context)).noneMatch(name -> name.contains("postgresql"));
            assertThat(ManagedRuntime.of(context.getBean(InlayRuntime.class)).clusterStatus())
                    .isNull();
        });
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "inlay.cluster.store=oracle | Store.oracle",
                "inlay.cluster.store=mysql | Add the dependency dev.inlay:inlay-component-mysql",
                "inlay.cluster.lease=5 | at least 1s",
                "spring.datasource.url= | has no PostgreSQL. Set spring.datasource.url",
                "spring.datasource.url=jdbc:mysql://db.invalid/shop?password=s3cret | begins with 'jdbc:mysql:'",
                "spring.datasource.url=jdbc:postgresql:shop?service=s3cret | has the setting 'service'",
                "inlay.cluster.store=redis | has no Redis. Set spring.data.redis.host",
                "inlay.cluster.ssl-bundle=peers | no SSL bundle with this name",
                "inlay.cluster.move-from=redis | has no Redis. Keep spring.data.redis.host",
                "inlay.state.path=shop.db | inlay.state.path keeps the state of actors in a local file",
                "inlay.components.statestore.type=state.in-memory | actors, 'statestore', is a state.in-memory"
            })
    void aSettingThatCannotWorkFailsTheStartWithItsCure(String property, String message) {
        assertRefused(application(POSTGRES).withPropertyValues(property), message);
    }

    @Test
    void aLocalStoreIsRefusedOnlyForActors() {
        ApplicationContextRunner cache =
                application(POSTGRES).withPropertyValues("inlay.components.cache.type=state.in-memory");

        cache.run(context -> assertThat(context).hasNotFailed());
        assertRefused(
                cache.withPropertyValues("inlay.components.cache.metadata.actorStateStore=true"),
                "The store for actors, 'cache'");
    }

    @Test
    void theSlimStarterNamesTheMissingLibrary() {
        assertRefused(
                application(POSTGRES).withClassLoader(new FilteredClassLoader("dev.inlay.component.postgres")),
                "dev.inlay:inlay-component-postgres");
        assertRefused(
                application("inlay.cluster.store=redis").withClassLoader(new FilteredClassLoader("io.lettuce")),
                "dev.inlay:inlay-component-redis");
    }

    @Test
    void theKeysFollowTheReloadOfTheirBundle() {
        DefaultSslBundleRegistry bundles = new DefaultSslBundleRegistry("peers", bundle(TestCertificate.create()));
        BundleKeys keys = BundleKeys.of("peers", bundles);
        SslBundle renewed = bundle(TestCertificate.create());
        X509TrustManager expected = (X509TrustManager) renewed.getManagers().getTrustManagers()[0];
        Object formerKey = keys.keyManagers()[0];

        bundles.updateBundle("peers", renewed);

        assertThat(((X509TrustManager) keys.trustManagers()[0]).getAcceptedIssuers())
                .isEqualTo(expected.getAcceptedIssuers());
        assertThat(keys.keyManagers()[0]).isNotSameAs(formerKey);
    }

    private static SslBundle bundle(TestCertificate own) {
        return SslBundle.of(new PemSslStoreBundle(keyStore(own), PemSslStoreDetails.forCertificate(own.authority())));
    }

    private static PemSslStoreDetails keyStore(TestCertificate own) {
        return PemSslStoreDetails.forCertificate(own.certificate()).withPrivateKey(own.key());
    }
}
