package dev.inlay.internal.workflow.search;

import dev.inlay.error.CommonError;
import dev.inlay.error.InlayException;
import dev.inlay.internal.state.WorkflowFilter;
import dev.inlay.internal.state.WorkflowRow;
import dev.inlay.internal.state.WorkflowRow.Position;
import dev.inlay.internal.workflow.core.Events;
import dev.inlay.protocol.internal.workflow.OrchestrationStatus;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A request for one page of workflows. Null or an empty list is no condition.
 *
 * @param statuses a workflow has one of them
 * @param tags a workflow has all of them, each given as {@code key=value}
 * @param createdAfter inclusive
 * @param createdBefore exclusive
 * @param limit a page has at most this many, and at most {@link #MAX_LIMIT}
 */
public record WorkflowQuery(
        @Nullable String name,
        List<String> statuses,
        List<String> tags,
        @Nullable Instant createdAfter,
        @Nullable Instant createdBefore,
        int limit,
        @Nullable String pageToken) {

    public static final int DEFAULT_LIMIT = 100;
    public static final int MAX_LIMIT = 1_000;

    private static final int MAX_TAGS = 8;

    private static final List<String> STATUSES = Stream.of(OrchestrationStatus.values())
            .filter(status -> status != OrchestrationStatus.UNRECOGNIZED)
            .map(Events::nameOf)
            .toList();

    int pageSize() {
        return Math.max(1, Math.min(limit, MAX_LIMIT));
    }

    /** @throws InlayException if a condition is not valid */
    WorkflowFilter filter() {
        List<String> upperCase = statuses.stream()
                .map(status -> status.strip().toUpperCase(Locale.ROOT))
                .toList();
        if (!STATUSES.containsAll(upperCase)) {
            throw invalid("a status is unknown (expected: " + String.join(", ", STATUSES) + ")");
        } else if (tags.size() > MAX_TAGS) {
            throw invalid("there are " + tags.size() + " tags (expected: at most " + MAX_TAGS + ")");
        } else if (!tags.stream().allMatch(tag -> tag.contains("=") && WorkflowRow.isStorable(tag))) {
            throw invalid(
                    "a tag is not valid (expected: key=value, with at most " + WorkflowRow.MAX_LENGTH + " characters)");
        }
        WorkflowFilter filter = new WorkflowFilter(
                name,
                upperCase,
                tags,
                createdAfter == null ? 0 : WorkflowRow.micros(createdAfter),
                createdBefore == null
                        ? WorkflowFilter.ALL.before()
                        : new Position(WorkflowRow.micros(createdBefore), ""));
        return pageToken == null ? filter : filter.olderThan(PageTokens.parse(pageToken));
    }

    private static InlayException invalid(String reason) {
        return InlayException.of(CommonError.BAD_REQUEST, reason);
    }
}
