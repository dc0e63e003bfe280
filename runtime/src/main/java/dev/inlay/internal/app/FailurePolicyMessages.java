package dev.inlay.internal.app;

import com.google.protobuf.Duration;
import dev.inlay.protocol.internal.api.CommonProtos.JobFailurePolicy;
import dev.inlay.protocol.internal.api.CommonProtos.JobFailurePolicyConstant;
import dev.inlay.protocol.internal.api.CommonProtos.JobFailurePolicyDrop;
import dev.inlay.scheduler.FailurePolicy;
import org.jspecify.annotations.Nullable;

/** Converts the failure policies of jobs and reminders to and from their message. */
public final class FailurePolicyMessages {

    private FailurePolicyMessages() {}

    public static JobFailurePolicy policy(FailurePolicy policy) {
        if (!(policy instanceof FailurePolicy.Constant constant)) {
            return JobFailurePolicy.newBuilder()
                    .setDrop(JobFailurePolicyDrop.getDefaultInstance())
                    .build();
        }
        JobFailurePolicyConstant.Builder message = JobFailurePolicyConstant.newBuilder()
                .setInterval(Duration.newBuilder()
                        .setSeconds(constant.interval().toSeconds())
                        .setNanos(constant.interval().toNanosPart()));
        if (constant.maxRetries() != null) {
            message.setMaxRetries(constant.maxRetries());
        }
        return JobFailurePolicy.newBuilder().setConstant(message).build();
    }

    /** Null for a message without a policy. */
    public static @Nullable FailurePolicy policy(JobFailurePolicy message) {
        return switch (message.getPolicyCase()) {
            case DROP -> new FailurePolicy.Drop();
            case CONSTANT -> {
                JobFailurePolicyConstant constant = message.getConstant();
                Duration interval = constant.getInterval();
                yield new FailurePolicy.Constant(
                        java.time.Duration.ofSeconds(interval.getSeconds(), interval.getNanos()),
                        constant.hasMaxRetries() ? constant.getMaxRetries() : null);
            }
            case POLICY_NOT_SET -> null;
        };
    }
}
