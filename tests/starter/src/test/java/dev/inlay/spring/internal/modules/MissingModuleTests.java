package dev.inlay.spring.internal.modules;

import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatNoException;

import dev.inlay.binding.Binding;
import dev.inlay.internal.component.Manifests;
import dev.inlay.pubsub.Topic;
import dev.inlay.spring.InlayProperties;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

class MissingModuleTests {

    private final GenericApplicationContext context = new GenericApplicationContext();

    @RestController
    static class Subscribing {
        @GetMapping("${dapr.api-base-path:}/dapr/subscribe")
        void subscriptions() {}
    }

    @RestController
    @RequestMapping("job")
    static class WithJobRoute {
        @PostMapping("/{name}")
        void run() {}
    }

    @RestController
    static class WithBindingRoute {
        @PostMapping("/tick")
        void tick() {}
    }

    @RestController
    static class WithTopicRoute {
        @Topic(name = "orders")
        @PostMapping("/events")
        void order() {}
    }

    @RestController
    static class JobBoard {
        @PostMapping({"/job/{id}/apply", "${api.base:/api}/job/search", "/tick"})
        void apply() {}

        @Binding("tick")
        void tick() {}

        @GetMapping("/job/{id}")
        void offer() {}

        @PostMapping("/orders")
        void order() {}
    }

    private InlayProperties properties(String... pairs) {
        TestPropertyValues.of(pairs).applyTo(context);
        return Binder.get(context.getEnvironment()).bindOrCreate("inlay", InlayProperties.class);
    }

    private void checkRoutes(Class<?> controller) {
        context.registerBean(controller);
        InlayProperties properties =
                properties("inlay.components.tick.type=bindings.cron", "inlay.components.orders.type=bindings.smtp");
        RouteCheck.run(
                context.getBeanFactory(), context.getEnvironment(), new Manifests(List.of(), List.of()), properties);
    }

    @ParameterizedTest
    @ValueSource(classes = {Subscribing.class, WithJobRoute.class, WithBindingRoute.class, WithTopicRoute.class})
    void aRouteThatTheRuntimeWouldCallNeedsTheNetwork(Class<?> controller) {
        assertThatIllegalStateException()
                .isThrownBy(() -> checkRoutes(controller))
                .withMessageContainingAll("dev.inlay:inlay-network", "inlay.invoke.serve=false");
    }

    @Test
    void otherRoutesDoNot() {
        assertThatNoException().isThrownBy(() -> checkRoutes(JobBoard.class));
    }

    @Test
    void stateInTheRedisOfTheApplicationIsNotLeftBehind() {
        context.setClassLoader(new FilteredClassLoader(ModuleCheck.REDIS));

        assertThatIllegalStateException()
                .isThrownBy(() -> ModuleCheck.requireRedis(properties("spring.data.redis.host=cache"), context))
                .withMessageContaining("dev.inlay:inlay-component-redis");
        assertThatNoException()
                .isThrownBy(() -> ModuleCheck.requireRedis(properties("inlay.cluster.ignore-data-in=redis"), context));
    }
}
