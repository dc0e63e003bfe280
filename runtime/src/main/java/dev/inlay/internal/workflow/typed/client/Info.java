package dev.inlay.internal.workflow.typed.client;

import dev.inlay.internal.state.WorkflowRow;
import dev.inlay.workflow.WorkflowInfo;
import dev.inlay.workflow.WorkflowStatus;
import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A {@link WorkflowInfo}. */
record Info(
        String id,
        String name,
        String version,
        WorkflowStatus status,
        Instant createdAt,
        Instant updatedAt,
        Map<String, String> tags,
        @Nullable String stuckReason)
        implements WorkflowInfo {

    static Info of(WorkflowRow row, @Nullable String stuckReason) {
        return new Info(
                row.instanceId(),
                row.name(),
                row.version(),
                WorkflowStatus.valueOf(row.status()),
                row.createdAt(),
                row.updatedAt(),
                row.tags(),
                stuckReason);
    }
}
