package dev.inlay.spring.internal.transaction;

import dev.inlay.InlayRuntime;
import dev.inlay.internal.lock.JoinableLocks;
import dev.inlay.internal.lock.TransactionLocks;
import dev.inlay.lock.LockClient;
import dev.inlay.spring.internal.outbox.OutboxLifecycle;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.transaction.PlatformTransactionManager;
import reactor.core.publisher.Mono;

/** {@link AutoConfiguration Auto-configuration} for a {@link LockClient} whose locks are held until the transaction of their holder ends. */
@AutoConfiguration(
        afterName = "dev.inlay.spring.internal.outbox.InlayOutboxAutoConfiguration",
        beforeName = "dev.inlay.spring.internal.runtime.InlayAutoConfiguration")
@ConditionalOnClass(PlatformTransactionManager.class)
@ConditionalOnBean(OutboxLifecycle.class)
class InlayLockTransactionAutoConfiguration {

    @Bean
    @Lazy
    @ConditionalOnMissingBean
    LockClient inlayLockClient(InlayRuntime runtime) {
        LockClient client = runtime.client(LockClient.class);
        return client instanceof JoinableLocks locks
                ? locks.joining(CallerTransaction.participant(Locks.class, () -> new Locks(new TransactionLocks()))
                        .map(Locks::held))
                : client;
    }

    private record Locks(TransactionLocks held) implements TransactionParticipant {

        @Override
        public void beforeCommit() {
            held.checkHeld();
        }

        @Override
        public Mono<Void> ended(boolean isCommitted) {
            return held.end();
        }
    }
}
