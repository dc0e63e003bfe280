package dev.inlay.internal.workflow.core;

import dev.inlay.protocol.internal.workflow.QueueRequest;
import dev.inlay.protocol.internal.workflow.Ticket;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The semaphores that a workflow must pass, by the settings of its queue.
 *
 * @param ofKey null unless the workflow has a key, and the queue a limit for each
 * @param shared null unless the queue limits its concurrency or its rate
 */
public record QueueRoute(
        String queue, @Nullable Gate ofKey, @Nullable Gate shared, int priority) {

    /** The actor of one semaphore, with its limits. 0 stands for no limit. */
    public record Gate(String id, int concurrency, long intervalMicros) {

        public QueueRequest request(Ticket ticket, int priority) {
            return request(ticket, priority, 0);
        }

        /** @param sender identifies the caller that may cancel the reservation */
        public QueueRequest request(Ticket ticket, int priority, long sender) {
            QueueRequest.Builder request = QueueRequest.newBuilder()
                    .setTicket(ticket)
                    .setPriority(priority)
                    .setSender(sender);
            if (concurrency > 0 || intervalMicros > 0) {
                request.getLimitsBuilder().setConcurrency(concurrency).setIntervalMicros(intervalMicros);
            }
            return request.build();
        }
    }

    /** That of the key comes first, so that workflows that wait for a busy key hold up no others. */
    public List<Gate> gates() {
        return Stream.concat(Stream.ofNullable(ofKey), Stream.ofNullable(shared))
                .toList();
    }

    public static Ticket ticketOf(WorkflowGeneration run) {
        return Ticket.newBuilder()
                .setInstanceId(run.instanceId())
                .setId(run.ticket())
                .build();
    }
}
