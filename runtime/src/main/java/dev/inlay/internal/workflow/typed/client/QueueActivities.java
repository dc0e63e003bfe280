package dev.inlay.internal.workflow.typed.client;

import dev.inlay.internal.workflow.LazyWorkflows;
import dev.inlay.internal.workflow.core.QueueRoute;
import dev.inlay.internal.workflow.core.ReservedSteps;
import dev.inlay.internal.workflow.typed.activity.ActivityBean;
import dev.inlay.internal.workflow.typed.activity.Attempt;
import dev.inlay.internal.workflow.typed.declaration.ActivityMethod;
import dev.inlay.protocol.internal.workflow.Ticket;
import dev.inlay.workflow.Activities;
import dev.inlay.workflow.Activity;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** The activities by which a workflow enters and leaves the actor of a queue. */
@Activities
public interface QueueActivities {

    ActivityMethod ENTER = ActivityMethod.named(QueueActivities.class, "enter");
    ActivityMethod LEAVE = ActivityMethod.named(QueueActivities.class, "leave");

    /** Returns whether the workflow is admitted at once. The tasks that 89d4ba38 has stored have no priority. */
    @Activity(value = ReservedSteps.ENTER_QUEUE, attempts = Activity.UNLIMITED)
    Mono<Boolean> enter(
            String queueId, String ticketId, int concurrency, long intervalMicros, @Nullable Integer priority);

    /** Both limits are 0 if the settings have none any more. */
    @Activity(ReservedSteps.LEAVE_QUEUE)
    Mono<Void> leave(String queueId, String ticketId, int concurrency, long intervalMicros);

    static ActivityBean bean(LazyWorkflows block) {
        QueueActivities bean = new QueueActivities() {
            @Override
            public Mono<Boolean> enter(
                    String queueId, String ticketId, int concurrency, long intervalMicros, @Nullable Integer priority) {
                return block.engine()
                        .queues()
                        .enter(
                                queueId,
                                new QueueRoute.Gate(queueId, concurrency, intervalMicros)
                                        .request(ticket(ticketId), priority == null ? 0 : priority));
            }

            @Override
            public Mono<Void> leave(String queueId, String ticketId, int concurrency, long intervalMicros) {
                return block.engine()
                        .queues()
                        .leave(
                                queueId,
                                new QueueRoute.Gate(queueId, concurrency, intervalMicros).request(ticket(ticketId), 0));
            }
        };
        return new ActivityBean(QueueActivities.class, bean, method -> null);
    }

    private static Ticket ticket(String id) {
        return Ticket.newBuilder()
                .setInstanceId(Attempt.current().workflowId())
                .setId(id)
                .build();
    }
}
