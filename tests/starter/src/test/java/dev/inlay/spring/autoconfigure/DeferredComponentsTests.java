package dev.inlay.spring.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.InlayRuntime;
import dev.inlay.component.ComponentInitException;
import dev.inlay.component.ComponentManifest;
import dev.inlay.component.ComponentStatus;
import dev.inlay.component.ResourceSource;
import dev.inlay.pubsub.BlockingPublishClient;
import dev.inlay.pubsub.PublishClient;
import dev.inlay.pubsub.Topic;
import dev.inlay.spring.InlayRuntimeCustomizer;
import dev.inlay.spring.internal.method.InlayMethodAutoConfiguration;
import dev.inlay.spring.internal.runtime.InlayAutoConfiguration;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import reactor.core.publisher.Flux;
import reactor.core.scheduler.Schedulers;

/** A default component starts when the application has code for it, or first calls it. */
@Tag("slow")
class DeferredComponentsTests {

    private static final Duration LIMIT = Duration.ofSeconds(60);

    @TempDir
    Path home;

    record Publisher(BlockingPublishClient events) {}

    static class Listener {

        @Topic(name = "orders")
        public void placed(String order) {}
    }

    private ApplicationContextRunner application() {
        return new ApplicationContextRunner()
                .withConfiguration(
                        AutoConfigurations.of(InlayAutoConfiguration.class, InlayMethodAutoConfiguration.class))
                .withPropertyValues("HOME=" + home, "spring.application.name=shop", "inlay.start.port=when-needed");
    }

    /** Its folder is a file. Unlike the embedded broker, it has no {@code ignoreErrors}, as that of a cluster. */
    private ApplicationContextRunner withFaultyBroker() throws IOException {
        Path file = Files.createFile(home.resolve("file")).resolve("events.db");
        ComponentManifest broker = ComponentManifest.of(
                        "pubsub",
                        "pubsub.sqlite",
                        "v1",
                        Map.of("connectionString", file.toString()),
                        ResourceSource.of("the test"))
                .withInitTimeout(Duration.ofSeconds(1));
        return application().withBean(InlayRuntimeCustomizer.class, () -> builder -> builder.defaultComponent(broker));
    }

    @Test
    void aBurstOfFirstCallsOpensTheBrokerAndNothingElse() {
        application().run(context -> {
            InlayRuntime runtime = context.getBean(InlayRuntime.class);
            runtime.ping("pubsub").block(LIMIT);
            assertThat(runtime.components()).allMatch(status -> status.state() == ComponentStatus.State.READY);
            assertThat(home.resolve(".inlay/events.db")).doesNotExist();

            PublishClient events = context.getBean(PublishClient.class);
            Flux.range(0, 50)
                    .flatMap(order -> events.publish("pubsub", "orders", order).subscribeOn(Schedulers.parallel()), 50)
                    .blockLast(LIMIT);

            assertThat(home.resolve(".inlay/events.db")).exists();
            assertThat(home.resolve(".inlay/registry.db")).doesNotExist();
        });
    }

    @Test
    void theFirstInvocationOpensTheRegistry() {
        application().run(context -> {
            assertThatThrownBy(() -> context.getBean(InlayRuntime.class)
                            .invoke()
                            .get("billing", "invoices", String.class)
                            .block(LIMIT))
                    .hasMessageContainingAll("no instance of billing found", "registry.db");
            assertThat(home.resolve(".inlay/registry.db")).exists();
        });
    }

    @ParameterizedTest
    @ValueSource(classes = {Publisher.class, Listener.class})
    void aFaultOfTheBrokerStopsTheStartOfAnApplicationWithCodeForEvents(Class<?> bean) throws IOException {
        withFaultyBroker()
                .withBean(bean)
                .run(context -> assertThat(context).getFailure().hasCauseInstanceOf(ComponentInitException.class));
    }

    @Test
    void aFaultOfAnUnusedBrokerFailsItsFirstCallAndThenItsHealth() throws IOException {
        withFaultyBroker().run(context -> {
            assertThatThrownBy(() -> context.getBean(PublishClient.class)
                            .publish("pubsub", "orders", 1)
                            .block(LIMIT))
                    .hasMessageContaining("pubsub.sqlite");
            assertThatThrownBy(() ->
                            context.getBean(InlayRuntime.class).ping("pubsub").block(LIMIT))
                    .hasMessageContaining("is not ready");
        });
    }

    @Test
    void aShutdownBesideTheFirstCallLeavesNoCallerWaiting() {
        application().run(context -> {
            var call = context.getBean(PublishClient.class)
                    .publish("pubsub", "orders", 1)
                    .onErrorComplete()
                    .toFuture();

            context.getBean(InlayRuntime.class).stop().block(LIMIT);

            assertThat(call).succeedsWithin(LIMIT);
            assertThat(context.getBean(InlayRuntime.class).components())
                    .allMatch(status -> status.state() == ComponentStatus.State.CLOSED);
        });
    }

    @Test
    void otherwiseTheStartOpensEverything() {
        application().withPropertyValues("inlay.start.components=all").run(context -> {
            assertThat(home.resolve(".inlay/events.db")).exists();
            assertThat(home.resolve(".inlay/registry.db")).exists();
        });
    }
}
