package dev.inlay.spring.injection;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.actor.Actor;
import dev.inlay.actor.ActorClient;
import dev.inlay.actor.ActorContext;
import dev.inlay.actor.ActorKey;
import dev.inlay.internal.actor.typed.ActorClass;
import dev.inlay.internal.actor.typed.InvalidActorException;
import dev.inlay.pubsub.Topic;
import dev.inlay.spring.internal.actor.InlayActorAutoConfiguration;
import dev.inlay.spring.internal.runtime.InlayAutoConfiguration;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.annotation.Resource;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.UnsatisfiedDependencyException;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.context.PropertyPlaceholderAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.context.annotation.Configuration;

/** The objects of actors are injected and initialized as beans are, or the start fails with the reason. */
class ActorInjectionTests {

    record Shop(String name, CompletableFuture<String> closed) {}

    @Configuration(proxyBeanMethods = false)
    @EnableCaching(proxyTargetClass = true)
    static class Caching {}

    static class Base {

        @Autowired
        Shop inherited;
    }

    @Actor(value = "Till", idleTimeout = "1ms")
    static class TillActor extends Base {

        @Value("${till.currency}")
        private String currency;

        @Resource
        private Shop named;

        @Autowired(required = false)
        private @Nullable Thread absent;

        private int limit;
        private String sign = "";

        @Autowired
        void setLimit(@Value("${till.limit:7}") int limit) {
            this.limit = limit;
        }

        @PostConstruct
        private void open() {
            sign = inherited.name() + " " + named.name() + " " + limit + " " + currency + " " + absent;
        }

        /** The annotation makes Spring create a proxy. */
        @Cacheable("signs")
        public String sign() {
            return sign;
        }

        @PreDestroy
        private void close() {
            named.closed().complete(currency);
        }
    }

    @Actor("Field")
    static class MissingField {

        @Autowired
        Thread missing;
    }

    @Actor("Setter")
    static class MissingSetter {

        @Autowired
        void setMissing(Thread missing) {}
    }

    @Actor("Property")
    static class MissingProperty {

        @Value("${till.missing}")
        String missing;
    }

    @Actor("Context")
    static class ContextField {

        @Autowired
        ActorContext context;
    }

    @Actor("Final")
    static final class FinalWithProxy {

        @Cacheable("signs")
        public String sign() {
            return "";
        }
    }

    @Actor("Listener")
    static final class Listener {

        @Topic(name = "orders")
        void placed() {}
    }

    private final Shop shop = new Shop("tea", new CompletableFuture<>());

    private ApplicationContextRunner application(Class<?> actor) {
        return new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(
                        PropertyPlaceholderAutoConfiguration.class,
                        InlayAutoConfiguration.class,
                        InlayActorAutoConfiguration.class))
                .withPropertyValues("spring.application.name=shop", "inlay.isolated=true", "till.currency=EUR")
                .withUserConfiguration(Caching.class)
                .withBean(ConcurrentMapCacheManager.class, ConcurrentMapCacheManager::new)
                .withBean(Shop.class, () -> shop)
                .withBean(ActorClass.class, () -> new ActorClass(actor));
    }

    @Test
    void fieldsAndSettersAreInjectedBeforeTheCallbacksOfBeans() {
        application(TillActor.class).run(context -> {
            String sign = context.getBean(ActorClient.class)
                    .blocking()
                    .invoke(new ActorKey("Till", "1"), "sign", null, String.class);

            assertThat(sign).isEqualTo("tea tea 7 EUR null");
            assertThat(shop.closed()).succeedsWithin(Duration.ofSeconds(20)).isEqualTo("EUR");
        });
    }

    @ParameterizedTest
    @ValueSource(classes = {MissingField.class, MissingSetter.class})
    void aMissingBeanFailsTheStart(Class<?> actor) {
        application(actor)
                .run(context -> assertThat(context)
                        .getFailure()
                        .isInstanceOf(UnsatisfiedDependencyException.class)
                        .hasMessageContainingAll(actor.getName(), "java.lang.Thread"));
    }

    @Test
    void aMissingPropertyFailsTheStart() {
        application(MissingProperty.class)
                .run(context -> assertThat(context)
                        .getFailure()
                        .hasMessageContainingAll(MissingProperty.class.getName(), "till.missing"));
    }

    @Test
    void theContextIsOnlyForTheConstructor() {
        application(ContextField.class)
                .run(context -> assertThat(context)
                        .getFailure()
                        .isInstanceOf(InvalidActorException.class)
                        .hasMessageContaining(
                                "context asks for an ActorContext (expected: a parameter of the constructor)"));
    }

    @Test
    void aFinalClassThatNeedsAProxyFailsTheStart() {
        application(FinalWithProxy.class)
                .run(context -> assertThat(context)
                        .getFailure()
                        .isInstanceOf(InvalidActorException.class)
                        .hasMessageContaining("it is final"));
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void anAnnotationThatNeedsABeanIsReported(CapturedOutput output) {
        application(Listener.class).run(context -> assertThat(context).hasNotFailed());

        assertThat(output).contains("@Topic has no effect on the method placed of the actor");
    }
}
