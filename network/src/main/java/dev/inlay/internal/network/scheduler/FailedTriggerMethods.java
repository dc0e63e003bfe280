package dev.inlay.internal.network.scheduler;

import dev.inlay.internal.schedule.FailedTrigger;
import dev.inlay.internal.schedule.JobData;
import dev.inlay.internal.schedule.JobKey;
import dev.inlay.internal.schedule.JobTarget;
import io.grpc.MethodDescriptor;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The gRPC service for failed triggers that Inlay's scheduler serves beside Dapr's. Its messages are JSON. */
public final class FailedTriggerMethods {

    public static final String SERVICE = "inlay.scheduler.v1.FailedTriggers";

    public static final MethodDescriptor<Request, Reply> LIST = method("List");
    public static final MethodDescriptor<Request, Reply> RETRY = method("Retry");
    public static final MethodDescriptor<Request, Reply> DISCARD = method("Discard");

    /**
     * Selects triggers of an application.
     *
     * @param id the one to retry or discard; null for all
     * @param limit how many to list
     */
    public record Request(
            String namespace, String appId, @Nullable String id, int limit) {}

    /** How many triggers there are or were changed, and those that are listed. */
    public record Reply(int count, List<Item> triggers) {}

    /** A {@link FailedTrigger}. */
    @SuppressWarnings("ArrayRecordComponent") // Is only converted.
    public record Item(
            String id,
            String name,
            @Nullable String actorType,
            @Nullable String actorId,
            Instant due,
            Instant failed,
            int attempts,
            String reason,
            int dataBytes,
            String dataType,
            byte[] data) {

        public static Item of(FailedTrigger trigger) {
            JobTarget.Actor actor = trigger.key().target() instanceof JobTarget.Actor target ? target : null;
            return new Item(
                    trigger.id(),
                    trigger.key().name(),
                    actor == null ? null : actor.type(),
                    actor == null ? null : actor.id(),
                    trigger.due(),
                    trigger.failed(),
                    trigger.attempts(),
                    trigger.reason(),
                    trigger.dataBytes(),
                    trigger.data().type(),
                    trigger.data().value());
        }

        public FailedTrigger trigger() {
            JobTarget target =
                    actorType == null || actorId == null ? JobTarget.APPLICATION : JobTarget.actor(actorType, actorId);
            return new FailedTrigger(
                    id,
                    new JobKey(target, name),
                    due,
                    failed,
                    attempts,
                    reason,
                    dataBytes,
                    new JobData(dataType, data));
        }
    }

    private FailedTriggerMethods() {}

    private static MethodDescriptor<Request, Reply> method(String name) {
        return MethodDescriptor.newBuilder(new JsonMarshaller<>(Request.class), new JsonMarshaller<>(Reply.class))
                .setType(MethodDescriptor.MethodType.UNARY)
                .setFullMethodName(MethodDescriptor.generateFullMethodName(SERVICE, name))
                .build();
    }
}
