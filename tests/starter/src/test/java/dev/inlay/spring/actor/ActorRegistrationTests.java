package dev.inlay.spring.actor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyCollection;
import static org.mockito.ArgumentMatchers.anyList;
import static org.mockito.Mockito.atLeastOnce;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import dev.inlay.actor.ActorKey;
import dev.inlay.actor.Reminder;
import dev.inlay.actor.Timer;
import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.actor.ActorHost;
import dev.inlay.internal.actor.ActorRegistry;
import dev.inlay.internal.actor.ActorType;
import dev.inlay.internal.actor.RawActorClient;
import dev.inlay.internal.actor.typed.ActorClass;
import dev.inlay.internal.actor.typed.InvalidActorException;
import dev.inlay.internal.boot.ManagedRuntime;
import dev.inlay.internal.component.ComponentLookup;
import dev.inlay.internal.contract.ContractStore;
import dev.inlay.internal.contract.Contracts;
import dev.inlay.internal.state.ActorStore;
import dev.inlay.internal.workflow.LazyWorkflows;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.spring.BootClasses;
import dev.inlay.spring.internal.actor.InlayActorAutoConfiguration;
import dev.inlay.spring.internal.runtime.InlayAutoConfiguration;
import dev.inlay.time.TimeSource;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.aopalliance.intercept.MethodInterceptor;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.mockito.Answers;
import org.mockito.ArgumentCaptor;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aot.generate.DefaultGenerationContext;
import org.springframework.aot.generate.GeneratedFiles;
import org.springframework.aot.generate.InMemoryGeneratedFiles;
import org.springframework.beans.factory.UnsatisfiedDependencyException;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfigurationPackage;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.AnnotationConfigUtils;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.aot.ApplicationContextAotGenerator;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.io.InputStreamSource;
import reactor.core.publisher.Mono;

/** The actor classes of an application are hosted by its runtime, with beans. */
class ActorRegistrationTests {

    private static final Duration LIMIT = Duration.ofSeconds(10);
    private static final ActorKey BOB = new ActorKey("Greeter", "Bob");

    /** Its package is the one that is searched. */
    @Configuration
    @AutoConfigurationPackage
    static class Application {}

    private final ManagedRuntime runtime = mock();
    private final ActorRegistry registry = mock();
    private final RawActorClient client = mock();

    private final ApplicationContextRunner application = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(InlayAutoConfiguration.class, InlayActorAutoConfiguration.class))
            // The mock has no components that a start could look at.
            .withPropertyValues("spring.application.name=greeter", "inlay.start.components=all")
            .withBean(ManagedRuntime.class, () -> runtime)
            .withUserConfiguration(Application.class);

    @BeforeEach
    void startRuntime() {
        LazyWorkflows workflows = mock(Answers.RETURNS_DEEP_STUBS);
        when(workflows.context().time()).thenReturn(TimeSource.system());
        when(runtime.client(LazyWorkflows.class)).thenReturn(workflows);
        ContractStore history = mock();
        when(history.read()).thenReturn(Mono.error(new UnsupportedOperationException()));
        when(runtime.client(Contracts.class))
                .thenReturn(new Contracts(history, JsonCodec.standard(), TimeSource.system()));
        when(runtime.start()).thenReturn(Mono.empty());
        when(runtime.stop()).thenReturn(Mono.empty());
        when(runtime.stopServing()).thenReturn(Mono.empty());
        when(runtime.client(ActorRegistry.class)).thenReturn(registry);
        when(runtime.client(ActorStore.class)).thenReturn(new ActorStore(ComponentLookup.none(), null));
        when(runtime.client(RawActorClient.class)).thenReturn(client);
        when(client.getState(any(), anyList())).thenReturn(Mono.just(Map.of()));
        when(client.changeState(any(), anyList())).thenReturn(Mono.empty());
    }

    @Test
    void anActorGetsBeansPropertiesAndItsState() {
        application.withBean(Greeting.class, () -> new Greeting("Hello")).run(context -> {
            ArgumentCaptor<ActorHost> host = ArgumentCaptor.captor();
            verify(registry).register(anyCollection(), host.capture());
            InvokeResponse response = Objects.requireNonNull(host.getValue()
                    .invoke(BOB, new InvokeRequest("", "PUT", "greet"))
                    .block(LIMIT));
            assertThat(response.body().bufferedBytes())
                    .asString(StandardCharsets.UTF_8)
                    .isEqualTo("\"Hello Bob1!\"");
            assertThat(context).doesNotHaveBean(GreeterActor.class);
        });
    }

    /** As Spring does it for transactions. */
    static final class Interceptors implements BeanPostProcessor {

        final List<String> calls = new ArrayList<>();

        @Override
        public Object postProcessAfterInitialization(Object bean, String name) {
            if (!(bean instanceof GreeterActor)) {
                return bean;
            }
            ProxyFactory proxy = new ProxyFactory(bean);
            proxy.setProxyTargetClass(true);
            proxy.addAdvice((MethodInterceptor) call -> {
                calls.add(call.getMethod().getName());
                return call.proceed();
            });
            return proxy.getProxy();
        }
    }

    @Test
    void annotationsForProxiesApplyToActors() {
        application
                .withBean(Greeting.class, () -> new Greeting("Hello"))
                .withBean(Interceptors.class)
                .run(context -> {
                    ArgumentCaptor<ActorHost> host = ArgumentCaptor.captor();
                    verify(registry).register(anyCollection(), host.capture());
                    host.getValue()
                            .invoke(BOB, new InvokeRequest("", "PUT", "greet"))
                            .block(LIMIT);
                    assertThat(context.getBean(Interceptors.class).calls).containsExactly("greet");
                });
    }

    @Test
    void propertiesOfATypeOverrideItsAnnotation() {
        assertThat(settings()).isEqualTo(greeter(5, 7));
        assertThat(settings("inlay.actors.idle-timeout=7m", "inlay.actors.drain-timeout=2s"))
                .isEqualTo(greeter(5, 2));
        assertThat(settings("inlay.actors.types.Greeter.idle-timeout=9m")).isEqualTo(greeter(9, 7));
    }

    private static ActorType greeter(int idleMinutes, int drainSeconds) {
        return new ActorType(
                "Greeter",
                Duration.ofMinutes(idleMinutes),
                Duration.ofSeconds(drainSeconds),
                0,
                Duration.ofSeconds(30));
    }

    @Test
    void aCallTimeoutCanBeSetForAllTypesAndForOne() {
        String all = "inlay.actors.call-timeout=45s";
        assertThat(settings("inlay.actors.call-timeout=0").callTimeout()).isNull();
        assertThat(settings(all).callTimeout()).isEqualTo(Duration.ofSeconds(45));
        assertThat(settings(all, "inlay.actors.types.Greeter.call-timeout=2m").callTimeout())
                .isEqualTo(Duration.ofMinutes(2));
        assertThat(settings(all, "inlay.actors.types.Greeter.call-timeout=0").callTimeout())
                .isNull();
    }

    private ActorType settings(String... properties) {
        ArgumentCaptor<Collection<ActorType>> types = ArgumentCaptor.captor();
        application
                .withBean(Greeting.class, () -> new Greeting("Hello"))
                .withPropertyValues(properties)
                .run(context -> assertThat(context).hasNotFailed());
        verify(registry, atLeastOnce()).register(types.capture(), any());
        return types.getValue().iterator().next();
    }

    @Test
    void aMissingBeanFailsTheStart() {
        application.run(context -> assertThat(context)
                .getFailure()
                .isInstanceOf(UnsatisfiedDependencyException.class)
                .hasMessageContaining(GreeterActor.class.getName())
                .hasMessageContaining("No qualifying bean of type '" + Greeting.class.getName() + "'"));
    }

    @Test
    void propertiesOfAnUnknownTypeFailTheStart() {
        application
                .withBean(Greeting.class, () -> new Greeting("Hello"))
                .withPropertyValues("inlay.actors.types.Greter.idle-timeout=9m")
                .run(context -> assertThat(context).getFailure().hasMessageContaining("inlay.actors.types.Greter"));
    }

    @Test
    void twoClassesForOneTypeFailTheStart() {
        application
                .withBean(Greeting.class, () -> new Greeting("Hello"))
                .withBean("second", ActorClass.class, () -> new ActorClass(GreeterActor.class))
                .run(context -> assertThat(context).getFailure().isInstanceOf(InvalidActorException.class));
    }

    @Test
    void supportsAheadOfTimeProcessingOfClassesThatAreNotPublic() {
        GenericApplicationContext context = new GenericApplicationContext();
        AnnotationConfigUtils.registerAnnotationConfigProcessors(context);
        context.registerBean(Application.class);
        context.registerBean(InlayAutoConfiguration.class);
        context.registerBean(InlayActorAutoConfiguration.class);
        InMemoryGeneratedFiles files = new InMemoryGeneratedFiles();
        DefaultGenerationContext generated = BootClasses.generationContext(files);

        new ApplicationContextAotGenerator().processAheadOfTime(context, generated);
        generated.writeGeneratedContent();

        assertThat(files.getGeneratedFiles(GeneratedFiles.Kind.SOURCE).values())
                .map(ActorRegistrationTests::text)
                .anyMatch(source -> source.contains("\"" + GreeterActor.class.getName() + "\""))
                .noneMatch(source -> source.contains("GreeterActor.class"));
    }

    private static String text(InputStreamSource source) {
        try (InputStream stream = source.getInputStream()) {
            return new String(stream.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static class Cleaner {

        @Reminder(period = "1h")
        void sweep() {}

        @Timer(period = "1h")
        void dust() {}
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void warnsOfRemindersAndTimersOfBeans(CapturedOutput output) {
        application
                .withBean(Greeting.class, () -> new Greeting("Hello"))
                .withBean(Cleaner.class)
                .run(context -> assertThat(context).hasNotFailed());
        assertThat(output)
                .contains("@Reminder has no effect on the method sweep", "@Timer has no effect on the method dust");
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void explainsWhyAnActorClassFailsAsABean(CapturedOutput output) {
        application
                .withBean(GreeterActor.class)
                .run(context -> assertThat(context).hasFailed());
        assertThat(output).contains("cure: remove @Component");
    }
}
