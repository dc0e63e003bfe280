package com.example.post;

import dev.inlay.pubsub.BlockingPublishClient;
import dev.inlay.workflow.BlockingWorkflowClient;
import dev.inlay.workflow.StartOptions;
import org.jooq.DSLContext;

/** The example of the guide. */
class JooqUsers {

    private final DSLContext dsl;
    private final BlockingPublishClient events;
    private final BlockingWorkflowClient workflows;

    JooqUsers(DSLContext dsl, BlockingPublishClient events, BlockingWorkflowClient workflows) {
        this.dsl = dsl;
        this.events = events;
        this.workflows = workflows;
    }

    void register(String name) {
        dsl.transaction(transaction -> {
            transaction.dsl().connection(connection -> {
                events.withConnection(connection).publish("pubsub", "users", name);
                workflows
                        .withConnection(connection)
                        .start(Onboarding.class, StartOptions.withRandomId(), flow -> flow.run(name));
            });
            transaction.dsl().execute("INSERT INTO users (name) VALUES (?)", name);
        });
    }
}
