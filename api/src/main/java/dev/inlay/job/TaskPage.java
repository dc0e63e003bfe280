package dev.inlay.job;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A page of the result of {@link JobClient#search}.
 *
 * @param tasks in the order of their {@linkplain TaskState states}, and then by time: failed and succeeded ones the latest first, and the others the
 *     earliest first
 * @param nextPageToken for {@link TaskQuery#withPageToken}, or {@code null} on the last page. A page can be short or empty although another follows
 * @param isComplete false if the search has left out tasks because there are too many to look at. It has still returned those that an index finds
 */
public record TaskPage(List<TaskInfo> tasks, @Nullable String nextPageToken, boolean isComplete) {}
