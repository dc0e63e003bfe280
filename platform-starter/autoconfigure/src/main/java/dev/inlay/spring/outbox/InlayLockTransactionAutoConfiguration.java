package dev.inlay.spring.outbox;

import dev.inlay.InlayRuntime;
import dev.inlay.lock.LockClient;
import dev.inlay.spring.lifecycle.OutboxLifecycle;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.transaction.PlatformTransactionManager;

/** {@link AutoConfiguration Auto-configuration} for a {@link LockClient} that notices the transaction of its caller. */
@AutoConfiguration(
        afterName = "dev.inlay.spring.autoconfigure.InlayOutboxAutoConfiguration",
        beforeName = "dev.inlay.spring.autoconfigure.InlayAutoConfiguration")
@ConditionalOnClass(PlatformTransactionManager.class)
@ConditionalOnBean(OutboxLifecycle.class)
class InlayLockTransactionAutoConfiguration {

    @Bean
    @Lazy
    @ConditionalOnMissingBean
    LockClient inlayLockClient(InlayRuntime runtime) {
        return EarlyUnlockWarning.addTo(runtime.client(LockClient.class));
    }
}
