package com.example.transfers;

import dev.inlay.workflow.BlockingWorkflowClient;
import dev.inlay.workflow.StartOptions;
import dev.inlay.workflow.WorkflowClient;
import java.util.Optional;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * A Spring application that takes each new row of the table {@code transfers}, and starts its workflow in the same transaction. It can be killed at
 * any time. Its arguments are properties.
 */
@SpringBootConfiguration(proxyBeanMethods = false)
@EnableAutoConfiguration
public class TransferService {

    /** With a file of one of these names in its home, the activities stop at that point for good, and print {@link #HELD}. */
    public static final String BEFORE_COMMIT = "before-commit";

    public static final String AFTER_COMMIT = "after-commit";

    public static final String HELD = "An activity is held";
    public static final String BOOKED = "This instance runs activities";
    public static final String READY = "Taking transfers";

    private static final int STARTS_PER_ROLLBACK = 10;

    public static void main(String... properties) throws InterruptedException {
        ConfigurableApplicationContext application = new SpringApplicationBuilder(TransferService.class)
                .web(WebApplicationType.NONE)
                .run(properties);
        JdbcClient database = application.getBean(JdbcClient.class);
        TransactionTemplate transactions = application.getBean(TransactionTemplate.class);
        BlockingWorkflowClient workflows =
                application.getBean(WorkflowClient.class).blocking();
        System.out.println(READY);
        for (int round = 1; ; round++) {
            boolean rollsBack = round % STARTS_PER_ROLLBACK == 0;
            try {
                Boolean hasFound = transactions.execute(transaction -> {
                    if (rollsBack) {
                        transaction.setRollbackOnly();
                    }
                    return startNext(database, workflows);
                });
                Thread.sleep(Boolean.TRUE.equals(hasFound) ? 0 : 100);
            } catch (RuntimeException e) {
                System.out.println("not started: " + e);
                Thread.sleep(100);
            }
        }
    }

    /** The id is random, so that a start which has survived its rollback would be a second workflow. */
    private static boolean startNext(JdbcClient database, BlockingWorkflowClient workflows) {
        Optional<Transfer> next = database.sql(
                        "SELECT id, source, target, amount FROM transfers WHERE NOT started LIMIT 1 FOR UPDATE SKIP LOCKED")
                .query(Transfer.class)
                .optional();
        next.ifPresent(transfer -> database.sql("UPDATE transfers SET started = true WHERE id = ?")
                .param(transfer.id())
                .update());
        next.ifPresent(transfer -> workflows.start(
                TransferWorkflow.class, StartOptions.withRandomId(), workflow -> workflow.run(transfer)));
        return next.isPresent();
    }
}
