package dev.inlay.spring.internal.outbox;

import dev.inlay.InlayRuntime;
import dev.inlay.internal.pubsub.EventPreparation;
import dev.inlay.internal.pubsub.RawPublishClient;
import dev.inlay.internal.workflow.typed.client.WorkflowOutbox;
import dev.inlay.pubsub.PublishClient;
import dev.inlay.spring.InlayProperties;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.transaction.PlatformTransactionManager;

/** {@link AutoConfiguration Auto-configuration} for an application that may have transactions, but has no outbox. */
@AutoConfiguration(
        afterName = "dev.inlay.spring.internal.outbox.InlayOutboxAutoConfiguration",
        beforeName = "dev.inlay.spring.internal.runtime.InlayAutoConfiguration")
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
