package dev.inlay.spring.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.Mockito.RETURNS_DEFAULTS;
import static org.mockito.Mockito.atLeastOnce;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verify;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.inlay.InlayRuntime;
import dev.inlay.codec.JsonCodec;
import dev.inlay.component.AppIdentity;
import dev.inlay.component.ComponentManifest;
import dev.inlay.component.ComponentStatus;
import dev.inlay.component.ResourceSource;
import dev.inlay.internal.app.AppChannel;
import dev.inlay.internal.network.ApiServers;
import dev.inlay.invoke.InvokeClient;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.message.MessageHeaders;
import dev.inlay.spring.BootClasses;
import dev.inlay.spring.InlayRuntimeCustomizer;
import dev.inlay.spring.apps.CallerApplication.Callee;
import dev.inlay.spring.internal.api.InlayApiAutoConfiguration;
import dev.inlay.spring.internal.boot.InlayHealthAutoConfiguration;
import dev.inlay.spring.internal.boot.InlayJacksonAutoConfiguration;
import dev.inlay.spring.internal.boot.InlayWebClientAutoConfiguration;
import dev.inlay.spring.internal.boot.InlayWebServerAutoConfiguration;
import dev.inlay.spring.internal.invoke.InlayInvokeExchangeAutoConfiguration;
import dev.inlay.spring.internal.lifecycle.ComponentsLifecycle;
import dev.inlay.spring.internal.lifecycle.RuntimeStarter;
import dev.inlay.spring.internal.redis.InlayRedisAutoConfiguration;
import dev.inlay.spring.internal.runtime.InlayAutoConfiguration;
import dev.inlay.spring.internal.serving.HandlerAppChannel;
import dev.inlay.spring.internal.serving.InlayServingAutoConfiguration;
import dev.inlay.spring.internal.serving.LoopbackAppChannel;
import dev.inlay.spring.internal.serving.ServingLifecycle;
import dev.inlay.spring.invoke.InvokeExchangeClients;
import dev.inlay.spring.invoke.InvokeExchangeFilter;
import dev.inlay.state.StateClient;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.aot.generate.DefaultGenerationContext;
import org.springframework.aot.generate.GeneratedFiles;
import org.springframework.aot.generate.InMemoryGeneratedFiles;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.context.runner.ReactiveWebApplicationContextRunner;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.AnnotationConfigUtils;
import org.springframework.context.aot.ApplicationContextAotGenerator;
import org.springframework.context.support.GenericApplicationContext;
import reactor.core.publisher.Mono;

/** The auto-configuration defines the beans of the runtime, and backs off if the application defines them. */
class AutoConfigurationTests {

    private static final AutoConfigurations AUTO_CONFIGURATIONS = AutoConfigurations.of(
            InlayServingAutoConfiguration.class,
            InlayAutoConfiguration.class,
            InlayApiAutoConfiguration.class,
            InlayInvokeExchangeAutoConfiguration.class,
            InlayRedisAutoConfiguration.class,
            InlayHealthAutoConfiguration.class,
            InlayJacksonAutoConfiguration.class,
            InlayWebClientAutoConfiguration.class,
            InlayWebServerAutoConfiguration.class,
            BootClasses.WEB_CLIENT);

    @TempDir
    static Path home;

    private final ApplicationContextRunner application = new ApplicationContextRunner()
            .withConfiguration(AUTO_CONFIGURATIONS)
            .withPropertyValues("HOME=" + home)
            .withPropertyValues("spring.application.name=orders", "inlay.components.statestore.type=state.in-memory");

    @Test
    void definesTheRuntimeAndItsClients() {
        application.run(context -> assertThat(context)
                .hasSingleBean(InlayRuntime.class)
                .hasSingleBean(StateClient.class)
                .hasSingleBean(InvokeClient.class)
                .hasSingleBean(JsonCodec.class)
                .hasSingleBean(InvokeExchangeClients.class)
                .hasSingleBean(InvokeExchangeFilter.class)
                .hasBean("inlayHealthContributor"));
    }

    @Test
    void supportsAheadOfTimeProcessing() {
        GenericApplicationContext context = new GenericApplicationContext();
        AnnotationConfigUtils.registerAnnotationConfigProcessors(context);
        context.registerBean(InlayAutoConfiguration.class);
        InMemoryGeneratedFiles files = new InMemoryGeneratedFiles();
        DefaultGenerationContext generated = BootClasses.generationContext(files);

        new ApplicationContextAotGenerator().processAheadOfTime(context, generated);
        generated.writeGeneratedContent();

        assertThat(files.getGeneratedFiles(GeneratedFiles.Kind.SOURCE)).isNotEmpty();
    }

    @Test
    void servesTheApiOnlyIfEnabled() {
        application.run(context -> assertThat(context).doesNotHaveBean(ApiServers.class));
        application
                .withPropertyValues(
                        "inlay.api.enabled=true",
                        "inlay.api.http-port=0",
                        "inlay.api.grpc-port=0",
                        "inlay.api.metrics-port=0")
                .run(context -> {
                    ApiServers heads = context.getBean(ApiServers.class);
                    assertThat(heads.httpAddresses()).hasSize(1);
                    context.getSourceApplicationContext().close();
                    assertThat(heads.httpAddresses()).isEmpty();
                });
    }

    @ParameterizedTest
    @CsvSource({
        "0.0.0.0, log-calls=false, true",
        "0.0.0.0, token=secret, false",
        "0.0.0.0, allow-anonymous=true, false",
        "127.0.0.1, token=, false"
    })
    void refusesAnOpenApiWithoutAToken(String address, String property, boolean isRefused) {
        application
                .withPropertyValues(
                        "inlay.api.enabled=true",
                        "inlay.api.http-port=0",
                        "inlay.api.grpc-port=0",
                        "inlay.api.metrics-port=0",
                        "inlay.api.listen-addresses=" + address,
                        "inlay.api." + property)
                .run(context -> {
                    if (isRefused) {
                        assertThat(context).getFailure().rootCause().hasMessageContaining("the API has no token");
                    } else {
                        assertThat(context).hasNotFailed();
                    }
                });
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void logsThatTheDefaultStoreIsUsedInsteadOfAComponentWithAnotherName(CapturedOutput output) {
        new ApplicationContextRunner()
                .withConfiguration(AUTO_CONFIGURATIONS)
                .withPropertyValues("HOME=" + home)
                .withPropertyValues("spring.application.name=orders", "inlay.components.statestor.type=state.in-memory")
                .run(context -> assertThat(output)
                        .contains("The default component statestore (state.sqlite/v1) is used")
                        .contains(home.resolve(".inlay/state/orders.db").toString())
                        .contains("because the component 'statestor' has another name"));
    }

    @Test
    void refusesAGuardThatOnlyASidecarWouldPutBeforeTheApplication() throws IOException {
        Path configuration = Files.writeString(home.resolve("config.yaml"), """
                apiVersion: dapr.io/v1alpha1
                kind: Configuration
                metadata:
                  name: config
                spec:
                  appHttpPipeline:
                    handlers:
                    - {name: tokens, type: middleware.http.bearer}
                """);

        application
                .withPropertyValues("inlay.config-paths=" + configuration)
                .run(context -> assertThat(context)
                        .getFailure()
                        .rootCause()
                        .hasMessageContaining("The middleware [tokens] of appHttpPipeline does not filter"));
    }

    @Test
    void withoutActuatorAMeterRegistryMayDependOnAClient() {
        application
                .withBean(OwnRegistry.class)
                .run(context -> assertThat(context).hasSingleBean(MeterRegistry.class));
    }

    static class OwnRegistry extends SimpleMeterRegistry {

        OwnRegistry(StateClient state) {
            Objects.requireNonNull(state);
        }
    }

    @Test
    void theDefaultNameResolverCanBeConfiguredExplicitly() {
        application.withPropertyValues("inlay.name-resolution.type=sqlite").run(context -> {
            assertThat(context).hasNotFailed();
            assertThat(home.resolve(".inlay/registry.db")).exists();
        });
    }

    @Test
    void noStateStoreIsConfiguredIfTheEmbeddedStoreIsDisabled() {
        new ApplicationContextRunner()
                .withConfiguration(AUTO_CONFIGURATIONS)
                .withPropertyValues("HOME=" + home)
                .withPropertyValues("spring.application.name=orders", "inlay.state.embedded=false")
                .run(context -> assertThatThrownBy(() ->
                                context.getBean(StateClient.class).blocking().save("k", "v"))
                        .hasMessageContaining("there is no such component as 'statestore'"));
    }

    @Test
    void definesNoBeansIfDisabled() {
        application
                .withPropertyValues("inlay.enabled=false")
                .run(context -> assertThat(Arrays.stream(context.getBeanDefinitionNames())
                                .map(context::getType)
                                .filter(type -> type != null && type.getName().startsWith("dev.inlay")))
                        .isEmpty());
    }

    @ParameterizedTest
    @ValueSource(
            classes = {
                StateClient.class,
                InvokeClient.class,
                JsonCodec.class,
                AppIdentity.class,
                ComponentsLifecycle.class,
                ServingLifecycle.class,
                RuntimeStarter.class,
                InvokeExchangeClients.class,
                InvokeExchangeFilter.class
            })
    <T> void backsOffIfTheApplicationDefinesABean(Class<T> type) {
        T custom = createBean(type);
        application
                .withBean("custom", type, () -> custom)
                .run(context -> assertThat(context).getBean(type).isSameAs(custom));
    }

    private <T> T createBean(Class<T> type) {
        List<T> beans = new ArrayList<>();
        application.run(context -> beans.add(context.getBean(type)));
        return beans.get(0);
    }

    @Test
    void startsAndStopsARuntimeThatTheApplicationDefines() {
        InlayRuntime custom = mock(InlayRuntime.class, call -> {
            if (call.getMethod().getName().equals("client")) {
                return mock(call.<Class<?>>getArgument(0));
            }
            return call.getMethod().getReturnType() == Mono.class ? Mono.empty() : RETURNS_DEFAULTS.answer(call);
        });
        application.withBean(InlayRuntime.class, () -> custom).run(context -> {
            assertThat(context).getBean(InlayRuntime.class).isSameAs(custom);
            verify(custom).start();
        });
        verify(custom, atLeastOnce()).stop();
    }

    @Test
    void customizersCanAddComponents() {
        application
                .withBean(
                        InlayRuntimeCustomizer.class,
                        () -> builder -> builder.component(ComponentManifest.of(
                                "second", "state.in-memory", "v1", Map.of(), ResourceSource.of("the bean 'second'"))))
                .run(context -> assertThat(context.getBean(InlayRuntime.class).components())
                        .extracting(ComponentStatus::name)
                        .contains("statestore", "second"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "org.springframework.boot.actuate",
                "io.github.resilience4j.springboot",
                "io.github.resilience4j.springboot3",
                "org.springframework.data.redis",
                "brave"
            })
    void startsWithoutOptionalLibraries(String missingPackage) {
        application
                .withClassLoader(new FilteredClassLoader(missingPackage))
                .run(context -> assertThat(context).hasNotFailed().hasSingleBean(StateClient.class));
    }

    @Test
    void interfacesUseRestClientIfWebFluxIsMissing() {
        InvokeClient invoke = mock(
                InvokeClient.class,
                call -> Mono.just(new InvokeResponse(
                        200,
                        MessageHeaders.builder()
                                .add("content-type", "text/plain")
                                .build(),
                        MessageBody.of("hello".getBytes(StandardCharsets.UTF_8)))));
        application
                .withClassLoader(new FilteredClassLoader("org.springframework.web.reactive"))
                .withBean(InvokeClient.class, () -> invoke)
                .run(context -> {
                    InvokeExchangeClients clients = context.getBean(InvokeExchangeClients.class);
                    assertThat(clients.create(Callee.class).echoAndWait("hi")).isEqualTo("hello");
                });
    }

    @Test
    void startsWithoutSpringWeb() {
        application
                .withClassLoader(new FilteredClassLoader("org.springframework.web", "org.springframework.http"))
                .run(context -> assertThat(context)
                        .hasSingleBean(InvokeClient.class)
                        .doesNotHaveBean(InvokeExchangeClients.class));
    }

    @Test
    void blockingMethodsOfInterfacesHaveAConfigurableTimeout() {
        InvokeClient unresponsive = mock(InvokeClient.class, call -> Mono.never());
        application
                .withPropertyValues("inlay.invoke.block-timeout=10ms")
                .withBean(InvokeClient.class, () -> unresponsive)
                .run(context -> {
                    Callee callee = context.getBean(InvokeExchangeClients.class).create(Callee.class);
                    assertThatIllegalStateException()
                            .isThrownBy(() -> callee.echoAndWait("hi"))
                            .withMessageContaining("Timeout on blocking read");
                });
    }

    @ParameterizedTest
    @ValueSource(strings = {"management.health.inlay.enabled", "management.health.defaults.enabled"})
    void healthCanBeDisabled(String property) {
        application
                .withPropertyValues(property + "=false")
                .run(context -> assertThat(context).hasNotFailed().doesNotHaveBean("inlayHealthContributor"));
    }

    @Test
    void callsToAReactiveApplicationGoToItsHttpHandler() {
        new ReactiveWebApplicationContextRunner()
                .withConfiguration(AUTO_CONFIGURATIONS)
                .withConfiguration(AutoConfigurations.of(BootClasses.HTTP_HANDLER, BootClasses.WEB_FLUX))
                .withPropertyValues("HOME=" + home)
                .withPropertyValues("spring.application.name=orders")
                .run(context -> assertThat(context).getBean(AppChannel.class).isInstanceOf(HandlerAppChannel.class));
    }

    @Test
    void callsToAServletApplicationUseALoopbackConnection() {
        WebApplicationContextRunner servlet = new WebApplicationContextRunner()
                .withConfiguration(AUTO_CONFIGURATIONS)
                .withPropertyValues("HOME=" + home)
                .withPropertyValues("spring.application.name=orders");
        servlet.run(context -> assertThat(context).getBean(AppChannel.class).isInstanceOf(LoopbackAppChannel.class));
        AppChannel custom = request -> Mono.empty();
        servlet.withBean(AppChannel.class, () -> custom)
                .run(context -> assertThat(context).getBean(AppChannel.class).isSameAs(custom));
        servlet.withPropertyValues("inlay.invoke.serve=false")
                .run(context -> assertThat(context).doesNotHaveBean(AppChannel.class));
    }

    @Test
    void failsIfAComponentHasNoType() {
        application
                .withPropertyValues("inlay.components.broken.version=v1")
                .run(context -> assertThat(context)
                        .getFailure()
                        .rootCause()
                        .hasMessageContaining("inlay.components.broken.type"));
    }

    @Test
    void theConfigurationMetadataDescribesEachProperty() throws IOException {
        List<Map<?, ?>> properties = new ArrayList<>();
        for (URL file : Collections.list(
                getClass().getClassLoader().getResources("META-INF/spring-configuration-metadata.json"))) {
            Map<?, ?> metadata = new ObjectMapper().readValue(file, Map.class);
            for (Object property : (List<?>) Objects.requireNonNull(metadata.get("properties"))) {
                properties.add((Map<?, ?>) property);
            }
        }
        assertThat(properties)
                .filteredOn(property -> String.valueOf(property.get("name")).startsWith("inlay."))
                .allSatisfy(property -> assertThat(property.get("description"))
                        .as("the description of %s", property.get("name"))
                        .isNotNull())
                .map(property -> (Object) property.get("name"))
                .contains(
                        "inlay.app-id",
                        "inlay.resources-paths",
                        "inlay.components",
                        "inlay.state.default-store",
                        "inlay.name-resolution.type",
                        "inlay.health-timeout");
    }
}
