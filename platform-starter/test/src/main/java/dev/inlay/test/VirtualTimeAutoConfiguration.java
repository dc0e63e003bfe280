package dev.inlay.test;

import dev.inlay.InlayRuntime;
import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.boot.RuntimeBuilder;
import dev.inlay.internal.workflow.typed.BeanWorkflows;
import dev.inlay.internal.workflow.typed.ReplayMode;
import dev.inlay.spring.InlayRuntimeCustomizer;
import dev.inlay.spring.test.TestEvents;
import dev.inlay.test.StartTimeCustomizerFactory.StartTime;
import dev.inlay.time.TimeSource;
import java.time.Clock;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.core.env.Environment;

/** {@link AutoConfiguration Auto-configuration} that {@link AutoConfigureInlay} adds. */
@AutoConfiguration
class VirtualTimeAutoConfiguration {

    @Bean
    VirtualTime inlayVirtualTime(ObjectProvider<StartTime> startTime, ApplicationContext context) {
        Environment environment = context.getEnvironment();
        require(environment, "inlay.enabled", true, "A test with virtual time needs the runtime.");
        require(
                environment,
                "inlay.isolated",
                false,
                "Other applications and the control plane cannot follow the virtual time. Set it to true, or use"
                        + " @SpringBootTest without @AutoConfigureInlay.");
        StartTime start = startTime.getIfAvailable(
                () -> new StartTime(TimeSource.system().now().truncatedTo(ChronoUnit.SECONDS)));
        return new VirtualTime(new VirtualScheduler(start.instant()), context);
    }

    private static void require(Environment environment, String property, boolean byDefault, String reason) {
        if (!environment.getProperty(property, Boolean.class, byDefault)) {
            throw new InvalidConfigurationPropertyValueException(property, false, reason);
        }
    }

    /** The scheduler is no bean, which the application could take for one of its own. */
    record VirtualTime(VirtualScheduler scheduler, ApplicationContext context)
            implements ApplicationListener<ContextClosedEvent>, AutoCloseable {

        /** The shutdown would wait for retries, whose time never comes. */
        @Override
        public void onApplicationEvent(ContextClosedEvent event) {
            if (event.getApplicationContext() == context) {
                scheduler.endTest();
            }
        }

        @Override
        public void close() {
            scheduler.dispose();
        }
    }

    @Bean
    TestTime inlayTestTime(VirtualTime time) {
        return new TestTime(time.scheduler());
    }

    @Bean
    TestWorkflows inlayTestWorkflows(ObjectProvider<BeanWorkflows> workflows, ApplicationContext context) {
        return new TestWorkflows(workflows, context);
    }

    @Bean
    ReplayMode inlayReplayMode() {
        return ReplayMode.EVERY_STEP;
    }

    @Bean
    TestFaults inlayTestFaults() {
        return new TestFaults();
    }

    @Bean
    TestBindings inlayTestBindings(ObjectProvider<InlayRuntime> runtime, JsonCodec json) {
        return new TestBindings(runtime, json);
    }

    @Bean
    TestComponents inlayTestComponents(VirtualTime time, TestFaults faults, TestBindings bindings) {
        return new TestComponents(time.scheduler(), faults, bindings);
    }

    @Bean
    TestConfigurationStores inlayTestConfigurationStores(TestComponents components) {
        return components.configuration();
    }

    @Bean
    TestConversations inlayTestConversations(TestComponents components) {
        return components.conversations();
    }

    @Bean
    InlayRuntimeCustomizer inlayVirtualTimeCustomizer(VirtualTime time, TestComponents components) {
        return builder ->
                RuntimeBuilder.of(builder).time(TimeSource.of(time.scheduler())).factoryDecorator(components::decorate);
    }

    @Bean
    ApplicationReset inlayApplicationReset(
            VirtualTime time,
            InlayRuntime runtime,
            TestComponents components,
            TestFaults faults,
            TestEvents events,
            TestBindings bindings) {
        return new ApplicationReset(runtime, time.scheduler(), components, faults, events, bindings);
    }

    @Bean
    @ConditionalOnMissingBean
    Clock inlayTestClock(TestTime time) {
        return time.clock();
    }

    /** Keeps the name and the zone of the application's clock. One that is fixed or a mock is the test's own choice. */
    @Bean
    static BeanPostProcessor inlaySystemClockReplacer(ObjectProvider<TestTime> time) {
        Class<?> systemClock = Clock.system(ZoneOffset.UTC).getClass();
        return new BeanPostProcessor() {
            @Override
            public Object postProcessAfterInitialization(Object bean, String name) {
                return bean instanceof Clock clock && clock.getClass() == systemClock
                        ? time.getObject().clock().withZone(clock.getZone())
                        : bean;
            }
        };
    }
}
