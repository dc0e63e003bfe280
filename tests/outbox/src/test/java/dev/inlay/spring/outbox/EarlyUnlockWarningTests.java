package dev.inlay.spring.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.lock.BlockingLockClient;
import dev.inlay.lock.LockClient;
import dev.inlay.spring.autoconfigure.InlayAutoConfiguration;
import dev.inlay.spring.autoconfigure.InlayOutboxAutoConfiguration;
import java.time.Duration;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

@ExtendWith(OutputCaptureExtension.class)
class EarlyUnlockWarningTests {

    private static final String WARNING = "A lock is acquired inside a transaction";

    private final DataSource database = new DriverManagerDataSource("jdbc:h2:mem:locks");
    private final TransactionTemplate transaction = new TransactionTemplate(new JdbcTransactionManager(database));

    @Test
    void a_lock_inside_a_transaction_is_reported_once_and_one_around_it_is_not(CapturedOutput log) {
        new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(
                        InlayAutoConfiguration.class,
                        InlayOutboxAutoConfiguration.class,
                        InlayLockTransactionAutoConfiguration.class))
                .withPropertyValues("spring.application.name=shop", "inlay.isolated=true")
                .run(context -> {
                    BlockingLockClient locks =
                            context.getBean(LockClient.class).blocking().lease(Duration.ofMinutes(1));

                    Boolean result =
                            locks.withLock("stock", Duration.ZERO, lock -> transaction.execute(status -> true));
                    assertThat(result).isTrue();
                    assertThat(log).doesNotContain(WARNING);

                    for (int i = 0; i < 2; i++) {
                        transaction.executeWithoutResult(
                                status -> locks.lock("stock", Duration.ZERO).close());
                    }
                    assertThat(log).containsOnlyOnce(WARNING);
                });
    }
}
