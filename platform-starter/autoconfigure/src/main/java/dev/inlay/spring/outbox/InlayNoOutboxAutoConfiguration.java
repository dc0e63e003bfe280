package dev.inlay.spring.outbox;

import dev.inlay.InlayRuntime;
import dev.inlay.pubsub.EventPreparation;
import dev.inlay.pubsub.PublishClient;
import dev.inlay.pubsub.RawPublishClient;
import dev.inlay.spring.InlayProperties;
import dev.inlay.spring.lifecycle.OutboxLifecycle;
import dev.inlay.workflow.internal.typed.client.WorkflowOutbox;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.transaction.PlatformTransactionManager;

/** {@link AutoConfiguration Auto-configuration} for an application that may have transactions, but has no outbox. */
@AutoConfiguration(
        afterName = "dev.inlay.spring.autoconfigure.InlayOutboxAutoConfiguration",
        beforeName = "dev.inlay.spring.autoconfigure.InlayAutoConfiguration")
@ConditionalOnClass(PlatformTransactionManager.class)
@ConditionalOnBean(OutboxLifecycle.class)
@ConditionalOnMissingBean(Outbox.class)
class InlayNoOutboxAutoConfiguration {

    @Bean
    @Lazy
    @ConditionalOnMissingBean
    PublishClient inlayPublishClient(InlayRuntime runtime, InlayProperties properties) {
        EventPreparation events = runtime.client(EventPreparation.class);
        RawPublishClient broker = runtime.client(RawPublishClient.class);
        NoOutbox none = NoOutbox.of(properties);
        return events.withPublisher(event -> none.publish(event, events, broker));
    }

    @Bean
    @Lazy
    WorkflowOutbox inlayWorkflowOutbox(InlayProperties properties) {
        return NoOutbox.of(properties);
    }
}
