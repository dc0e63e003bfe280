package dev.inlay.spring.internal.test;

import dev.inlay.InlayRuntime;
import dev.inlay.codec.JsonCodec;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.local.internal.pubsub.InMemoryBrokerFactory;
import dev.inlay.spring.internal.runtime.InlayAutoConfiguration;
import dev.inlay.spring.test.TestEvents;
import dev.inlay.spring.test.TestTasks;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;

/** {@link AutoConfiguration Auto-configuration} for tests: notes the events that the application publishes, and the tasks that it enqueues. */
@AutoConfiguration(after = InlayAutoConfiguration.class)
@ConditionalOnProperty(name = "inlay.enabled", matchIfMissing = true)
@ConditionalOnProperty("inlay.isolated")
public class InlayTestAutoConfiguration {

    @Bean
    @ConditionalOnMissingBean
    TestEvents inlayTestEvents(ObjectProvider<InlayRuntime> runtime, JsonCodec json) {
        return new TestEvents(runtime, json);
    }

    /** Never lazy, because a lazy bean with a field for the client of jobs would start the outbox. */
    @Bean
    @Lazy(false)
    @ConditionalOnBean(InlayRuntime.class)
    TestTasks inlayTestTasks(InlayRuntime runtime) {
        return new TestTasks(runtime);
    }

    @Bean
    ComponentFactory inlayTestBroker(TestEvents events) {
        return new InMemoryBrokerFactory(events::add);
    }
}
